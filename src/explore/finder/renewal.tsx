import { toDollars } from '../../plan/cost-sharing.ts';
import type { ChangeLine } from '../../plan/describe.ts';
import { findKind } from '../../plan/kind.ts';
import { fromCents, toCents } from '../../plan/money.ts';
import type { Plan, Quote, QuoteItem, QuoteRequest, Renewal } from '../../plan/types.ts';
import { useLoaded } from '../api.ts';
import { maxCompared } from '../compare/compared.tsx';
import { Changed, Link, Loaded, Metal, toCount, toPremium } from '../parts.tsx';
import { listBenefitChanges } from './benefit-changes.ts';
import { listRenewalFigures } from './figures.ts';
import { Figures } from './offer-card.tsx';
import { findRenewal, noFilters, postQuote, readShopperPlan, toPublicId, toRequest } from './quotes.ts';
import { changeShopper, incomePattern, readShopper, toIncome } from './shopper.ts';

const shownChanges = 5;
const shownPlans = 3;

interface Cheaper {
  readonly items: readonly QuoteItem[];
  readonly total: number;
  readonly premiumMax: number;
}

/** What becomes of the shopper's current plan, and which plans would now cost less. */
export function RenewalCard({ query, quote }: { readonly query: URLSearchParams; readonly quote: Quote }) {
  const { planYear } = quote;
  const key = [toRequest(query), planYear, query.get('currentPlan'), readShopper(query).previousIncome];
  const found = useLoaded((signal) => load(query, planYear, signal), JSON.stringify(key));
  const isFamily = quote.people.filter(({ isQuoted }) => isQuoted).length > 1;
  return (
    <Loaded of={found}>
      {({ renewal, before, after, cheaper }) => {
        const own = [before, after].flatMap((plan) =>
          plan === undefined ? [] : toPublicId({ objectId: plan.objectId, variant: findKind(plan).variant }),
        );
        const checked = query.getAll('compare');
        const others = checked.length > 0 ? checked : (cheaper?.items ?? quote.items).map(toPublicId);
        const proposed = [...new Set([...own, ...others])].slice(0, maxCompared);
        return (
          <section class="renewal card part" aria-labelledby="renewal">
            <div class="row">
              <h2 id="renewal">{renewal.detail}</h2>
              <Link to={{ view: 'compare', plan: proposed }} class="button push">
                Compare and print
              </Link>
            </div>
            <Figures of={listRenewalFigures(renewal)} />
            {after !== undefined && (
              <div class="halves">
                {before !== undefined && <BenefitChanges before={before} after={after} isFamily={isFamily} />}
                {cheaper !== undefined && <CheaperPlans of={cheaper} />}
              </div>
            )}
            <p>
              <small>{renewal.notes.map(({ text }) => text).join(' ')}</small>
            </p>
            {quote.subsidy !== undefined && <PreviousIncome query={query} year={planYear - 1} />}
          </section>
        );
      }}
    </Loaded>
  );
}

async function load(query: URLSearchParams, planYear: number, signal: AbortSignal) {
  const renewal = await findRenewal(query, signal, planYear);
  const [before, after] = await Promise.all(
    [renewal.previous, renewal].map(({ objectId }) =>
      objectId === undefined ? undefined : readShopperPlan(objectId, signal),
    ),
  );
  const cheaper = await findCheaper({ ...toRequest(query), planYear }, renewal, after?.metalLevel, signal);
  return { renewal, before, after, cheaper };
}

/** Plans of the successor's metal level come first: the cheapest of all usually cover much less. */
async function findCheaper(
  request: QuoteRequest,
  { premium, netPremium = premium }: Renewal,
  metalLevel: string | undefined,
  signal: AbortSignal,
): Promise<Cheaper | undefined> {
  if (netPremium === undefined) return undefined;
  const premiumMax = fromCents(toCents(netPremium) - 1);
  if (premiumMax < 0) return { items: [], total: 0, premiumMax };
  const find = (levels: string[]) =>
    postQuote(
      { ...request, limit: shownPlans, filter: { netPremiumMax: premiumMax, metalLevel: levels } },
      signal,
    );
  const [alike, all] = await Promise.all([find(metalLevel === undefined ? [] : [metalLevel]), find([])]);
  const byId = new Map([...alike.items, ...all.items].map((item) => [item.objectId, item]));
  return { items: [...byId.values()].slice(0, shownPlans), total: all.total, premiumMax };
}

function BenefitChanges(given: { readonly before: Plan; readonly after: Plan; readonly isFamily: boolean }) {
  const { before, after } = given;
  const lines = listBenefitChanges(before, after, given.isFamily);
  const [from, to] = [findKind(before).variant, findKind(after).variant];
  return (
    <div>
      <h3>What changes in network</h3>
      {from !== to && (
        <p>
          Your cost-sharing level changes: <Metal level={before.metalLevel} variant={from} /> →{' '}
          <Metal level={after.metalLevel} variant={to} />
        </p>
      )}
      {lines.length === 0 && <p>The stored deductibles, maximums and copays stay the same.</p>}
      <ChangeLines lines={lines.slice(0, shownChanges)} />
      {lines.length > shownChanges && (
        <details>
          <summary>{toCount(lines.length - shownChanges, 'more change')}</summary>
          <ChangeLines lines={lines.slice(shownChanges)} />
        </details>
      )}
      <small>Doctors and drug lists can change, too. Check them with the insurer.</small>
    </div>
  );
}

function ChangeLines({ lines }: { readonly lines: readonly ChangeLine[] }) {
  return (
    <ul>
      {lines.map((line) => (
        <li key={line.name}>
          {line.name}: <Changed line={line} />
        </li>
      ))}
    </ul>
  );
}

function CheaperPlans({ of: { items, total, premiumMax } }: { readonly of: Cheaper }) {
  if (total === 0) return <h3>No plan here has a lower premium</h3>;
  return (
    <div>
      <h3>{toCount(total, 'plan')} with a lower premium</h3>
      <ul>
        {items.map((item) => (
          <li key={item.objectId}>
            <Link to={{ plan: toPublicId(item) }}>{item.planName ?? item.objectId}</Link>{' '}
            <Metal level={item.metalLevel} variant={item.variant} />
            <br />
            <b>{toPremium(item.netPremium)} a month</b>
            {item.deductible !== undefined && `, ${toDollars(item.deductible)} deductible`}
          </li>
        ))}
      </ul>
      {total > items.length && (
        <Link to={{ ...noFilters, premiumMax: `${premiumMax}` }}>List all {total} below</Link>
      )}
    </div>
  );
}

function PreviousIncome({ query, year }: { readonly query: URLSearchParams; readonly year: number }) {
  const shopper = readShopper(query);
  return (
    <details open={shopper.previousIncome !== undefined}>
      <summary>Was your income different in {year}?</summary>
      <form
        class="row"
        onSubmit={(event) => {
          event.preventDefault();
          const text = `${new FormData(event.currentTarget).get('previousIncome')}`;
          changeShopper({ ...shopper, previousIncome: toIncome(text) });
        }}
      >
        <label for="previousIncome">Household income in {year}</label>
        <input
          id="previousIncome"
          name="previousIncome"
          inputMode="decimal"
          autocomplete="off"
          pattern={incomePattern}
          title="An amount in dollars, such as 38,000"
          defaultValue={`${shopper.previousIncome?.toFixed(shopper.previousIncome % 1 ? 2 : 0) ?? ''}`}
        />
        <button type="submit">Update</button>
      </form>
    </details>
  );
}
