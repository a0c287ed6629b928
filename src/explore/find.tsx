import { useLayoutEffect, useState } from 'preact/hooks';
import { listPlans, useLoaded } from './api.ts';
import { Empty } from './empty.tsx';
import { Filters, facets } from './filters.tsx';
import { keepHousehold, useHousehold } from './household.ts';
import { navigate, toHref } from './location.ts';
import { Link, Loaded, toCount, useTitle } from './parts.tsx';
import { Compared, Plans } from './plans.tsx';
import { listFilters, listSorts, readSearch, readSort, readWords, readYear, years } from './search.ts';
import { findMeant, SearchForm, selectService } from './search-form.tsx';

const limit = 20;

/** Searches plans by place, service, price and their properties. */
export function Find({ query }: { readonly query: URLSearchParams }) {
  const compare = query.getAll('compare');
  const found = useLoaded((signal) => search(query, signal), toHref({ compare: '' }, query));
  // The search whose list is shown, until there is that of the address.
  const shown = found.value?.query ?? query;
  const [failure, setFailure] = useState<{ readonly error: string; readonly href: string }>();
  useLayoutEffect(() => {
    if (found.error === undefined || found.value === undefined) return;
    // The address and all filters show the search whose list is still there.
    setFailure({ error: found.error, href: `?${query}` });
    navigate(toHref({ compare }, found.value.query), 'replaceState');
  }, [found.error]);
  useLayoutEffect(() => setFailure(undefined), [found.value]);
  const { people, place } = useHousehold(shown);
  const { total = 0, needsZipCode = false } = found.value ?? {};
  const count = toCount(total, 'plan');
  const where = place === '' ? '' : `for ${people} in ${place}`;
  useTitle([readWords(shown) || 'Find plans', place].filter(Boolean).join(', '));
  const filters = listFilters(query, readWords(query));
  const cursors = shown.getAll('cursor');
  return (
    <>
      <SearchForm query={query} needsZipCode={needsZipCode || query.has('zipCode')} />
      {failure !== undefined && (
        <p role="alert" class="card note part row">
          {failure.error} The list is as before.
          <a href={failure.href} class="button">
            Try again
          </a>
        </p>
      )}
      <Loaded of={found}>
        {({ items, counts, next, unmatched }) => (
          <div class="find">
            <Filters query={query} counts={counts} count={count} />
            <section aria-labelledby="count">
              <Reading query={query} />
              {total === 0 ? (
                <Empty
                  query={query}
                  filters={filters}
                  place={place}
                  unmatched={unmatched}
                  needsZipCode={needsZipCode}
                />
              ) : (
                <>
                  <div class="tools row">
                    <h1 id="count" aria-live="polite">
                      {count} <span class="wide">{where}</span>
                    </h1>
                    <button class="phone" type="button" popovertarget="filters">
                      Filters <small>{filters.length || ''}</small>
                    </button>
                    {filters.map(({ text, without }) => (
                      <Link key={text} to={without} class="button chip wide">
                        <span class="hide">Remove the filter </span>
                        {text} <span aria-hidden="true">×</span>
                      </Link>
                    ))}
                    <span class="row push">
                      <label for="sort" class="wide">
                        Sort by
                      </label>
                      <select
                        id="sort"
                        aria-label="Sort by"
                        value={readSort(query)}
                        onChange={({ currentTarget }) =>
                          navigate(toHref({ sort: currentTarget.value, cursor: '' }, query))
                        }
                      >
                        {Object.entries(listSorts(query)).map(([name, text]) => (
                          <option key={name} value={name}>
                            {text}
                          </option>
                        ))}
                      </select>
                    </span>
                  </div>
                  <Plans query={shown} compared={compare} items={items} isWhole={items.length === total} />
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
                  <p>
                    <small>
                      {place === ''
                        ? `Prices a month are the lowest anywhere, for ${people}. Enter your county to see yours.`
                        : `Prices a month are ${where}, before tax credits. A typical year is twelve of them and the cost of care, here with ${years[readYear(shown)]}.`}
                    </small>
                  </p>
                </>
              )}
              {compare.length > 0 && <Compared ids={compare} />}
            </section>
          </div>
        )}
      </Loaded>
    </>
  );
}

/** Loads a page of plans, with the numbers that each filter would show. */
async function search(query: URLSearchParams, signal: AbortSignal) {
  const parameters = readSearch(query);
  const cursor = query.getAll('cursor').at(-1);
  const request = { ...parameters, limit, ...(cursor !== undefined && { cursor }) };
  const options = { include: ['plan' as const, 'total' as const], facets: [...facets] };
  const list = (own: object) => listPlans({ ...request, ...options, ...own }, signal);
  // Further ticks widen a group, so its numbers are those without them.
  const widened = facets.filter((name) => query.has(name));
  const [page, ...others] = await Promise.all([
    list({}),
    ...widened.map((name) => list({ [name]: [], facets: [name], include: [], limit: 1, cursor: undefined })),
  ]);
  const { items, total, needsZipCode, unmatched = [], cursor: next } = page;
  const counts = Object.assign({}, page.facets, ...others.map((other) => other.facets));
  return { query, items, total, needsZipCode, unmatched, next, counts };
}

/** Says which service a text with a typing error or an abbreviation was taken for, and what else it may mean. */
function Reading({ query }: { readonly query: URLSearchParams }) {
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

/** Begins with the plans of the newest year. Returns whether it still looks for that. */
export function useNewestYear(query: URLSearchParams): boolean {
  const isNew = `${query}` === `${keepHousehold(query)}`;
  const { value, error } = useLoaded(async (signal) => {
    if (!isNew) return undefined;
    const { facets: counts } = await listPlans({ facets: ['planYear'], limit: 1 }, signal);
    return `${Math.max(...(counts?.planYear ?? []).map((year) => Number(year.value)), 0) || ''}`;
  }, `${isNew}`);
  // Before anybody can click a link, whose address this would replace.
  useLayoutEffect(() => {
    if (isNew && value !== undefined) navigate(toHref({ view: 'find', planYear: value }), 'replaceState');
  }, [isNew, value]);
  return isNew && error === undefined;
}
