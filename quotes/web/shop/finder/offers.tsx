import { toShownId } from '../../../../src/plan/id.ts';
import type { Quote, QuoteItem } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { type Text, t } from '../../../../web/language.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { Link } from '../../../../web/ui/parts.tsx';
import { openSheet, Sheet } from '../../../../web/ui/sheet.tsx';
import { readPage } from '../../address/page-number.ts';
import { countPlans } from '../../messages/language.ts';
import { FrozenWhileBusy } from '../../ui/parts.tsx';
import { NoPlans } from './no-plans.tsx';
import { OfferCard } from './offer-card.tsx';
import { listSorts, noFilters, readSort } from './quotes.ts';

const countFilters = (query: Query): number =>
  [...query].filter(([name]) => name in noFilters && name !== 'page').length;

/** The plans of a quote, with all that narrows and sorts them. */
export function Offers(props: {
  /** What the controls show. */
  readonly query: Query;
  /** What the quote is for. It differs while the next one is loading. */
  readonly quoted: Query;
  readonly quote: Quote;
  /** The plans that are shown above the list. */
  readonly picked: readonly QuoteItem[];
  readonly scale: number;
  readonly isBusy: boolean;
}) {
  const { query, quoted, quote, scale } = props;
  const { total } = quote;
  const filterCount = countFilters(query);
  // A filtered or re-sorted list includes the picks, so that its first plan really is the lowest.
  const isCustomized = countFilters(quoted) > 0 || readSort(quoted) !== 'expectedYearlyCost';
  // An off-exchange successor is in the list only on request.
  const listed = props.picked.filter(({ variant }) => variant !== '00' || quoted.has('exchange', 'any'));
  const above = new Set(isCustomized ? [] : listed.map(({ objectId }) => objectId));
  const items = quote.items.filter(({ objectId }) => !above.has(objectId));
  const count = total - above.size;
  return (
    <section aria-labelledby="count">
      <div class="list-head row">
        <div>
          <h2 id="count" aria-live="polite">
            {above.size === 0 ? countPlans(count) : countMore(count)}
          </h2>
          {count > 1 && (
            <small>{t('{order} first', { order: listSorts(quoted)[readSort(quoted)] ?? '' })}</small>
          )}
        </div>
        {total > 1 && <SortButton query={query} />}
        <button type="button" aria-haspopup="dialog" onClick={() => openSheet('filters')}>
          {t('Filter')} {filterCount > 0 && <b>{filterCount}</b>}
        </button>
        {filterCount > 0 && (
          <Link to={noFilters} class="screen">
            {t('Clear filters')}
          </Link>
        )}
      </div>
      <Sheet
        id="filters"
        label={t('Filters')}
        done={t('Show {plans}', { plans: countPlans(total) })}
        isDoneNext
      >
        <OnDemand load={() => import('./extras.ts')}>
          {({ OfferFilters }) => <OfferFilters query={query} quote={quote} />}
        </OnDemand>
      </Sheet>
      {total === 0 && (
        <div class="card">
          {filterCount > 0 ? (
            <p class="part">{t('No plans match these filters.')}</p>
          ) : (
            <NoPlans quote={quote} />
          )}
        </div>
      )}
      {items.length > 0 && (
        <div class="card">
          <ol class="offers" aria-labelledby="count">
            <FrozenWhileBusy isBusy={props.isBusy}>
              {items.map((item) => (
                <OfferCard key={item.objectId} query={query} quote={quote} item={item} scale={scale} />
              ))}
            </FrozenWhileBusy>
          </ol>
          {items.length < count && <ShowMore query={query} />}
        </div>
      )}
      <LeftOut quote={quote} />
    </section>
  );
}

const countMore = (count: number): string =>
  count === 0 ? t('No other plans') : t('{count, plural, one {# more plan} other {# more plans}}', { count });

/** Looks like a button, and opens the browser's own menu. */
function SortButton({ query }: { readonly query: Query }) {
  return (
    <label class="button sort">
      <span aria-hidden="true">{t('Sort')}</span>
      <select
        aria-label={t('Sort by')}
        value={readSort(query)}
        onChange={({ currentTarget }) => navigate(toHref({ sort: currentTarget.value, page: '' }))}
      >
        {Object.entries(listSorts(query)).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

function ShowMore({ query }: { readonly query: Query }) {
  const show = () => {
    // Moves the focus to the first new plan.
    document.querySelector<HTMLElement>('ol.offers > :last-child input')?.focus({ preventScroll: true });
    navigate(toHref({ page: `${readPage(query) + 1}` }), 'replaceState');
  };
  return (
    <button type="button" class="plain show-more" onClick={show}>
      {t('Show more plans')}
    </button>
  );
}

const reasons = {
  'needs-zip-code': 'it depends on your ZIP code',
  'unknown-rate': 'we have no rate for your household',
  'no-family-tier': 'it has no family tier that fits your household',
  'missing-variant': 'we do not have the version of it that you would get',
} as const satisfies Record<Quote['leftOut'][number]['reason'], Text>;

function LeftOut({ quote: { leftOut, leftOutTotal } }: { readonly quote: Quote }) {
  if (leftOutTotal === 0) return null;
  return (
    <details class="note banner">
      <summary>{t('We could not price {plans}', { plans: countPlans(leftOutTotal) })}</summary>
      <ul>
        {leftOut.map(({ objectId, planName = toShownId(objectId), reason }) => (
          <li key={objectId}>
            {planName}: {t(reasons[reason])}.
          </li>
        ))}
      </ul>
    </details>
  );
}
