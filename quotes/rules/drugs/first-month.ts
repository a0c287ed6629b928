/** A deductible can make a drug's first month cost far more than its average, which a yearly amount hides. */

import { fromCents } from '../../../src/plan/money.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Use } from '../care/care-cost.ts';
import { shareCosts } from '../expected/price-kinds.ts';

/** In dollars. A first month that exceeds the average by less is no surprise. */
const minExtra = 50;

const countFirstFills = ({ count }: Use, months: number): number =>
  Math.min(count, Math.max(1, count / months));

/**
 * Returns whole dollars, if the first month costs at least twice what as many fills cost on average.
 *
 * @param paid the person's drugs that the plan pays a part of
 * @param total what `use` costs in all months, in dollars
 */
export function findFirstMonthCost(
  plan: PlanCard,
  use: Use,
  paid: readonly Use[],
  total: number,
  householdSize: number,
  months: number,
): number | undefined {
  if (total === 0 || plan.benefits[use.service]?.deductibleApplies === 'no') return undefined;
  const fills = countFirstFills(use, months);
  const average = (total * fills) / use.count;
  const least = Math.max(2 * average, average + minExtra);
  if (fromCents(fills * use.price) < least) return undefined;
  const first = paid.map((each) => ({ ...each, count: countFirstFills(each, months) }));
  const cost = Math.round(fromCents(shareCosts(plan, first, householdSize)[paid.indexOf(use)] ?? 0));
  return cost >= least ? cost : undefined;
}
