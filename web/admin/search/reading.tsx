import { Link } from '../../ui/parts.tsx';
import type { Found } from './load.ts';

/** Shows the filters that the text stands for. Removing one takes its words out of the text. */
export function Reading({ found: { reading, meant, needsZipCode, parameters } }: { readonly found: Found }) {
  if (reading === undefined || reading.filters.length + reading.ignored.length === 0) return null;
  const { conditions, filters, ignored } = reading;
  return (
    <section class="remark facets reading" aria-label="How we read your search">
      {filters.map(({ label, without }) => (
        <Link key={without} to={{ q: without, cursor: '' }} class="button chip on">
          <span class="hide">Remove the filter </span>
          {label} <span aria-hidden="true">×</span>
        </Link>
      ))}
      {conditions.q !== undefined && (
        <span>
          Matching <b>{meant ?? conditions.q}</b>
        </span>
      )}
      {parameters.customWords === 'true' && <span class="soft">Your own fields are searched, too.</span>}
      {ignored.length > 0 && <span class="soft">Ignored: {ignored.join(', ')}</span>}
      {needsZipCode && <span>Add a ZIP code to include plans that vary within the county.</span>}
    </section>
  );
}
