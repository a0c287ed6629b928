/** Whether an individual coverage HRA is affordable for an employee (26 CFR 1.36B-2(c)(5)). Amounts are in cents. */
import { findAffordableLimit } from '../subsidy/job-offer.ts';
import type { YearLaw } from '../subsidy/law.ts';
import { medicareAge } from '../subsidy/programs.ts';

export interface IchraOffer {
  /** The household's, for a year. */
  readonly income: number;
  /** The employer's, for a month. */
  readonly allowance: number;
  /** The full monthly premium of the lowest-cost silver plan on the exchange, for the employee alone, without tobacco. */
  readonly lowestSilver: number;
}

export function checkIchra(
  law: Pick<YearLaw, 'affordability'>,
  { income, allowance, lowestSilver }: IchraOffer,
) {
  const limit = findAffordableLimit(law, income);
  const employeeShare = Math.max(0, lowestSilver - allowance);
  return {
    employeeShare,
    limit,
    isAffordable: employeeShare <= limit,
    minimumAllowance: Math.max(0, lowestSilver - limit),
  };
}

/**
 * Whether an employee is old enough for Medicare on the first day of coverage, or will be within the plan year. The
 * ICHRA is offered to them on the same terms, so they are tested like everyone else.
 */
export function findMedicareStatus(age: number): 'eligible' | 'turning-65' | undefined {
  if (age >= medicareAge) return 'eligible';
  return age === medicareAge - 1 ? 'turning-65' : undefined;
}
