/** What a year in a plan costs, premiums included. Premiums and results are in cents. */

import { toCents } from '../../../src/plan/money.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { findHouseholdLimit } from './care-cost.ts';

/** The yearly cost is a premium for each month of coverage, plus the cost of care. */
export const yearlyCost = (premium: number, careCost: number, months = 12): number =>
  months * premium + careCost;

/** Stored amounts have no upper limit. One that is too large to count in cents is as good as unknown. */
function addStoredAmount(premium: number, dollars: number | undefined, months = 12): number | undefined {
  const cost = dollars === undefined ? undefined : yearlyCost(premium, toCents(dollars), months);
  return Number.isSafeInteger(cost) ? cost : undefined;
}

/** The cost of a year in which the household reaches its out-of-pocket maximum; undefined if the plan states none. */
export const findWorstCase = (
  plan: PlanCard,
  premium: number,
  householdSize: number,
  months = 12,
): number | undefined =>
  addStoredAmount(premium, findHouseholdLimit(plan, householdSize, 'outOfPocketLimit'), months);

/** The costs that lists show. Undefined where the plan lacks the amount. */
export function toListedCosts(plan: PlanCard, premium: number, householdSize: number) {
  return {
    premium,
    yearWithoutCare: yearlyCost(premium, 0),
    yearWithDiabetes: addStoredAmount(premium, plan.diabetesCost),
    yearAtMost: findWorstCase(plan, premium, householdSize),
  };
}
