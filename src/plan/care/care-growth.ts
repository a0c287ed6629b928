/** How a plan's yearly cost grows with one person's care. The care is the same for every plan. Amounts are in cents. */

import type { PlanCard } from '../rating/rate-card.ts';
import { priceCare, sumCareCost, type Use } from './care-cost.ts';
import { listUses } from './care-years.ts';
import { yearlyCost } from './yearly-cost.ts';

/** The full prices of care for which the cost is calculated: $0 to $30,000. */
export const careAmounts = Array.from({ length: 61 }, (_, step) => step * 50_000);

/** Routine care comes first, then frequent care. The last entry of `high` is a hospital stay. */
const growingCare = (['medium', 'high'] as const).flatMap((careYear) => listUses({ age: 0, careYear }));

/** Returns the beginning of that care, for this full price. The hospital stay takes whatever is left. */
function takeCare(amount: number): Use[] {
  const taken: Use[] = [];
  let left = amount;
  for (const use of growingCare) {
    const count = use === growingCare.at(-1) ? 0 : Math.min(use.count, Math.floor(left / use.price));
    taken.push({ ...use, count });
    left -= count * use.price;
    if (count < use.count) return [...taken, { ...use, count: 1, price: left }];
  }
  return taken;
}

/** Returns the yearly cost for each of `careAmounts`; undefined if the plan lacks a price for some of the care. */
export function listYearlyCosts(
  plan: Pick<PlanCard, 'limits' | 'benefits'>,
  monthlyPremium: number,
  householdSize: number,
): number[] | undefined {
  const others = Array.from({ length: householdSize - 1 }, () => []);
  const costs: number[] = [];
  for (const amount of careAmounts) {
    const cost = priceCare(plan, [takeCare(amount), ...others]);
    if ('unknownService' in cost) return undefined;
    costs.push(yearlyCost(monthlyPremium, sumCareCost(cost)));
  }
  return costs;
}
