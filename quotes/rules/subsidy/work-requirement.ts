/** Medicaid's work requirement for adults who qualify by their income alone (Pub. L. 119-21, section 71119). */

import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import type { Day } from '../enrollment/days.ts';
import { law } from './law.ts';
import { coversAdults, isHead } from './programs.ts';

/** Dollars a month that meet it: 80 hours at the federal minimum wage. */
export const workIncome = 580;

const federalStart = '2027-01-01';
/** From public reports of 2026. A state may also be granted a delay, at most until the end of 2028. */
const stateStarts: Readonly<Record<string, Day>> = { NE: '2026-05-01', MT: '2026-07-01', IA: '2026-12-01' };

/** Caring for a younger child is an exemption. */
const childAgeLimit = 14;

/** Whether it applies to someone who neither meets it by income nor has an exemption that the request shows. */
export function facesWorkRequirement(
  { people, income, monthlyIncome }: QuoteRequest,
  { state, planYear, people: results }: Quote,
  today: Day,
): boolean {
  const yearLaw = law[planYear];
  if (yearLaw === undefined || !coversAdults({ law: yearLaw, state })) return false;
  if (today < (stateStarts[state] ?? federalStart)) return false;
  if (income === undefined || (monthlyIncome ?? income / 12) >= workIncome) return false;
  const hasYoungChild = people.some(({ age }) => age < childAgeLimit);
  return people.some((person, at) => {
    const isExempt = person.isPregnant || person.isTribalMember || (hasYoungChild && isHead(person, people));
    return results[at]?.program === 'medicaid' && !isExempt;
  });
}
