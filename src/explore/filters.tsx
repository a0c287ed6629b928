import type { components } from '../routes/generated/types.ts';
import { navigate, type Query, toHref } from './location.ts';
import { hasService, readWords, readYear, toggle, toStateName, type Year, years } from './search.ts';

export const facets = ['planYear', 'metalLevel', 'issuer', 'state'] as const;
const titles = { planYear: 'Year', metalLevel: 'Metal level', issuer: 'Insurer', state: 'State' } as const;
const levels = ['Catastrophic', 'Bronze', 'Expanded Bronze', 'Silver', 'Gold', 'Platinum'];
const maxValues = 12;

type Values = components['schemas']['FacetValues'];
export type Counts = { readonly [Name in (typeof facets)[number]]?: Values };

/** What restricts the list. On a phone, a sheet that opens above it. */
export function Filters(given: {
  readonly query: URLSearchParams;
  readonly counts: Counts;
  readonly count: string;
}) {
  const { query, counts } = given;
  const service = hasService(query) ? readWords(query) : '';
  const change = (changes: Query) => navigate(toHref({ ...changes, cursor: '' }, query));
  const tick = (name: string, value: string, text: string, count?: number) => (
    <li key={value}>
      <input
        type="checkbox"
        id={`${name}-${value}`}
        checked={query.getAll(name).includes(value)}
        disabled={count === 0 && !query.getAll(name).includes(value)}
        onChange={() => change({ [name]: toggle(query.getAll(name), value) })}
      />
      <label for={`${name}-${value}`}>
        {text} {count !== undefined && <small>{count.toLocaleString('en-US')}</small>}
      </label>
    </li>
  );
  const amount = (name: string, text: string) => (
    <div class="field">
      <label for={name}>{text}</label>
      <input
        id={name}
        type={'number'}
        min={0}
        step={'any'}
        placeholder={'Any'}
        value={query.get(name) ?? ''}
        onChange={({ currentTarget }) =>
          currentTarget.validity.valid && change({ [name]: currentTarget.value })
        }
      />
    </div>
  );
  return (
    <section class="filters" id="filters" popover="auto" aria-label="Filters">
      {facets
        .filter((name) => name !== 'state' || !query.has('county'))
        .map((name) => [name, listValues(name, counts[name], query.getAll(name))] as const)
        .filter(([, values]) => values.length > 0)
        .map(([name, values]) => (
          <fieldset key={name}>
            <legend>{titles[name]}</legend>
            <ul>
              {values.map(({ value, count }) =>
                tick(name, value, name === 'state' ? toStateName(value) : value, count),
              )}
            </ul>
          </fieldset>
        ))}
      {query.has('county') && (
        <fieldset>
          <legend>Typical year with</legend>
          <ul>
            {(Object.keys(years) as Year[]).map((name) => (
              <li key={name}>
                <input
                  type={'radio'}
                  name={'care'}
                  id={name}
                  checked={readYear(query) === name}
                  onChange={() => change({ care: name })}
                />
                <label for={name}>{years[name]}</label>
              </li>
            ))}
          </ul>
        </fieldset>
      )}
      <fieldset>
        <legend>Good to have</legend>
        <ul>
          {service !== '' && tick('serviceDeductibleMax', '0', `${service}: no deductible`)}
          {tick('attribute', 'hsaEligible:Yes', 'Works with a health savings account')}
          {tick('variant', 'all', 'Also versions for low incomes, or sold off the exchange')}
        </ul>
      </fieldset>
      {(service !== '' || (query.has('county') && query.getAll('age').length < 2)) && (
        <fieldset>
          <legend>Most you want to pay</legend>
          {query.has('county') && query.getAll('age').length < 2 && amount('premiumMax', 'A month, in $')}
          {service !== '' && amount('serviceCopayMax', `${service}, in $`)}
        </fieldset>
      )}
      <button class="go phone" type="button" popovertarget="filters" popovertargetaction="hide">
        Show {given.count}
      </button>
    </section>
  );
}

/** Returns the values to choose from, with chosen ones that no plan has, so that they can be unchosen. */
function listValues(name: keyof Counts, counts: Values = [], chosen: readonly string[]): Values {
  const missing = chosen.filter((value) => counts.every((each) => each.value !== value));
  const all = [...missing.map((value) => ({ value, count: 0 })), ...counts.slice(0, maxValues)];
  if (name === 'planYear') return all.toSorted((a, b) => b.value.localeCompare(a.value));
  return name === 'metalLevel'
    ? all.toSorted((a, b) => levels.indexOf(a.value) - levels.indexOf(b.value))
    : all;
}
