/** What a household is expected to pay toward the benchmark plan: lines 4 to 8b of IRS Form 8962. Amounts are in cents. */

import { divideRounded, toCents } from '../money.ts';
import type { PovertyGuidelines, YearLaw } from './law.ts';

/** A household's yearly income and its poverty line. */
export interface Means {
  readonly income: number;
  readonly povertyLine: number;
}

/** @param size of the tax household, including people who do not enroll */
export function findPovertyLine(poverty: PovertyGuidelines, state: string, size: number): number {
  const { first, further } = poverty[state === 'AK' || state === 'HI' ? state : 'contiguous'];
  return toCents(first + further * (size - 1));
}

/** A tax household, and the law that applies to it. */
export interface Basis extends Means {
  readonly law: YearLaw;
  readonly state: string;
  readonly householdSize: number;
}

/** Compares exactly: a dollar above a limit is above it, although the percentage on the form drops its decimals. */
export function isAtMost({ income, povertyLine }: Means, percent: number | undefined): boolean {
  return percent !== undefined && income * 100 <= povertyLine * percent;
}

export const toPovertyPercent = ({ income, povertyLine }: Means): number =>
  Math.floor((income * 100) / povertyLine);

/** Returns the highest income that gets a credit; undefined in a year without a cap. */
export const findIncomeLimit = (law: YearLaw, { povertyLine }: Means): number | undefined =>
  law.hasIncomeCap ? 4 * povertyLine : undefined;

export interface Contribution {
  /** In basis points. */
  readonly applicablePercentage: number;
  readonly yearly: number;
  readonly monthly: number;
}

export function findContribution(
  law: YearLaw,
  means: Means,
): Contribution | 'income-too-low' | 'income-too-high' {
  const percent = toPovertyPercent(means);
  const band = law.bands.findLast(({ from }) => from <= percent);
  if (percent < 100 || band === undefined) return 'income-too-low';
  if (means.income > (findIncomeLimit(law, means) ?? Infinity)) return 'income-too-high';
  const { from, to, initial, final } = band;
  const applicablePercentage =
    initial + divideRounded((final - initial) * (Math.min(percent, to) - from), to - from);
  const yearlyDollars = divideRounded(means.income * applicablePercentage, 100 * 10_000);
  return {
    applicablePercentage,
    yearly: toCents(yearlyDollars),
    monthly: toCents(divideRounded(yearlyDollars, 12)),
  };
}
