import { useState } from 'preact/hooks';
import { count } from '../../../src/lib/count.ts';
import type { Query } from '../../address/query.ts';
import { listPlans, useLoaded } from '../../api.ts';
import { useHousehold } from '../../household.ts';
import { Link, Loaded } from '../../ui/parts.tsx';
import { LagNotice, useLag } from '../console/lag.tsx';
import type { Catalog } from '../search/catalog.ts';
import { DownloadProblems, useDownload, useWorkbookForms } from '../search/download.tsx';
import { pageSize } from '../search/load.ts';
import { listFilters, readSearch, readVariant, readWords, understanding } from '../search/search.ts';

/** Offers the list, comparison or plan that the user came from as a workbook. */
export function Download(props: {
  readonly query: Query;
  readonly catalog: Catalog;
  /** Differs after each import and undo, so that the plans are counted again. */
  readonly changes: string;
}) {
  const { query, catalog } = props;
  const [prefersRowPerPlan, setRowPerPlan] = useState(true);
  const { place } = useHousehold(query);
  const filters = listFilters(query).map(({ text }) => text);
  const ids = query.getAll('plan');
  const words = [...ids, readWords(query), place, ...filters].filter(Boolean).join(', ');
  const listed = { ...readSearch(query, catalog), include: understanding };
  const search = words === '' ? {} : ids.length > 0 ? { objectId: ids } : listed;
  const lag = useLag('search', props.changes);
  const found = useLoaded(
    (signal) =>
      listPlans({ ...search, include: ['plan', 'total', ...understanding], limit: pageSize }, signal),
    JSON.stringify([search, props.changes, lag.catchUps]),
  );
  const forms = useWorkbookForms(found.value?.items);
  const hasRowPerPlan = prefersRowPerPlan || forms.length === 1;
  const hasVariantRows = ids.length === 0 && readVariant(query) === 'all';
  const download = useDownload(`${query} ${hasRowPerPlan}`);
  const unit = catalog.hasVariants && (words === '' || hasVariantRows) ? 'variant' : 'plan';
  return (
    <section class="card part" aria-labelledby="download">
      <h2 id="download">Download plans to edit</h2>
      <p>
        {words === '' ? 'All plans' : `The plans in your list: ${words}`}.{' '}
        {words !== '' && <a href="#view=files">All plans</a>}{' '}
        <Link to={{ view: '', list: 'all' }}>Choose others</Link>
      </p>
      {catalog.failure !== undefined && readWords(query) !== '' && (
        <p class="remark">Custom fields could not be searched for these words. {catalog.failure}</p>
      )}
      {forms.map((form) => (
        <label key={form.label} class="check">
          <input
            type="radio"
            name="form"
            checked={form.hasRowPerPlan === hasRowPerPlan}
            onChange={() => setRowPerPlan(form.hasRowPerPlan)}
          />
          <span>
            {form.label} <small>{form.about}</small>
          </span>
        </label>
      ))}
      {catalog.hasVariants && (
        <p class="soft">
          The workbook has {hasVariantRows ? 'the listed variants' : 'every variant'}. Edit one of 00, 01, and
          03, and the others follow.
        </p>
      )}
      <Loaded of={found}>
        {({ total = 0 }) => (
          <button
            type="button"
            disabled={total === 0}
            aria-disabled={download.isBusy}
            onClick={() => download.start({ parameters: search, hasVariantRows }, hasRowPerPlan)}
          >
            {download.isBusy ? 'Preparing…' : `Download ${count(total, unit)}`}
          </button>
        )}
      </Loaded>
      <LagNotice of={lag} />
      <DownloadProblems of={download} />
    </section>
  );
}
