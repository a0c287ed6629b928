/**
 * Compares each county's benchmarks (the silver premiums that set tax credits) between two versions of a market, using
 * the same rule as quotes.
 */

import { getOrAdd } from '../../src/lib/get-or-add.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { countsTowardBenchmark, findKind } from '../../src/plan/kind.ts';
import { stateOfCounty } from '../../src/plan/places/counties.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import { checkAgainst, type DeclaredPlans } from '../../src/plan/rating/declaration.ts';
import type { Market } from '../../src/plan/rating/market.ts';
import { ageBands } from '../../src/plan/rating/premium.ts';
import { listRatesIn, type PlanCard, type RateCard, toPlanCard } from '../../src/plan/rating/rate-card.ts';
import type { Plan } from '../../src/plan/types.ts';
import { withoutMixing } from '../rules/quote/fictional.ts';
import { findBenchmark } from '../rules/subsidy/benchmark.ts';
import type { Move } from './moves.ts';
import { family } from './terms.ts';

/** The sample households include every age, because one unreadable rate removes the tax credit for that age alone. */
const households = [...ageBands.map((age) => [{ age }]), family];

/** Stands for the ZIP codes that no plan names. */
const otherZipCode = '00000';

/**
 * The plans of one version of a market that can decide a benchmark. Each is kept as a card (the compact form of a plan
 * that quotes use), without its benefits.
 */
export class BenchmarkCards {
  readonly cards: PlanCard[] = [];

  add(plan: Plan): void {
    if (countsTowardBenchmark(findKind(plan))) this.cards.push({ ...toPlanCard(plan), benefits: {} });
  }
}

export interface Version {
  readonly plans: BenchmarkCards;
  readonly declared: DeclaredPlans;
}

export interface Benchmarks {
  /** The number of counties in which at least one sample household has a benchmark. */
  before: number;
  after: number;
  /** The counties in which a household had a real (not fictional) benchmark plan, and no longer has one. */
  readonly lost: string[];
  readonly moves: Move[];
}

export function compareBenchmarks(state: string, planYear: number, ...versions: [Version, Version]) {
  const [readOld, readNew] = [openCounties(planYear, versions[0]), openCounties(planYear, versions[1])];
  const all = listSoldCounties({
    premiums: versions.flatMap(({ plans }) => plans.cards.flatMap(({ rates }) => rates)),
  });
  const own = all.filter((county) => stateOfCounty(county) === state);
  const result: Benchmarks = { before: 0, after: 0, lost: [], moves: [] };
  for (const counties of groupBy(own, (county) => toKey(readOld(county)) + toKey(readNew(county))).values()) {
    const [county = ''] = counties;
    const markets = [readOld(county), readNew(county)];
    const zipCodes = listZipCodes(markets);
    const [before = [], after = []] = markets.map((market) => listBenchmarks(market, zipCodes));
    if (before.some(Boolean)) result.before += counties.length;
    if (after.some(Boolean)) result.after += counties.length;
    let isLost = false;
    for (const [at, from] of before.entries()) {
      const to = after[at];
      if (from === undefined || from.plan.isFictional) continue;
      if (to === undefined || to.plan.isFictional) isLost = true;
      else if (to.premium !== from.premium)
        result.moves.push({ from: from.premium, to: to.premium, counties });
    }
    if (isLost) result.lost.push(...counties);
  }
  return result;
}

function openCounties(planYear: number, { plans: { cards }, declared }: Version) {
  const sold = new Set(cards.flatMap(({ objectId, rates }) => (rates.length > 0 ? objectId : [])));
  const toMarket = checkAgainst(declared, planYear, (objectId) => sold.has(objectId));
  const byCounty = new Map<string, RateCard[]>();
  for (const plan of cards) {
    for (const county of listSoldCounties({ premiums: plan.rates }))
      getOrAdd(byCounty, county, () => []).push({ plan, rates: listRatesIn(plan.rates, county) });
  }
  return (county: string) => withoutMixing(toMarket(county, byCounty.get(county) ?? []));
}

/** Counties with the same key have the same benchmarks. */
const toKey = ({ county, cards, declared }: Market): string =>
  JSON.stringify([
    declared?.missing,
    cards.map(({ plan, rates }) =>
      rates.map((each) => [plan.objectId, plan.rates.indexOf(each), each.zipCodes?.[county]]),
    ),
  ]);

/** Returns one ZIP code for each part of the county that has its own plans. */
function listZipCodes(markets: readonly Market[]): string[] {
  const lists = new Set(
    markets.flatMap(({ cards, county }) =>
      cards.flatMap(({ rates }) => rates.map(({ zipCodes }) => zipCodes?.[county])),
    ),
  );
  const areas = [...lists].filter((list) => list !== undefined);
  const toPart = (zipCode: string) => areas.map((list) => list.includes(zipCode)).join();
  const named = [...new Set(areas.flat())];
  return [otherZipCode, ...new Map(named.map((zipCode) => [toPart(zipCode), zipCode])).values()];
}

const listBenchmarks = (market: Market, zipCodes: readonly string[]) =>
  zipCodes.flatMap((zipCode) =>
    households.map((people) => {
      const benchmark = findBenchmark(market, { county: market.county, zipCode }, people);
      return 'reason' in benchmark ? undefined : benchmark;
    }),
  );
