/** The four amounts of a year, as people see them: in whole dollars, with the estimates rounded. */

import type { QuoteItem } from '../../../src/plan/types.ts';
import { lacksSpecialtyDrug, toWholeWorstCase } from '../drugs/notes.ts';
import { roundEstimate } from './notes.ts';

/** About the error of the model: it cannot tell plans apart whose expected costs are closer. In cents. */
export const nearLowestCost = 250_00;

export interface YearCosts {
  readonly premiums: number;
  readonly expected: number;
  readonly badYear: number;
  readonly worstCase: number;
  /** Only in a short year. */
  readonly months?: number;
}

/** Returns the cost of a year with only the listed care and drugs; undefined if it is unknown, or too rough to name. */
export function toListedCost(
  item: QuoteItem,
): { readonly amount: number; readonly isExact: boolean } | undefined {
  if (item.yearlyCost !== undefined) return { amount: item.yearlyCost, isExact: true };
  const amount = lacksSpecialtyDrug(item) ? undefined : roundEstimate(item.estimatedYearlyCost, item);
  return amount === undefined ? undefined : { amount, isExact: false };
}

/** Returns undefined if the plan has no estimate, or one that rests on the unknown price of a specialty drug. */
export function toYearCosts(item: QuoteItem): YearCosts | undefined {
  const expected = roundEstimate(item.expectedYearlyCost, item);
  const badYear = roundEstimate(item.badYearCost, item);
  const worstCase = toWholeWorstCase(item);
  if (expected === undefined || badYear === undefined || worstCase === undefined) return undefined;
  if (lacksSpecialtyDrug(item)) return undefined;
  const most = Math.round(worstCase);
  return {
    premiums: Math.round((item.months ?? 12) * item.netPremium),
    expected,
    // A bad year that reaches the maximum is no estimate.
    badYear: item.badYearCost === most ? most : badYear,
    worstCase: most,
    ...(item.months !== undefined && { months: item.months }),
  };
}
