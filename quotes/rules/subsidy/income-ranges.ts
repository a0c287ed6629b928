/**
 * The ranges of income within which a household gets the same kinds of help. The limits are found by asking
 * `findAssistance`, so none of them is stated twice, and a new rule there shows up here. Incomes are in whole dollars.
 */

import type { Market } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import { type Assistance, findAssistance } from './assistance.ts';
import { findBenchmark } from './benchmark.ts';
import { findContribution } from './contribution.ts';
import type { Law } from './law.ts';

/** Returns what one household gets at a yearly income. */
export type Assess = (income: number) => Assistance;

export interface Bounds {
  readonly from: number;
  /** Undefined for the last range. */
  readonly to: number | undefined;
}

/** The most that a request can state. */
const maxIncome = 100_000_000;

/** A benchmark prices every silver plan, but depends only on who enrolls, so each is found once. */
export function toAssess(
  request: QuoteRequest,
  market: Market,
  place: Place,
  state: string,
  law: Law,
): Assess {
  const benchmarks = new Map<string, ReturnType<typeof findBenchmark>>();
  function findOnce(people: readonly QuotePerson[]) {
    const key = people.map((person) => request.people.indexOf(person)).join();
    const benchmark = benchmarks.get(key) ?? findBenchmark(market, place, people);
    benchmarks.set(key, benchmark);
    return benchmark;
  }
  return (income) => findAssistance({ ...request, income }, market, place, state, law, findOnce);
}

/** Is equal for two incomes that differ at most in the size of the credit. */
export const toHelpKey = ({ programs, silverVariant, withOffer, credit }: Assistance): string =>
  [
    ...programs,
    silverVariant,
    credit?.status,
    credit?.amount === 0,
    credit?.amount ? withOffer.length : 0,
  ].join();

/**
 * Bisection misses a range between two equal ones. Help only shrinks as income grows, except where the credit starts, so
 * with the side of that floor and of the limit, no key comes twice.
 */
function toSearchKey(assistance: Assistance): string {
  const basis = assistance.credit?.basis;
  const contribution = basis && findContribution(basis.law, basis);
  return `${toHelpKey(assistance)} ${assistance.withOffer.length} ${typeof contribution === 'string' ? contribution : ''}`;
}

/** Takes at most 27 assessments for each limit. The law, not the request, bounds the number of limits. */
export function listIncomeRanges(assess: Assess): Bounds[] {
  const starts = [0];
  function search(low: number, below: Assistance, high: number, above: Assistance): void {
    if (toSearchKey(below) === toSearchKey(above)) return;
    if (high - low === 1) {
      if (toHelpKey(below) !== toHelpKey(above)) starts.push(high);
      return;
    }
    const middle = Math.floor((low + high) / 2);
    const between = assess(middle);
    search(low, below, middle, between);
    search(middle, between, high, above);
  }
  search(0, assess(0), maxIncome, assess(maxIncome));
  return starts.map((from, at) => {
    const next = starts[at + 1];
    return { from, to: next === undefined ? undefined : next - 1 };
  });
}
