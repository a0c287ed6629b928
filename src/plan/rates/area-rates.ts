/** The rates of one rating area, and how they compare with earlier ones. */

import { ageBands, listBandRates } from '../rating/premium.ts';
import type { Premium } from '../types.ts';

export type AreaRates = Pick<
  Premium,
  'prices' | 'tobaccoPrices' | 'familyPrices' | 'unknownAges' | 'unknownTobaccoAges'
>;

export const unknownLists = { prices: 'unknownAges', tobaccoPrices: 'unknownTobaccoAges' } as const;
export type AgeList = keyof typeof unknownLists;

/** Returns undefined if the rate is unknown, or the plan is not sold at this age. */
export function findRate(rates: AreaRates, age: number, list: AgeList = 'prices'): number | undefined {
  const rate = listBandRates(rates[list], rates[unknownLists[list]])[ageBands.indexOf(age)];
  return typeof rate === 'number' ? rate : undefined;
}

/** The rate that people type: that of one adult with family tiers, else at 21, or else at the youngest age. */
export const findBaseRate = (rates: AreaRates): number | undefined =>
  rates.familyPrices?.adult ?? findRate(rates, 21) ?? Object.values(rates.prices ?? {})[0];

/** Such as `−5%`; undefined unless all rates have changed by one percentage, apart from rounding. */
export function describeScaling(from: AreaRates, to: AreaRates): string | undefined {
  const list = (rates: AreaRates) =>
    [rates.prices, rates.tobaccoPrices, rates.familyPrices].flatMap((each) => Object.values(each ?? {}));
  const factor = (findBaseRate(to) ?? 0) / (findBaseRate(from) ?? 0);
  const [before, after] = [list(from), list(to)];
  const isScaled = after.every((rate, at) => Math.abs(rate - (before[at] ?? 0) * factor) < 0.05);
  if (!isScaled || before.length !== after.length || factor === 1) return undefined;
  const percent = Math.abs(factor - 1) * 100;
  return `${factor < 1 ? '−' : '+'}${Number(percent < 0.1 ? percent.toPrecision(1) : percent.toFixed(1))}%`;
}
