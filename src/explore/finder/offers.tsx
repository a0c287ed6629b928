import type { Quote } from '../../plan/types.ts';
import { Compared } from '../compare/compared.tsx';
import { DownloadButton } from '../files/download.tsx';
import { Amount, Choices, FilterSheet, SortBy, Tick } from '../filters.tsx';
import { readPage } from '../location.ts';
import { Link, Pages, toCount } from '../parts.tsx';
import { openSheet } from '../sheet.tsx';
import { MyCare } from './my-care.tsx';
import { OfferNotes } from './notes.tsx';
import { OfferCard } from './offer-card.tsx';
import { toOfferSheets } from './offers-workbook.ts';
import { features, noFilters, pageSize, readSort, sorts } from './quotes.ts';
import type { Shopper } from './shopper.ts';

/** The plans of a quote, with all that narrows and sorts them. */
export function Offers(given: {
  readonly query: URLSearchParams;
  readonly shopper: Shopper;
  readonly quote: Quote;
  readonly isDental: boolean;
}) {
  const { query, shopper, quote, isDental } = given;
  const { total, facets, items } = quote;
  const count = toCount(total, 'plan');
  const filterCount = Object.keys(noFilters).flatMap((name) =>
    name === 'page' ? [] : query.getAll(name),
  ).length;
  const { yearlyCost, worstCase, ...dentalSorts } = sorts;
  return (
    <div class="find">
      <FilterSheet count={count}>
        <Choices
          query={query}
          name="metalLevel"
          title={isDental ? 'Coverage level' : 'Metal level'}
          counts={facets?.metalLevel}
        />
        <Choices query={query} name="planType" title="Plan type" counts={facets?.planType} />
        <Choices query={query} name="issuer" title="Insurer" counts={facets?.issuer} />
        <Choices query={query} name="feature" title="Features" counts={facets?.features} names={features} />
        <fieldset>
          <legend>Maximum amounts</legend>
          <Amount query={query} name="premiumMax" text="Monthly premium, $" />
          <Amount query={query} name="deductibleMax" text="Deductible, $" />
        </fieldset>
        <ul>
          <Tick query={query} name="exchange" value="any" text="Include off-exchange plans" />
        </ul>
      </FilterSheet>
      <div>
        {!isDental && <MyCare shopper={shopper} quote={quote} />}
        <div class="tools row">
          <h2 id="count" aria-live="polite">
            {count}
          </h2>
          <button class="phone" type="button" onClick={() => openSheet('filters')}>
            Filters <small>{filterCount || ''}</small>
          </button>
          {filterCount > 0 && <Link to={noFilters}>Clear filters</Link>}
          <SortBy sorts={isDental ? dentalSorts : sorts} value={readSort(query)} />
          {total > 0 && <DownloadButton fileName="quote" toSheets={() => toOfferSheets(query)} />}
        </div>
        {total === 0 && (
          <p class="card part">
            {filterCount > 0
              ? 'No plans match these filters.'
              : `We found no plans of this kind for your household in ${quote.countyName} for ${quote.planYear}. HealthCare.gov lists all Marketplace plans.`}
          </p>
        )}
        <ol class="offers" aria-labelledby="count">
          {items.map((item) => (
            <OfferCard key={item.objectId} query={query} item={item} isDental={isDental} />
          ))}
        </ol>
        <Pages page={readPage(query)} last={Math.max(Math.ceil(total / pageSize), 1)} />
        <LeftOut quote={quote} />
        <OfferNotes query={query} quote={quote} />
        <Compared query={query} />
      </div>
    </div>
  );
}

const reasons: Readonly<Record<Quote['leftOut'][number]['reason'], string>> = {
  'needs-zip-code': 'it depends on your ZIP code',
  'unknown-rate': 'we have no rate for your household',
  'no-family-tier': 'it has no family tier that fits your household',
  'missing-variant': 'we do not have the version of it that you would get',
};

function LeftOut({ quote: { leftOut, leftOutTotal } }: { readonly quote: Quote }) {
  if (leftOutTotal === 0) return null;
  return (
    <details class="note banner">
      <summary>{toCount(leftOutTotal, 'other plan')} could not be priced</summary>
      <ul>
        {leftOut.map(({ objectId, planName = objectId, reason }) => (
          <li key={objectId}>
            {planName}: {reasons[reason]}.
          </li>
        ))}
      </ul>
    </details>
  );
}
