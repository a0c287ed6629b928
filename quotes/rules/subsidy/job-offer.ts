/**
 * Whether a job's offer of coverage is affordable, which rules out the tax credit (26 CFR 1.36B-2(c)(3)(v)). The job's
 * plan is assumed to have minimum value. Amounts are in cents.
 */

import { toCents } from '../../../src/plan/money.ts';
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import type { YearLaw } from './law.ts';
import { isHead } from './programs.ts';

export type Affordability = 'affordable' | 'unaffordable' | 'unknown';

/** Returns the highest monthly price that is affordable. It is rounded down: a cent more would exceed the exact limit. */
export const findAffordableLimit = (
  { affordability }: Pick<YearLaw, 'affordability'>,
  income: number,
): number => Math.floor((income * affordability) / (12 * 10_000));

/**
 * The employee is judged by the price for one, and everyone else by the family's. That is never the lower of the two, so
 * one price can settle a case whose own price is unknown.
 */
export function judgeOffer(
  { employee, employeePremium, familyPremium }: NonNullable<QuoteRequest['jobOffer']>,
  position: number,
  limit: number,
): Affordability {
  const own = position === employee ? employeePremium : familyPremium;
  if (toCents(own ?? familyPremium ?? Infinity) <= limit) return 'affordable';
  return toCents(own ?? employeePremium ?? 0) > limit ? 'unaffordable' : 'unknown';
}

/** Where no relationship is stated, an older third adult may be a spouse in a household with a grandparent. */
const childAgeLimit = 26;

/** A job's plan takes a spouse and children, so that of a dependent is open to neither parents nor siblings. */
export function isOfferedTo(
  person: QuotePerson,
  employee: QuotePerson | undefined,
  people: readonly QuotePerson[],
): boolean {
  if (employee === undefined || person === employee || isHead(employee, people)) return true;
  return employee.relationship === undefined && employee.age >= childAgeLimit;
}
