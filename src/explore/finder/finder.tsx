import { useState } from 'preact/hooks';
import type { Quote } from '../../plan/types.ts';
import { client, take, useLoaded } from '../api.ts';
import { navigate, toHref } from '../location.ts';
import { Loaded, useTitle } from '../parts.tsx';
import { CopyLink } from './copy-link.tsx';
import { CurrentPlan } from './current-plan.tsx';
import { HouseholdForm } from './household-form.tsx';
import { Offers } from './offers.tsx';
import { kinds, noFilters, postQuote, readKind, toListRequest } from './quotes.ts';
import { RenewalCard } from './renewal.tsx';
import { Savings } from './savings.tsx';
import { describeShopper, hasPlace, readShopper } from './shopper.ts';

/** The shopper's view: which plans a household can buy, and what each will cost. */
export function Finder({ query }: { readonly query: URLSearchParams }) {
  return hasPlace(query) ? <Results query={query} /> : <Welcome query={query} />;
}

function Welcome({ query }: { readonly query: URLSearchParams }) {
  useTitle('Find a health plan');
  return (
    <div class="start">
      <div>
        <h1>Find a health plan, and see what you would really pay</h1>
        <p class="soft">
          Compare Marketplace plans where you live: the premium after your tax credit, what a year of care
          would cost, and the worst case.
        </p>
      </div>
      <HouseholdForm query={query} place="" onDone={() => {}} />
    </div>
  );
}

function Results({ query }: { readonly query: URLSearchParams }) {
  const [isEditing, setEditing] = useState(false);
  const request = toListRequest(query);
  const shopper = readShopper(query);
  // A quote stays on the page until the next one is there, and must keep its own household and kind of plan.
  const found = useLoaded(
    async (signal) => ({ quote: await postQuote(request, signal), shopper, query }),
    JSON.stringify(request),
  );
  const quote = found.value?.quote;
  const kind = readKind(query);
  const title =
    quote === undefined ? kinds[kind] : `${kinds[kind]} in ${quote.countyName} for ${quote.planYear}`;
  useTitle(title);
  const edit = () => {
    setEditing(true);
    requestAnimationFrame(() => document.getElementById('income')?.focus());
  };
  return (
    <>
      <div class="head row">
        <div>
          <h1>{title}</h1>
          <p class="soft">{describeShopper(shopper, query.get('zipCode'))}</p>
        </div>
        <span class="row push">
          {quote !== undefined && <YearChoice quote={quote} />}
          <button type="button" aria-expanded={isEditing} onClick={() => setEditing(!isEditing)}>
            <span>
              Edit<span class="wide"> household</span>
            </span>
          </button>
          <CopyLink />
        </span>
      </div>
      {isEditing && (
        <HouseholdForm
          query={query}
          place={query.get('zipCode') ?? quote?.countyName ?? ''}
          onDone={() => setEditing(false)}
        />
      )}
      <Loaded of={found}>
        {(shown) => (
          <>
            {shown.quote.assumptions.map(
              ({ code, text }) =>
                code === 'fictional' && (
                  <p key={code} class="note banner">
                    {text}
                  </p>
                ),
            )}
            {shown.quote.needsZipCode && <ZipCodeQuestion county={shown.quote.countyName} />}
            {readKind(shown.query) === '' && (
              <Savings query={query} shopper={shown.shopper} quote={shown.quote} onEdit={edit} />
            )}
            <CurrentPlan query={query} quote={shown.quote} />
            {query.has('currentPlan') && <RenewalCard query={query} quote={shown.quote} />}
            <nav class="tabs" aria-label="Coverage type">
              {Object.entries(kinds).map(([name, text]) => (
                <a
                  key={name}
                  href={toHref({ ...noFilters, kind: name, compare: '', sort: '', currentPlan: '' })}
                  aria-current={name === kind ? 'page' : undefined}
                >
                  {text.replace(' plans', '').replace('-', ' ')}
                </a>
              ))}
            </nav>
            {kind === 'small-group' && (
              <p class="note banner">
                Only employers can buy these plans. Premiums are for your household, before the employer’s
                share.
              </p>
            )}
            <Offers
              query={query}
              shopper={shopper}
              quote={shown.quote}
              isDental={readKind(shown.query) === 'dental'}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

/** The years for which the county has plans, if there is a choice. */
function YearChoice({ quote: { county, planYear } }: { readonly quote: Quote }) {
  const found = useLoaded(async (signal) => {
    const { items } = await take(client.GET('/v1/places', { params: { query: { q: county } }, signal }));
    return items.find((place) => place.county === county)?.planYears;
  }, county);
  const years = [...new Set([planYear, ...(found.value ?? [])])].toSorted((a, b) => b - a);
  if (years.length === 1) return null;
  return (
    <select
      aria-label="Year of coverage"
      value={planYear}
      onChange={({ currentTarget }) =>
        navigate(toHref({ planYear: currentTarget.value, page: '', compare: '', currentPlan: '' }))
      }
    >
      {years.map((year) => (
        <option key={year}>{year}</option>
      ))}
    </select>
  );
}

function ZipCodeQuestion({ county }: { readonly county: string }) {
  return (
    <form
      class="note banner row"
      onSubmit={(event) => {
        event.preventDefault();
        navigate(toHref({ zipCode: `${new FormData(event.currentTarget).get('zipCode')}` }));
      }}
    >
      <label for="zipCode">Plans and premiums differ within {county}. Enter your ZIP code:</label>
      <input
        id="zipCode"
        name="zipCode"
        required
        inputMode="numeric"
        pattern="[0-9]{5}"
        title="Five digits"
      />
      <button type="submit">Update</button>
    </form>
  );
}
