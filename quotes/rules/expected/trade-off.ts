/** What a comparison of a few plans comes down to. Amounts are in dollars, as people see them. */

import { toCents } from '../../../src/plan/money.ts';
import type { YearCosts } from './year-costs.ts';
import { nearLowestCost } from './year-costs.ts';

export interface TradeOff<Choice> {
  /** The lowest expected cost. */
  readonly cheapest: Choice;
  /** The lowest worst case. It is `cheapest` if that has both. */
  readonly safest: Choice;
  /** How much more `safest` is expected to cost, and how much less in the worst case. */
  readonly extra: number;
  readonly saved: number;
  /** Whether `extra` is within the error of the estimates. */
  readonly isClose: boolean;
  /** Whether all choices have the same expected cost and worst case. */
  readonly isTie: boolean;
}

/** Returns undefined for fewer than two choices. */
export function findTradeOff<Choice extends { readonly costs: YearCosts }>(
  choices: readonly Choice[],
): TradeOff<Choice> | undefined {
  const sort = (first: 'expected' | 'worstCase', then: 'expected' | 'worstCase') =>
    choices.toSorted(({ costs: a }, { costs: b }) => a[first] - b[first] || a[then] - b[then]);
  const [cheapest, second] = sort('expected', 'worstCase');
  const [safest] = sort('worstCase', 'expected');
  if (cheapest === undefined || second === undefined || safest === undefined) return undefined;
  const { expected, worstCase } = cheapest.costs;
  const extra = safest.costs.expected - expected;
  return {
    cheapest,
    safest,
    extra,
    saved: worstCase - safest.costs.worstCase,
    isClose: toCents(extra) <= nearLowestCost,
    isTie: choices.every(({ costs }) => costs.expected === expected && costs.worstCase === worstCase),
  };
}
