/**
 * What one person pays in a plan in each kind of year, in cents. Care is spread evenly over the year, so its order does not
 * matter: a deductible lasts for a share of the year, in which all care has its price before the deductible.
 */

import { toCents } from '../../../src/plan/money.ts';
import type { Limit, PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { findLimits, type Use } from '../care/care-cost.ts';
import { chargeCopay, findTariff, type Phase } from '../care/tariff.ts';
import type { ByKind } from './chances.ts';
import { type SpreadUse, toUseTerms } from './kinds-of-year.ts';
import { kindCount, usualCoinsurance } from './table.ts';

export type Design = Pick<PlanCard, 'kind' | 'limits' | 'benefits'>;

const assumedPrices = new Map(
  Object.entries(usualCoinsurance).map(([level, coinsurance]) => {
    const terms = { covered: true, coinsurance, deductibleApplies: 'first' } as const;
    return [level, { terms, phases: findTariff(terms)?.phases }];
  }),
);

/** Returns undefined if the plan states no price for a service that it covers. */
export function findStatedPhases({ benefits }: Design, service: string): readonly Phase[] | undefined {
  const terms = benefits[service];
  return terms?.covered ? findTariff(terms)?.unlimitedPhases : undefined;
}

/** Returns what a service is taken to cost where the plan states no price. */
export const findAssumedPrice = ({ kind: { metal = '', variant = '01' } }: Design) =>
  metal === 'silver' && assumedPrices.has(variant) ? assumedPrices.get(variant) : assumedPrices.get(metal);

/** For each kind of year: the care under one deductible, if it were paid before it is met and after, and what counts toward it. */
const [before, after, toward] = [0, kindCount, 2 * kindCount];
const [medicalPool, drugPool] = [new Float64Array(3 * kindCount), new Float64Array(3 * kindCount)];

/** Returns undefined for a dental plan, and for one without a level, a deductible or an out-of-pocket maximum. */
export function priceKinds(
  plan: Design,
  uses: readonly SpreadUse[],
  householdSize: number,
): ByKind | undefined {
  const deductible = findLimit(plan, householdSize, 'deductible');
  const drugDeductible = findLimit(plan, householdSize, 'drugDeductible');
  const maximum = findLimit(plan, householdSize, 'outOfPocketLimit');
  const assumed = findAssumedPrice(plan)?.phases;
  if (plan.kind.isDental || assumed === undefined || deductible === undefined || maximum === undefined)
    return undefined;
  medicalPool.fill(0);
  drugPool.fill(0);
  for (const use of uses) {
    const { isDrug, service } = use.terms;
    const pool = isDrug && drugDeductible !== undefined ? drugPool : medicalPool;
    addUse(pool, use, findStatedPhases(plan, service) ?? assumed);
  }
  const costs: number[] = [];
  for (let kind = 0; kind < kindCount; kind++) {
    const total = pricePool(medicalPool, kind, deductible) + pricePool(drugPool, kind, drugDeductible ?? 0);
    costs.push(Math.min(total, maximum));
  }
  return costs;
}

function findLimit({ limits }: Design, householdSize: number, name: Limit): number | undefined {
  const { perPerson, family } = findLimits(limits, householdSize, name);
  const dollars = perPerson ?? family;
  return dollars === undefined ? undefined : toCents(dollars);
}

/** Takes half the time of `Math.min`, which must look for NaN and negative zero. */
const lower = (a: number, b: number): number => (a < b ? a : b);

function addUse(
  pool: Float64Array,
  { terms: { days, maxCost, earlier }, counts, prices }: SpreadUse,
  phases: readonly Phase[],
): void {
  let from = earlier;
  for (const phase of phases) {
    if (phase.until <= from) continue;
    const { until, hasDeductible, isCopayFirst, coinsurance, maxCoinsurance } = phase;
    const fullCopay = chargeCopay(phase, days);
    for (let kind = 0; kind < counts.length; kind++) {
      const count = lower(until, earlier + (counts[kind] ?? 0)) - from;
      if (count <= 0) continue;
      const price = prices[kind] ?? 0;
      const copay = lower(price, fullCopay);
      const charge = lower(copay + lower((price - copay) * coinsurance, maxCoinsurance), maxCost);
      const full = lower(price, maxCost);
      add(pool, after + kind, count * charge);
      add(pool, before + kind, count * (hasDeductible ? full : charge));
      if (hasDeductible) add(pool, toward + kind, count * (isCopayFirst ? full - lower(copay, full) : full));
    }
    from = until;
  }
}

function add(pool: Float64Array, at: number, amount: number): void {
  pool[at] = (pool[at] ?? 0) + amount;
}

const findShareBefore = (counted: number, deductible: number): number =>
  counted > deductible ? deductible / counted : 1;

function pricePool(pool: Float64Array, kind: number, deductible: number): number {
  const share = findShareBefore(pool[toward + kind] ?? 0, deductible);
  return share * (pool[before + kind] ?? 0) + (1 - share) * (pool[after + kind] ?? 0);
}

/** A single kind of year. A quote prices a hundred drugs, and new typed arrays would take most of that time. */
const [oneCount, onePrice] = [new Float64Array(1), new Float64Array(1)];

/** Returns each use's share of what one person pays for only these; undefined for one whose price cannot even be assumed. */
export function shareCosts(
  plan: Design,
  known: readonly Use[],
  householdSize: number,
): (number | undefined)[] {
  const drugDeductible = findLimit(plan, householdSize, 'drugDeductible');
  const medical = { deductible: findLimit(plan, householdSize, 'deductible') ?? Infinity, counted: 0 };
  const drugs = drugDeductible === undefined ? medical : { deductible: drugDeductible, counted: 0 };
  const parts = known.map((use) => {
    const phases = findStatedPhases(plan, use.service) ?? findAssumedPrice(plan)?.phases;
    if (phases === undefined) return undefined;
    const terms = toUseTerms(use, known);
    oneCount[0] = use.count;
    onePrice[0] = use.price;
    medicalPool[before] = medicalPool[after] = medicalPool[toward] = 0;
    addUse(medicalPool, { terms, counts: oneCount, prices: onePrice }, phases);
    const pool = terms.isDrug ? drugs : medical;
    pool.counted += medicalPool[toward] ?? 0;
    return { pool, before: medicalPool[before] ?? 0, after: medicalPool[after] ?? 0 };
  });
  let total = 0;
  const costs = parts.map((part) => {
    if (part === undefined) return undefined;
    const share = findShareBefore(part.pool.counted, part.pool.deductible);
    const cost = share * part.before + (1 - share) * part.after;
    total += cost;
    return cost;
  });
  const maximum = findLimit(plan, householdSize, 'outOfPocketLimit') ?? Infinity;
  return total > maximum ? costs.map((cost) => cost && (cost * maximum) / total) : costs;
}
