import { toCents } from '../../../src/plan/money.ts';
import type { QuotePerson } from '../../../src/plan/types.ts';
import type { Basis } from './contribution.ts';
import { isHead, medicareAge } from './programs.ts';

/** Each spouse of this age may add this many dollars, to an account of their own (26 USC 223(b)(3)). */
const catchUp = { age: 55, amount: 1000 };

/**
 * Returns the most that a household on a bronze plan can put into health savings accounts and deduct, in cents
 * (26 USC 223(b)). Dependents and people on Medicare deduct nothing. The last-month rule would allow a whole year's amount
 * for fewer months, but only to someone who stays eligible all of the next year, so it is left out.
 */
export function findMaxHsaDeposit(
  { law, people }: Basis,
  enrollees: readonly QuotePerson[],
  months: number,
): number {
  const owners = enrollees.filter((each) => each.age < medicareAge && isHead(each, people)).slice(0, 2);
  if (law.hsaDeposit === undefined || owners.length === 0) return 0;
  const base = enrollees.length > 1 ? law.hsaDeposit.family : law.hsaDeposit.selfOnly;
  const extra = catchUp.amount * owners.filter(({ age }) => age >= catchUp.age).length;
  return Math.floor((toCents(base + extra) * months) / 12);
}
