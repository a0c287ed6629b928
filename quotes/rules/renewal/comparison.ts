/** How one plan compares with another for a household. The amounts are those of a quote's items, in dollars. */

import { fromCents } from '../../../src/plan/money.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { type Drugs, keepsDrugs } from '../drugs/changes.ts';
import { toWholeWorstCase } from '../drugs/notes.ts';
import { nearLowestCost } from '../expected/year-costs.ts';

export type Totals = Pick<
  QuoteItem,
  'netPremium' | 'months' | 'expectedYearlyCost' | 'badYearCost' | 'worstCase' | 'uncoveredCost'
> & { readonly drugs?: Drugs | undefined };

/** Whether a plan saves more than the estimate's error: in expected cost or, if either has none, in premiums. */
export function isCheaper(plan: Totals, held: Totals): boolean {
  const saving =
    plan.expectedYearlyCost === undefined || held.expectedYearlyCost === undefined
      ? (plan.months ?? 12) * (held.netPremium - plan.netPremium)
      : held.expectedYearlyCost - plan.expectedYearlyCost;
  return saving > fromCents(nearLowestCost);
}

/**
 * `drugs`: it may not cover a drug that the other plan covers. `risk`: it costs more in a bad year or at worst. `unknown`:
 * the totals cannot be compared.
 */
export type Drawback = 'drugs' | 'risk' | 'unknown';

/** Returns why a lower cost does not make `plan` the better one. */
export function findDrawback(plan: Totals, held: Totals): Drawback | undefined {
  if (!keepsDrugs(held.drugs ?? [], plan.drugs ?? [])) return 'drugs';
  const pairs = [
    [plan.badYearCost, held.badYearCost],
    [toWholeWorstCase(plan), toWholeWorstCase(held)],
  ];
  if (pairs.some(([own = 0, most = Infinity]) => own > most)) return 'risk';
  return pairs.some(([own, most]) => own === undefined && most !== undefined) ? 'unknown' : undefined;
}
