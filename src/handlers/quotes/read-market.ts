import { findPlanIds } from '../../es/lists/county-plans.ts';
import { Failure } from '../../lib/failure.ts';
import type { Market } from '../../plan/market.ts';
import { type PlanCard, toPlanCard, toRateCard } from '../../plan/rate-card.ts';
import { type MarketName, readDeclaration } from '../../store/markets.ts';
import { readPlan } from '../../store/reads.ts';
import type { Context } from '../context.ts';

/** Counts each variant. A large county has about 200 plans a year, in up to seven variants. */
const maxPlans = 3_000;
/** Bounds the stored plans that one request holds in memory at a time. */
const batchSize = 16;

/**
 * Reads a county's market: the index finds the plans, and Redis has their current state. Declared plans are read whether
 * or not the index has them, so that its lag cannot change a benchmark.
 *
 * @throws {Failure} `unavailable`, or `invalid-body` if the county has too many plans
 */
export async function readMarket(
  context: Context,
  name: MarketName,
  county: string,
  signal: AbortSignal,
): Promise<Market> {
  const { org, planYear } = name;
  const bounds = { limit: maxPlans + 1, timeoutMs: context.searchTimeoutMs, signal };
  const [indexed, { benchmarkPlans = [] }] = await Promise.all([
    findPlanIds(context.search, org, county, planYear, bounds),
    readDeclaration(context.store, name),
  ]);
  const groups = benchmarkPlans.filter(({ counties }) => counties?.includes(county) ?? true);
  const ids = [...new Set([...indexed, ...groups.flatMap(({ objectIds }) => objectIds)])];
  if (ids.length > maxPlans) {
    throw new Failure(
      'invalid-body',
      'This county has more than 3,000 plan variants in this year, which is too many to quote.',
    );
  }
  const plans = await readPlanCards(context, name, ids, signal);

  const missing = { silver: [] as string[], dental: [] as string[] };
  for (const { kind, counties, objectIds } of groups) {
    for (const objectId of objectIds) {
      const plan = plans.get(objectId);
      // A plan that is declared for the whole state may be sold in only a part of it.
      const hasRates =
        plan !== undefined &&
        (counties === undefined ? plan.rates.length > 0 : toRateCard(plan, county) !== undefined);
      if (!hasRates) missing[kind].push(objectId);
    }
  }
  const objectIds = new Set(benchmarkPlans.flatMap((group) => group.objectIds));
  return {
    county,
    planYear,
    cards: [...plans.values()].flatMap((plan) => toRateCard(plan, county) ?? []),
    declared: groups.length === 0 ? undefined : { objectIds, missing },
  };
}

async function readPlanCards(
  { store }: Context,
  { org, planYear }: MarketName,
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Map<string, PlanCard>> {
  const plans = new Map<string, PlanCard>();
  for (let start = 0; start < ids.length; start += batchSize) {
    if (signal.aborted) throw new Failure('unavailable', 'The connection has ended.');
    const batch = ids.slice(start, start + batchSize);
    for (const stored of await Promise.all(batch.map((id) => readPlan(store, { org, all: false }, id)))) {
      const card = stored && toPlanCard(JSON.parse(stored.body));
      if (card?.planYear === planYear) plans.set(card.objectId, card);
    }
  }
  return plans;
}
