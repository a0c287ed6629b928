import { useLayoutEffect, useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import type { Query } from '../../address/query.ts';
import { listPlans, useLoaded } from '../../api.ts';
import { useHousehold } from '../../household.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { Compared } from '../../ui/compared.tsx';
import { DownloadButton } from '../../ui/download.tsx';
import { Amount, Choices, FilterCheckbox, FilterSheet, SortBy } from '../../ui/filters.tsx';
import { Link, Loaded, useTitle } from '../../ui/parts.tsx';
import { openSheet } from '../../ui/sheet.tsx';
import { toStateName } from '../../ui/state-name.ts';
import { Empty } from './empty.tsx';
import { findMeant, SearchForm, selectService } from './form.tsx';
import { NewPlanLink, Plans } from './plans.tsx';
import { hasService, listFilters, listSorts, readSearch, readSort, readWords } from './search.ts';
import { maxDownloadedPlans, toSearchSheets } from './workbook.ts';

const limit = 20;
const maxValues = 12;
const facets = ['planYear', 'metalLevel', 'issuer', 'state'] as const;

/** Searches all stored plans by service, name and properties. Premiums depend on a household, so only the finder shows them. */
export function SearchView({ query }: { readonly query: Query }) {
  const compare = query.getAll('compare');
  const found = useLoaded((signal) => search(query, signal), toHref({ compare: '' }, query));
  // While new results load, the previous query still describes the list.
  const shown = found.value?.query ?? query;
  const [failure, setFailure] = useState<{ readonly error: string; readonly href: string }>();
  useLayoutEffect(() => {
    if (found.error === undefined || found.value === undefined) return;
    // After a failure, resets the address and the filters to the query whose results are still shown.
    setFailure({ error: found.error, href: toHref({}, query) });
    navigate(toHref({ compare }, found.value.query), 'replaceState');
  }, [found.error]);
  useLayoutEffect(() => setFailure(undefined), [found.value]);
  const { place } = useHousehold(shown);
  const { total = 0 } = found.value ?? {};
  const counted = count(total, 'plan');
  const where = place === '' ? '' : `in ${place}`;
  useTitle([readWords(shown) || 'Search all plans', place].filter(Boolean).join(', '));
  const filters = listFilters(query, readWords(query));
  const cursors = shown.getAll('cursor');
  return (
    <>
      <SearchForm query={query} />
      {failure !== undefined && (
        <p role="alert" class="card note part row">
          {failure.error} The list has not changed.
          <a href={failure.href} class="button">
            Try again
          </a>
        </p>
      )}
      <Loaded of={found}>
        {({ items, counts, next, unmatched, meant }) => (
          <div class="find">
            <FilterSheet count={counted}>
              <Choices query={query} name="planYear" title="Year" counts={counts.planYear} />
              <Choices query={query} name="metalLevel" title="Metal level" counts={counts.metalLevel} />
              <Choices
                query={query}
                name="issuer"
                title="Insurer"
                counts={counts.issuer?.slice(0, maxValues)}
              />
              <Choices
                query={query}
                name="state"
                title="State"
                counts={counts.state?.slice(0, maxValues)}
                toName={toStateName}
              />
              <MoreFilters query={query} />
            </FilterSheet>
            <section aria-labelledby="count">
              <Interpretation query={query} />
              {meant !== undefined && (
                <p class="soft reading" role="status">
                  Nothing matches “{readWords(shown)}”, so we searched for <b>{meant}</b>.
                </p>
              )}
              {total === 0 ? (
                <Empty query={query} filters={filters} place={place} unmatched={unmatched} />
              ) : (
                <>
                  <div class="tools row">
                    <h1 id="count" aria-live="polite">
                      {counted} <span class="wide">{where}</span>
                    </h1>
                    <button class="phone" type="button" onClick={() => openSheet('filters')}>
                      Filters <small>{filters.length || ''}</small>
                    </button>
                    {filters.map(({ text, without }) => (
                      <Link key={text} to={without} class="button chip wide">
                        <span class="hide">Remove the filter </span>
                        {text} <span aria-hidden="true">×</span>
                      </Link>
                    ))}
                    <SortBy sorts={listSorts(query)} value={readSort(query)} />
                    <NewPlanLink />
                    <DownloadButton
                      fileName="plan-search"
                      toSheets={() => toSearchSheets(shown, place)}
                      maxRows={total > maxDownloadedPlans ? maxDownloadedPlans : undefined}
                    />
                  </div>
                  <Plans shown={shown} query={query} items={items} />
                  {(cursors.length > 0 || next !== undefined) && (
                    <nav class="pages row" aria-label="Pages">
                      {cursors.length > 0 && (
                        <Link to={{ cursor: cursors.slice(0, -1) }} class="button">
                          Previous
                        </Link>
                      )}
                      <span>
                        Page {cursors.length + 1} of {Math.max(Math.ceil(total / limit), cursors.length + 1)}
                      </span>
                      {next !== undefined && (
                        <Link to={{ cursor: [...cursors, next] }} class="button">
                          Next
                        </Link>
                      )}
                    </nav>
                  )}
                </>
              )}
              <Compared query={query} />
            </section>
          </div>
        )}
      </Loaded>
    </>
  );
}

function MoreFilters({ query }: { readonly query: Query }) {
  const service = hasService(query) ? readWords(query) : '';
  return (
    <fieldset>
      <legend>More</legend>
      <ul>
        <FilterCheckbox query={query} name="attribute" value="hsaEligible:Yes" text="HSA-eligible" />
        <FilterCheckbox
          query={query}
          name="variant"
          value="all"
          text="Include cost-sharing reductions and off-exchange variants"
        />
        {service !== '' && (
          <FilterCheckbox
            query={query}
            name="serviceDeductibleMax"
            value="0"
            text={`${service}: deductible does not apply`}
          />
        )}
      </ul>
      {service !== '' && (
        <Amount query={query} name="serviceCopayMax" text={`${service}: highest copay, $`} />
      )}
    </fieldset>
  );
}

/** Loads a page of plans, with the numbers that each filter would show. */
async function search(query: Query, signal: AbortSignal) {
  const parameters = readSearch(query);
  const cursor = query.getAll('cursor').at(-1);
  const request = { ...parameters, limit, ...(cursor !== undefined && { cursor }) };
  const options = { include: ['plan' as const, 'total' as const, 'meant' as const], facets: [...facets] };
  const list = (own: object) => listPlans({ ...request, ...options, ...own }, signal);
  // Checking more boxes in a group widens the search, so a group's counts ignore its own filter.
  const widened = facets.filter((name) => query.has(name));
  const [page, ...others] = await Promise.all([
    list({}),
    ...widened.map((name) =>
      list({ [name]: [], facets: [name], include: ['meant'], limit: 1, cursor: undefined }),
    ),
  ]);
  const { items, total, unmatched = [], cursor: next, meant } = page;
  const counts = Object.assign({}, page.facets, ...others.map((other) => other.facets));
  return { query, items, total, unmatched, next, counts, meant };
}

/** Says which service a misspelled or abbreviated text was matched to, and offers the alternatives. */
function Interpretation({ query }: { readonly query: Query }) {
  const typed = query.get('typed') ?? '';
  const meant = useLoaded(async (signal) => (typed === '' ? undefined : findMeant(typed, signal)), typed);
  if (typed === '') return null;
  const others = meant.value?.services.filter(({ name }) => name !== query.get('q')).slice(0, 3) ?? [];
  return (
    <p class="soft reading">
      We read “{typed}” as <b>{query.get('q')}</b>. Not what you meant?{' '}
      {others.map((service) => (
        <>
          <Link to={selectService(service)}>{service.name}</Link>,{' '}
        </>
      ))}
      <Link to={{ q: typed, service: '', serviceName: '', typed: '', cursor: '' }}>
        plans named “{typed}”
      </Link>
    </p>
  );
}
