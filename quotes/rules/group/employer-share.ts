/** The part of a family's premium that the employer pays. Amounts are in cents. */

import { takeShare, toCents } from '../../../src/plan/money.ts';
import type { GroupQuoteRequest } from '../../../src/plan/types.ts';

export type EmployerContribution = NonNullable<GroupQuoteRequest['contribution']>;

/**
 * The employee's part of a premium is that of employee-only coverage, and the rest is the dependents'. What is left of an
 * amount for one part does not go to the other.
 */
export function findEmployerShare(
  { employee, dependents }: EmployerContribution,
  familyPremium: number,
  employeeOnlyPremium: number,
): number {
  const own = Math.min(employeeOnlyPremium, familyPremium);
  return contribute(employee, own) + contribute(dependents, familyPremium - own);
}

function contribute({ percent = 0, amount }: EmployerContribution['employee'] = {}, premium: number): number {
  return amount === undefined ? takeShare(premium, percent / 100) : Math.min(toCents(amount), premium);
}
