/** Sorts the offers of a quote, and picks those to start with. Amounts are in cents. */

import { byPlanId } from '../../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { findHouseholdLimit } from '../care/care-cost.ts';
import { findWorstCase, yearlyCost } from '../care/yearly-cost.ts';
import { nearLowestCost } from '../expected/year-costs.ts';
import { findLowest } from '../find-lowest.ts';
import { mayBeSameInsurer } from '../renewal/insurer.ts';
import type { HouseholdCosts } from './household-costs.ts';
import type { Offer } from './offers.ts';
import { findExpectedCost, findYearlyCost, netPremium } from './quote-item.ts';

type Sort = NonNullable<QuoteRequest['sort']>;

/** An unknown amount sorts last. */
const unknown = Number.MAX_VALUE;

function readWorstCase(offer: Offer, costs: HouseholdCosts): number | undefined {
  const covered = findWorstCase(offer.plan, netPremium(offer), costs.size, costs.months);
  return covered === undefined ? undefined : covered + costs.findUncovered(offer.plan);
}

const readers: Record<Sort, (offer: Offer, costs: HouseholdCosts) => number | undefined> = {
  netPremium,
  premium: (offer) => offer.premium,
  yearlyCost(offer, costs) {
    const year = costs.completeYear(offer.plan);
    if (year !== undefined) return findYearlyCost(offer, year, costs.months);
    // A covered drug never costs more than the out-of-pocket maximum.
    return costs.drugs.isEmpty ? undefined : readWorstCase(offer, costs);
  },
  expectedYearlyCost: findExpectedCost,
  worstCase: readWorstCase,
  deductible: ({ plan }, { size }) => findHouseholdLimit(plan, size, 'deductible'),
  outOfPocketLimit: ({ plan }, { size }) => findHouseholdLimit(plan, size, 'outOfPocketLimit'),
};

const read = (sort: Sort, offer: Offer, costs: HouseholdCosts): number =>
  readers[sort](offer, costs) ?? unknown;

const includesCare = (sort: Sort): boolean => sort === 'yearlyCost' || sort === 'expectedYearlyCost';

/** Returns the amounts that decide the ties of a sort. The ID decides last. */
const listTies = (sort: Sort): Sort[] => (includesCare(sort) ? ['worstCase', 'netPremium'] : ['netPremium']);

/** Returns what an amount is at least, without pricing any care; undefined for an amount that has none in it. */
function toLowerBound(
  sort: Sort,
  { size, months, hasCare }: HouseholdCosts,
): ((offer: Offer) => number) | undefined {
  if (includesCare(sort)) return (offer) => yearlyCost(netPremium(offer), 0, months);
  if (sort !== 'worstCase' || !hasCare) return undefined;
  return (offer) => findWorstCase(offer.plan, netPremium(offer), size, months) ?? unknown;
}

/** Returns the first `count` offers, lowest first. */
export function sortOffers(
  offers: readonly Offer[],
  sort: Sort,
  costs: HouseholdCosts,
  count: number,
  ties = listTies(sort),
): Offer[] {
  const toKey = (offer: Offer) => read(sort, offer, costs);
  const breakTie = (a: Offer, b: Offer) =>
    ties.reduce((order, name) => order || read(name, a, costs) - read(name, b, costs), 0) || byPlanId(a, b);
  const toBound = toLowerBound(sort, costs);
  if (toBound === undefined) return findLowest(offers, count, toKey, breakTie);
  // Care need not be priced in a plan that costs more without it than `count` others do with it.
  const most = Math.max(...findLowest(offers, count, toBound, byPlanId).map(toKey));
  const rivals = offers.filter((offer) => toBound(offer) <= most);
  return findLowest(rivals, count, toKey, breakTie);
}

type Rule = NonNullable<Quote['picks']>[number]['lowest'][number];
type Winners = readonly (readonly [Rule, Offer | undefined])[];

/** Returns up to three offers to start with, each once, with the rules that it wins. */
export function pickOffers(offers: readonly Offer[], costs: HouseholdCosts): Map<Offer, Rule[]> {
  const picks = new Map<Offer, Rule[]>();
  const findWinners = costs.expected === undefined ? pickByNamedCare : pickByExpectedCost;
  for (const [rule, offer] of findWinners(offers, costs))
    if (offer !== undefined) picks.set(offer, [...(picks.get(offer) ?? []), rule]);
  return picks;
}

const maxPicks = 3;

/** Silver 87 and 94. */
const isReducedSilver = ({ plan: { kind } }: Offer): boolean =>
  kind.variant === '05' || kind.variant === '06';

/**
 * Returns the picks of a quote. The best Silver 87 or 94 is always among them, if need be in place of the third: it may cost
 * more on average, but far less at worst, and a household that overlooks it gives up its reductions.
 */
export function listPicks(offers: readonly Offer[], costs: HouseholdCosts) {
  const sort = costs.expected === undefined ? 'yearlyCost' : 'expectedYearlyCost';
  const [silver] = sortOffers(offers.filter(isReducedSilver), sort, costs, 1);
  let picks = [...pickOffers(offers, costs)];
  if (silver !== undefined && !picks.some(([offer]) => offer === silver))
    picks = [...picks.slice(0, maxPicks - 1), [silver, []]];
  return picks.map(([offer, lowest]) => ({ offer, lowest, isReducedSilver: offer === silver || undefined }));
}

/** Returns the offer with the lowest known amount. Ties go to the lower `cost`. */
function findFirst(
  offers: readonly Offer[],
  sort: Sort,
  cost: Sort,
  costs: HouseholdCosts,
): Offer | undefined {
  const [offer] = sortOffers(offers, sort, costs, 1, [cost, ...listTies(cost)]);
  if (offer === undefined || read(sort, offer, costs) === unknown) return undefined;
  return sort === 'yearlyCost' && !costs.priceYear(offer.plan).isComplete ? undefined : offer;
}

function pickByNamedCare(offers: readonly Offer[], costs: HouseholdCosts): Winners {
  const pick = (sort: Sort & Rule) => [sort, findFirst(offers, sort, 'yearlyCost', costs)] as const;
  const [cost, premium, worstCase] = [pick('yearlyCost'), pick('netPremium'), pick('worstCase')];
  // The lowest premium may be that of a plan that does not cover the drugs, so it must not lead.
  const isPremiumRisky = cost[1] === undefined && premium[1] !== worstCase[1] && !costs.drugs.isEmpty;
  return isPremiumRisky ? [worstCase, premium] : [cost, premium, worstCase];
}

function pickByExpectedCost(offers: readonly Offer[], costs: HouseholdCosts): Winners {
  const cost = 'expectedYearlyCost';
  const cheapest = findFirst(offers, cost, cost, costs);
  if (cheapest === undefined) return [];
  const most = read(cost, cheapest, costs) + nearLowestCost;
  const near = offers.filter(
    (offer) => yearlyCost(netPremium(offer), 0, costs.months) <= most && read(cost, offer, costs) <= most,
  );
  const safest = findFirst(near, 'worstCase', cost, costs);
  const ofOthers = offers.filter(
    ({ plan }) =>
      !mayBeSameInsurer(plan, cheapest.plan) && !mayBeSameInsurer(plan, (safest ?? cheapest).plan),
  );
  return [
    ['worstCaseNearLowestCost', safest],
    [cost, cheapest],
    ['costOfAnotherInsurer', findFirst(ofOthers, cost, cost, costs)],
  ];
}
