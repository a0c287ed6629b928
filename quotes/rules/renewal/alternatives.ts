/** Which plans a renewing household could switch to, which of them is best, and what each would save. Amounts are in cents. */

import { fromCents } from '../../../src/plan/money.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Alternative } from '../../../src/plan/types.ts';
import { findWorstCase, yearlyCost } from '../care/yearly-cost.ts';
import { type Drugs, keepsDrugs } from '../drugs/changes.ts';
import { nearLowestCost } from '../expected/year-costs.ts';
import type { HouseholdCosts } from '../quote/household-costs.ts';
import type { Offer } from '../quote/offers.ts';
import { describeExpectedCost, findExpectedCost, netPremium } from '../quote/quote-item.ts';
import { pickOffers, sortOffers } from '../quote/ranking.ts';
import { findDrawback, isCheaper, type Totals } from './comparison.ts';
import { mayBeSameInsurer } from './insurer.ts';

type Rule = Alternative['rules'][number];

/** What the household has: the successor, or else the current plan. */
export interface Held {
  readonly plan: PlanCard;
  /** Undefined without a successor whose premium after the credit is known. */
  readonly offer: Offer | undefined;
  readonly drugs: Drugs;
}

/** Care may cost this much more in a similar plan, on average and at most. Beyond it, a lower premium is the price of less coverage. */
const maxCareRatio = 1.25;

function isSimilar(offer: Offer, held: Held, costs: HouseholdCosts): boolean {
  const { plan, missingVariant } = offer;
  if (plan.kind.metal !== held.plan.kind.metal) return false;
  if (missingVariant !== undefined && held.offer?.missingVariant === undefined) return false;
  if (!keepsDrugs(held.drugs, costs.drugs.findIn(plan))) return false;
  if (held.offer === undefined) return true;
  const [care, heldCare] = [plan, held.plan].map((each) => costs.estimate(each)?.average);
  const [most, heldMost] = [plan, held.plan].map((each) => findWorstCase(each, 0, costs.size));
  // A higher out-of-pocket maximum is no loss if the premiums saved make up for it.
  const saved = yearlyCost(netPremium(held.offer) - netPremium(offer), 0, costs.months);
  return isNear(care, heldCare, nearLowestCost) && isNear(most, heldMost, saved);
}

const isNear = (amount: number | undefined, held: number | undefined, allowance: number): boolean =>
  held === undefined || (amount !== undefined && amount <= Math.max(maxCareRatio * held, held + allowance));

export function findSavings(from: Offer, to: Offer, costs: HouseholdCosts) {
  const [before, after] = [findExpectedCost(from, costs), findExpectedCost(to, costs)];
  return {
    monthlySaving: fromCents(netPremium(from) - netPremium(to)),
    yearlySaving:
      before === undefined || after === undefined
        ? undefined
        : Math.round(fromCents(before)) - Math.round(fromCents(after)),
  };
}

function toTotals(offer: Offer, costs: HouseholdCosts): Totals {
  const { plan } = offer;
  const worstCase = findWorstCase(plan, netPremium(offer), costs.size, costs.months);
  const { expectedYearlyCost, badYearCost } = describeExpectedCost(offer, costs) ?? {};
  return {
    expectedYearlyCost,
    badYearCost,
    netPremium: fromCents(netPremium(offer)),
    months: costs.months,
    worstCase: worstCase && fromCents(worstCase),
    uncoveredCost: fromCents(costs.findUncovered(plan)),
    drugs: costs.drugs.findIn(plan),
  };
}

/** Where no plan has an expected cost, the premium decides. */
const sortByCost = (offers: readonly Offer[], costs: HouseholdCosts, count: number): Offer[] =>
  sortOffers(offers, 'expectedYearlyCost', costs, count, ['netPremium']);

/**
 * Returns the plans that beat `rival` and cost about the same as the cheapest that does, the cheapest first. Nothing beats
 * any of them: a plan that did would beat `rival`, too, and be cheaper than the cheapest.
 */
function listWinners(offers: readonly Offer[], rival: Offer, held: Held, costs: HouseholdCosts): Offer[] {
  const totals = { ...toTotals(rival, costs), drugs: held.drugs };
  const cost = findExpectedCost(rival, costs);
  const beats = (offer: Offer) => {
    // Most plans fail this, which is far cheaper to find out than their bad year.
    if ((findExpectedCost(offer, costs) ?? 0) >= (cost ?? Infinity)) return false;
    const own = toTotals(offer, costs);
    return isCheaper(own, totals) && findDrawback(own, totals) === undefined;
  };
  const better = offers
    // Without an estimate, a lower premium says nothing about a plan that covers less.
    .filter((offer) =>
      cost === undefined
        ? isSimilar(offer, held, costs)
        : yearlyCost(netPremium(offer), 0, costs.months) < cost,
    )
    // Care in a plan that lacks the household's variant costs less than shown, so it is only compared with others that do.
    .filter(({ missingVariant }) => rival.missingVariant === undefined || missingVariant !== undefined)
    .filter(beats);
  const sorted = sortByCost(better, costs, better.length);
  const lowest = sorted[0] && toTotals(sorted[0], costs);
  return sorted.filter((offer) => lowest && !isCheaper(lowest, toTotals(offer, costs)));
}

interface Alternatives {
  /** Up to three offers, each with the rules that it wins. They are of two insurers, if the county has two. */
  readonly rulesByOffer: ReadonlyMap<Offer, readonly Rule[]>;
  /** One of them. Undefined if none beats the successor. */
  readonly best: Offer | undefined;
}

const maxAlternatives = 3;

export function findAlternatives(offers: readonly Offer[], held: Held, costs: HouseholdCosts): Alternatives {
  const others = offers.filter(({ plan }) => plan.objectId !== held.plan.objectId);
  const findCheapest = (among: readonly Offer[]) => sortByCost(among, costs, 1)[0];
  const isOwn = ({ plan }: Offer) => mayBeSameInsurer(plan, held.plan);
  const saves = (offer: Offer) =>
    held.offer === undefined || isCheaper(toTotals(offer, costs), toTotals(held.offer, costs));

  const similar = others.filter((offer) => isSimilar(offer, held, costs));
  const closest = findCheapest(similar);
  const own = findCheapest(similar.filter(isOwn));
  const picks = [...((costs.expected && pickOffers(offers, costs)) ?? [])].filter(
    ([, rules]) => !rules.includes('costOfAnotherInsurer'),
  );
  const [pick, wins = []] = picks.find(([offer]) => saves(offer)) ?? picks[0] ?? [];

  const keeping = others.filter(({ plan }) => keepsDrugs(held.drugs, costs.drugs.findIn(plan)));
  const rival = held.offer ?? closest ?? findCheapest(keeping) ?? findCheapest(others);
  const winners = rival ? listWinners(others, rival, held, costs) : [];
  // The estimate cannot tell the winners apart, so the one that changes the least is best.
  const best =
    [...[own, ...winners].filter((offer) => offer && isOwn(offer)), closest, pick, ...winners].find(
      (offer) => offer && winners.includes(offer),
    ) ?? (rival === held.offer ? undefined : rival);

  const found = new Map<Offer, Rule[]>();
  const add = (offer: Offer | undefined, ...rules: Rule[]) => {
    if (offer !== undefined && others.includes(offer))
      found.set(offer, [...(found.get(offer) ?? []), ...rules]);
  };
  add(closest, 'similar');
  add(best);
  add(pick, ...wins.filter((rule) => rule === 'worstCaseNearLowestCost' || rule === 'expectedYearlyCost'));
  if (own && saves(own)) add(own, 'similarOfSameInsurer');

  const [{ plan: first } = held, ...rest] = found.keys();
  const isOfAnother = ({ plan }: Offer) => !mayBeSameInsurer(plan, first);
  if (!rest.some(isOfAnother)) {
    const alike = findCheapest(similar.filter(isOfAnother));
    if (alike === undefined) add(findCheapest(others.filter(isOfAnother)), 'costOfAnotherInsurer');
    else add(alike, 'similarOfAnotherInsurer');
  }
  // The quote's picks have that plan, too.
  if (pick !== undefined && found.size > maxAlternatives) found.delete(pick);
  return { rulesByOffer: new Map([...found].slice(0, maxAlternatives)), best };
}
