/** Whether people can enroll in an individual plan now, and until when. Employers can buy small-group plans all year. */

import type { Day } from '../../../../../insurance/rules/enrollment/days.ts';
import { findPeriod, type Period } from '../../../../../insurance/rules/enrollment/periods.ts';
import { isYearOver } from '../../../../../insurance/rules/quote/source.ts';

export { findShoppingYear } from '../../../../../insurance/rules/enrollment/days.ts';

export type Enrollment =
  | ({ readonly status: 'not-begun' } & Period)
  | ({
      readonly status: 'open';
      /** The next day that matters: the last for coverage from January 1, and after it the last of all. */
      readonly deadline: Day;
      /** Until the deadline. It is 0 on that day. */
      readonly daysLeft: number;
      /** For a plan that is chosen today; undefined if it is not known. */
      readonly coverageStart: Day | undefined;
    } & Period)
  // Enrolling takes a life event, but tribal members can enroll once a month (45 CFR 155.420(d)). Medicaid and CHIP
  // are open all year.
  | ({ readonly status: 'over' } & Period)
  | { readonly status: 'year-over' }
  // No date is certain. Only the exchange can say.
  | { readonly status: 'unknown' };

const dayMs = 86_400_000;

/** Deadlines end at midnight where the shopper is, so `now` counts by its local date. */
export function findEnrollment(state: string, planYear: number, now: Date): Enrollment {
  if (isYearOver(planYear, now)) return { status: 'year-over' };
  const period = findPeriod(state, planYear);
  if (period === undefined) return { status: 'unknown' };
  const today = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate());
  const countDaysTo = (day: Day) => (Date.parse(day) - today) / dayMs;
  const { firstDay, lastDay, lastDayForJanuary } = period;
  if (countDaysTo(firstDay) > 0) return { status: 'not-begun', ...period };
  if (countDaysTo(lastDay) < 0) return { status: 'over', ...period };
  const isInTime = lastDayForJanuary !== undefined && countDaysTo(lastDayForJanuary) >= 0;
  const deadline = isInTime ? lastDayForJanuary : lastDay;
  const coverageStart = lastDayForJanuary && `${planYear}-${isInTime ? '01' : '02'}-01`;
  return { status: 'open', ...period, deadline, daysLeft: countDaysTo(deadline), coverageStart };
}
