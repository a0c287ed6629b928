/**
 * The benchmark premium: that of the second-lowest-cost silver plan (26 CFR 1.36B-3(f)), in cents. Leaving a plan out
 * would give a wrong credit, so whatever is unknown about a plan that could matter gives no benchmark at all.
 */

import { countsTowardBenchmark } from '../../../src/plan/kind.ts';
import { takeShare } from '../../../src/plan/money.ts';
import { type Household, type Person, toTobaccoFreeHousehold } from '../../../src/plan/rating/household.ts';
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import { type Place, priceHousehold, variesWithin } from '../../../src/plan/rating/premium.ts';
import { byPlanId, type PlanCard, type RateCard } from '../../../src/plan/rating/rate-card.ts';
import { findLowest } from '../find-lowest.ts';
import { isOfferedTo, priceCard } from '../rating/eligibility.ts';
import { pediatricAgeLimit } from './programs.ts';

export interface Benchmark {
  readonly premium: number;
  readonly plan: PlanCard;
  /** The part of `premium` that was added because the plan lacks children's dental care. */
  readonly childDental: number;
  readonly planCount: number;
  readonly issuerCount: number;
}

export interface NoBenchmark {
  readonly reason:
    | 'undeclared-market'
    | 'missing-plan'
    | 'no-silver-plan'
    | 'no-dental-plan'
    | 'needs-zip-code'
    | 'unknown-rate'
    | 'unknown-ehb-share'
    | 'unknown-child-dental';
  /** The plan that is the cause. */
  readonly objectId?: string;
}

export const isInBenchmark = (
  { kind, objectId }: PlanCard,
  { declared }: Pick<Market, 'declared'>,
): boolean => countsTowardBenchmark(kind) && declared?.objectIds.has(objectId) === true;

/** Sorted, so that a server and a folder name the same plan if several leave the benchmark unknown. */
const listDeclaredCards = oncePerMarket(({ cards, declared }) => {
  const all = cards.filter(({ plan }) => isInBenchmark(plan, { declared })).sort(byPlanId);
  return {
    silver: all.filter(({ plan }) => !plan.kind.isDental),
    dental: all.filter(({ plan }) => plan.kind.isDental && plan.ehbShare !== 0),
  };
});

export function findBenchmark(
  market: Market,
  place: Place,
  people: readonly Person[],
): Benchmark | NoBenchmark {
  const { declared } = market;
  if (declared === undefined) return { reason: 'undeclared-market' };
  const cards = listDeclaredCards(market);
  const silver = priceAll(cards.silver, declared.missing.silver, place, people);
  if ('reason' in silver) return silver;

  const children = people.filter(({ age }) => age < pediatricAgeLimit);
  const lacking = children.length === 0 ? [] : silver.filter(({ plan }) => plan.hasChildDental !== true);
  const unknown = lacking.find(({ plan }) => plan.hasChildDental === undefined);
  if (unknown !== undefined) return { reason: 'unknown-child-dental', objectId: unknown.plan.objectId };
  const dental =
    lacking.length === 0 ? 0 : findChildDental(cards.dental, declared.missing.dental, place, children);
  if (typeof dental !== 'number') return dental;

  const addedTo = (plan: PlanCard) => (plan.hasChildDental ? 0 : dental);
  const candidates = silver.map(({ plan, premium, dependsOnZipCode }) => ({
    plan,
    premium: premium + addedTo(plan),
    dependsOnZipCode,
  }));
  const chosen = findByRank(candidates, 2) ?? { reason: 'no-silver-plan' };
  if ('reason' in chosen) return chosen;
  return {
    premium: chosen.premium,
    plan: chosen.plan,
    childDental: addedTo(chosen.plan),
    planCount: silver.length,
    issuerCount: new Set(silver.map(({ plan }) => plan.issuer)).size,
  };
}

/** The full premium of the lowest-cost silver plan for one person, which decides whether an ICHRA is affordable. */
export function findLowestSilver(market: Market, place: Place, person: Person): Candidate | NoBenchmark {
  const { declared } = market;
  if (declared === undefined) return { reason: 'undeclared-market' };
  const cards = listDeclaredCards(market).silver;
  const silver = priceAll(cards, declared.missing.silver, place, [person], () => 1);
  return 'reason' in silver ? silver : (findByRank(silver, 1) ?? { reason: 'no-silver-plan' });
}

/** The pediatric share of the second-lowest-cost dental plan (26 CFR 1.36B-3(f)(3)). */
function findChildDental(
  cards: readonly RateCard[],
  missing: readonly string[],
  place: Place,
  children: readonly Person[],
): number | NoBenchmark {
  const candidates = priceAll(cards, missing, place, children);
  if ('reason' in candidates) return candidates;
  const chosen = findByRank(candidates, 2) ?? { reason: 'no-dental-plan' };
  return 'reason' in chosen ? chosen : chosen.premium;
}

interface Candidate {
  readonly plan: PlanCard;
  /** The share of the premium that counts. */
  readonly premium: number;
  /** If so, `premium` is the lowest that the plan has anywhere in the county. */
  readonly dependsOnZipCode: boolean;
}

function priceAll(
  cards: readonly RateCard[],
  [missing]: readonly string[],
  place: Place,
  people: readonly Person[],
  toShare = (plan: PlanCard) => plan.ehbShare,
): Candidate[] | NoBenchmark {
  if (missing !== undefined) return { reason: 'missing-plan', objectId: missing };
  const household = toTobaccoFreeHousehold(people);
  const candidates: Candidate[] = [];
  for (const card of cards) {
    const { plan } = card;
    if (!isOfferedTo(plan, household, place)) continue;
    const dependsOnZipCode = place.zipCode === undefined && variesWithin(card.rates, place.county);
    const premium = dependsOnZipCode ? findLowerBound(card, household) : priceCard(card, place, household);
    // Dental plans may be for adults only. Silver plans are sold at every age, so a missing age is a missing rate.
    if (premium === 'sold-elsewhere' || (premium === 'not-sold' && plan.kind.isDental)) continue;
    if (typeof premium !== 'number') return { reason: 'unknown-rate', objectId: plan.objectId };
    const share = toShare(plan);
    if (share === undefined) return { reason: 'unknown-ehb-share', objectId: plan.objectId };
    candidates.push({ plan, premium: takeShare(premium, share), dependsOnZipCode });
  }
  return candidates;
}

/** A rate that is not known could be the lowest of all. */
function findLowerBound({ rates }: RateCard, household: Household): number {
  const premiums = rates.map((each) => priceHousehold(each, household));
  return Math.min(...premiums.map((premium) => (typeof premium === 'number' ? premium : 0)));
}

/**
 * Two plans at one price are two plans, and a single plan is its own benchmark. Without a ZIP code, the result holds for
 * the whole county only if the plans up to that rank do.
 */
function findByRank(candidates: readonly Candidate[], rank: 1 | 2): Candidate | NoBenchmark | undefined {
  const lowest = findLowest(candidates, rank, ({ premium }) => premium, byPlanId);
  return lowest.some(({ dependsOnZipCode }) => dependsOnZipCode)
    ? { reason: 'needs-zip-code' }
    : lowest.at(-1);
}
