/** Whether a household can buy a plan, and at what premium. */
import type { Household } from '../../../src/plan/rating/household.ts';
import {
  appliesAt,
  coversAddress,
  isValidOn,
  monthlyPremium,
  type NoPremium,
  type Place,
} from '../../../src/plan/rating/premium.ts';
import type { PlanCard, RateCard } from '../../../src/plan/rating/rate-card.ts';

export const catastrophicAgeLimit = 30;

/** @param hasExemption a hardship or affordability exemption, which opens catastrophic plans to all ages (45 CFR 156.155) */
export function isOfferedTo(
  plan: PlanCard,
  household: Household,
  { day }: Place,
  hasExemption = false,
): boolean {
  if (day !== undefined && !isValidOn(plan, day)) return false;
  if (plan.offeredTo === (household.hasOnlyChildren ? 'adults' : 'children')) return false;
  return plan.kind.metal !== 'catastrophic' || hasExemption || household.oldestAge < catastrophicAgeLimit;
}

/** Like `monthlyPremium`, but `not-sold` is only about ages: the place and the day have reasons of their own. */
export function priceCard(
  { rates }: RateCard,
  place: Place,
  household: Household,
): number | NoPremium | 'needs-zip-code' | 'sold-elsewhere' {
  const premium = monthlyPremium(rates, place, household);
  if (premium !== 'not-sold' || rates.some((each) => appliesAt(each, place))) return premium;
  if (rates.some((each) => coversAddress(each, place))) return 'unknown-rate';
  return place.zipCode === undefined ? 'needs-zip-code' : 'sold-elsewhere';
}
