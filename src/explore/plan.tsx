import { toDollars, toMoney } from '../plan/cost-sharing.ts';
import type { Plan } from '../plan/types.ts';
import { listPlans, useLoaded } from './api.ts';
import { toEarlier } from './compare.tsx';
import { readStored } from './edit-price.tsx';
import { History } from './history.tsx';
import { findCheapest, readAges, readHousehold, useHousehold } from './household.ts';
import { Link, Loaded, Metal, useTitle } from './parts.tsx';
import { Prices } from './prices.tsx';
import { readYear, toStateName, years } from './search.ts';

/** Changes of others appear within this time. */
const refreshMs = 2_000;

/** One plan with its prices, documents and changes. */
export function PlanView({ query, id }: { readonly query: URLSearchParams; readonly id: string }) {
  const found = useLoaded((signal) => readStored(id, signal), id, refreshMs);
  const { planName = id, planYear } = found.value?.plan ?? {};
  useTitle([planName, planYear].filter(Boolean).join(', '));
  const compared = query.getAll('compare');
  return (
    <Loaded of={found}>
      {({ plan, etag }) => (
        <>
          <div class="head">
            <p>
              <Link to={{ plan: '', view: 'find' }}>← Back to the list</Link>
            </p>
            <div class="row">
              <h1>{planName}</h1> <Metal level={plan.metalLevel} />
              <span class="row push">
                {compared.length < 4 && !compared.includes(id) && (
                  <Link to={{ plan: '', view: 'find', compare: [...compared, id] }} class="button">
                    Add to comparison
                  </Link>
                )}
                <LastYear id={id} />
                <button type="button" class="wide" onClick={() => print()}>
                  Print
                </button>
              </span>
            </div>
            <p>
              {[plan.issuer, plan.planType, toStateName(plan.state), planYear, id.split(':').at(-2) ?? id]
                .filter(Boolean)
                .join(' · ')}
            </p>
          </div>
          <Figures query={query} plan={plan} />
          <div class="two">
            <Prices plan={plan} onSaved={found.retry} />
            <div>
              <History plan={plan} etag={etag} onUndone={found.retry} />
              <Documents documents={plan.documents} />
            </div>
          </div>
        </>
      )}
    </Loaded>
  );
}

function Figures({ query, plan }: { readonly query: URLSearchParams; readonly plan: Plan }) {
  const { people, place } = useHousehold(query);
  const [ages, year] = [readAges(query), readYear(query)];
  const { objectId } = plan;
  const costs = useLoaded(async (signal) => {
    const household = readHousehold(query);
    if (household.county === undefined) return undefined;
    return (await listPlans({ ...household, objectId: [objectId] }, signal)).items[0];
  }, `${objectId} ${query}`);
  const { deductible, familyDeductible, drugDeductible, outOfPocketLimit, familyOutOfPocketLimit } =
    plan.planCostShares;
  const drugs = drugDeductible === undefined ? '' : `drugs: ${toMoney(drugDeductible)}`;
  const cheapest = ages.length === 1 ? findCheapest(plan, ages[0] ?? 0) : undefined;
  const family = (amount: number | undefined) => (amount === undefined ? '' : `family: ${toMoney(amount)}`);
  const figures =
    place === ''
      ? [
          [
            'Price a month',
            cheapest === undefined ? '–' : `from ${toMoney(cheapest)}`,
            `${people}, before tax credits`,
          ],
        ]
      : [
          ['Price a month', toMoney(costs.value?.premium), `${people}, ${place}, before tax credits`],
          ['Typical year', toDollars(costs.value?.[year]), `with ${years[year]}`],
        ];
  return (
    <dl class="figures card">
      {[
        ...figures,
        ['Deductible', toMoney(deductible), [family(familyDeductible), drugs].filter(Boolean).join('; ')],
        [
          'Yearly limit',
          toMoney(outOfPocketLimit),
          ['the most you pay for care', family(familyOutOfPocketLimit)].filter(Boolean).join('; '),
        ],
      ].map(([name, value, note]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value}
            <small>{note}</small>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** A link to the comparison with the plan of last year, if there is one. */
function LastYear({ id }: { readonly id: string }) {
  const earlier = toEarlier(id);
  const found = useLoaded(
    async (signal) => (earlier === id ? [] : (await listPlans({ objectId: [earlier] }, signal)).items),
    earlier,
  );
  const [last] = found.value ?? [];
  if (last === undefined) return null;
  return (
    <Link to={{ view: 'compare', plan: [earlier, id] }} class="button">
      Compare with {last.planYear}
    </Link>
  );
}

const kinds: Readonly<Record<string, string>> = {
  sbc: 'Summary of benefits',
  brochure: 'Brochure',
  formulary: 'Covered drugs',
  network: 'Doctors in the network',
};

function Documents({ documents = {} }: { readonly documents?: Plan['documents'] }) {
  if (Object.keys(documents).length === 0) return null;
  return (
    <section class="card part side" aria-labelledby="documents">
      <h2 id="documents">Documents</h2>
      <ul>
        {Object.entries(documents).map(([kind, address]) => (
          <li key={kind}>
            <a href={address} rel="noreferrer" target="_blank">
              {kinds[kind] ?? kind}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
