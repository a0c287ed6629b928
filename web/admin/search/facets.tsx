import type { Query } from '../../address/query.ts';
import { Choices, change, FilterCheckbox } from '../../ui/filters.tsx';
import { toLevelName } from '../../ui/levels.ts';
import { Link } from '../../ui/parts.tsx';
import { toStateName } from '../../ui/state-name.ts';
import { Chip } from './chip.tsx';
import { CostFilters } from './cost-filters.tsx';
import { type Facet, type Found, maxFacetValues } from './load.ts';
import { hsaEligible, listFilters, readVariant } from './search.ts';

const facets: readonly (readonly [name: Facet, title: string, toName: (value: string) => string])[] = [
  ['planYear', 'Year', String],
  ['state', 'State', toStateName],
  ['issuer', 'Insurer', String],
  ['metalLevel', 'Metal level', toLevelName],
  ['planType', 'Type', String],
  ['market', 'Market', String],
];

/** The filters, as chips that name what is chosen. */
export function Facets(props: {
  readonly query: Query;
  readonly counts: Found['counts'];
  /** The county that a link has chosen, if any. */
  readonly place: string;
  readonly hasVariants?: boolean;
}) {
  const { query, counts, place } = props;
  return (
    <div class="facets filters">
      {place !== '' && (
        <Link to={{ county: '', zipCode: '', cursor: '' }} class="button chip on">
          <span class="hide">Remove the filter </span>
          {place} <span aria-hidden="true">×</span>
        </Link>
      )}
      {facets.map(([name, title, toName]) => {
        const values = counts[name] ?? [];
        if (values.length === 0 && !query.has(name)) return null;
        return (
          <Chip key={name} title={title} chosen={query.getAll(name).map(toName)}>
            <Choices
              query={query}
              name={name}
              title={title}
              counts={values}
              toName={toName}
              // The API filters by one type at a time.
              isSingle={name === 'planType'}
            />
            {values.length === 0 && <small>No plan in this list has one.</small>}
            {values.length >= maxFacetValues && (
              <small>These {maxFacetValues} have the most plans. Search for any other by name.</small>
            )}
          </Chip>
        );
      })}
      <CostFilters query={query} />
      <More query={query} hasVariants={props.hasVariants !== false || readVariant(query) !== ''} />
    </div>
  );
}

const variants = [
  ['', 'On-exchange'],
  ['00', 'Off-exchange'],
  ['all', 'Each in its own row'],
] as const;

function More({ query, hasVariants }: { readonly query: Query; readonly hasVariants: boolean }) {
  const chosen = listFilters(query)
    .filter(({ name }) => name === 'attribute' || name === 'variant')
    .map(({ text }) => text);
  return (
    <Chip title="More" chosen={readVariant(query) === 'all' ? [...chosen, 'All variants'] : chosen}>
      <ul>
        <FilterCheckbox query={query} name="attribute" value={hsaEligible} text="HSA-eligible" />
      </ul>
      {hasVariants && (
        <fieldset class="variants">
          <legend>Variant</legend>
          {variants.map(([variant, text]) => (
            <label key={variant} class="check">
              <input
                type="radio"
                name="variant"
                checked={variant === readVariant(query)}
                onChange={() => change({ variant })}
              />
              {text}
            </label>
          ))}
        </fieldset>
      )}
    </Chip>
  );
}
