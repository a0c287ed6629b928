/**
 * What a household is expected to pay toward the benchmark plan (26 CFR 1.36B-3(g)), and the credit that pays the rest.
 * Amounts are in cents.
 *
 * The tax return rounds at every line of Form 8962. HealthCare.gov's advance credit rounds nothing on the way, and then goes
 * up to a whole dollar. That rule is not published: it is inferred from 29 recorded answers for single adults.
 */

import { toCents } from '../../../src/plan/money.ts';
import type { QuotePerson } from '../../../src/plan/types.ts';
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
  /** The people whom the request lists. */
  readonly people: readonly QuotePerson[];
  /** The current month's, if the request states it. */
  readonly monthlyIncome?: number | undefined;
}

/** Compares exactly: a dollar above a limit is above it, although `toPovertyPercent` drops the decimals. */
export function isAtMost({ income, povertyLine }: Means, percent: number | undefined): boolean {
  return percent !== undefined && income * 100 <= povertyLine * percent;
}

export const toPovertyPercent = ({ income, povertyLine }: Means): number =>
  Math.floor((income * 100) / povertyLine);

/** Returns the highest income that gets a credit; undefined in a year without a cap. */
export const findIncomeLimit = (law: YearLaw, { povertyLine }: Means): number | undefined =>
  law.hasIncomeCap ? 4 * povertyLine : undefined;

export interface Contribution {
  /** In basis points, and rounded. It is only shown. */
  readonly applicablePercentage: number;
  /** Both drop fractions of a cent, which cannot change a credit that is rounded up. */
  readonly yearly: number;
  readonly monthly: number;
}

export function findContribution(
  law: YearLaw,
  means: Means,
): Contribution | 'income-too-low' | 'income-too-high' {
  const { income, povertyLine } = means;
  const band = law.bands.findLast(({ from }) => from <= toPovertyPercent(means));
  if (income < povertyLine || band === undefined) return 'income-too-low';
  if (income > (findIncomeLimit(law, means) ?? Infinity)) return 'income-too-high';
  const { from, to, initial, final } = band;
  // The applicable percentage is `weighted / width`. Times the income, it is too large for a double.
  const width = (to - from) * povertyLine;
  const weighted = initial * width + (final - initial) * Math.min(100 * income - from * povertyLine, width);
  const yearly = Number((BigInt(income) * BigInt(weighted)) / BigInt(10_000 * width));
  return { applicablePercentage: Math.round(weighted / width), yearly, monthly: Math.floor(yearly / 12) };
}

/** Returns the monthly credit. */
export const findAdvanceCredit = (benchmark: number, { monthly }: Contribution): number =>
  100 * Math.ceil(Math.max(0, benchmark - monthly) / 100);
