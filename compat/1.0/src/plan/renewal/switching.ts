import type { Day } from '../../../../../insurance/rules/enrollment/days.ts';
import { losesPlan } from '../../../../../insurance/rules/renewal/switching.ts';
import { isSubsidized } from '../../../../../insurance/rules/subsidy/applicants.ts';
import type { Quote, QuoteRequest } from '../../../../../src/plan/types.ts';
import { findCoverageStart } from '../enrollment/coverage-start.ts';
import { findEnrollment } from '../enrollment/enrollment.ts';

export * from '../../../../../insurance/rules/renewal/switching.ts';

export type Switching =
  /**
   * `in-time`: open enrollment, for coverage from January 1 as far as is known. `late`: for coverage that starts later.
   * `before-loss` and `after-loss`: the special enrollment period of a household whose plan ends on December 31.
   */
  | { readonly status: 'in-time' | 'late' | 'before-loss' | 'after-loss'; readonly deadline: Day }
  | { readonly status: 'over' | 'unknown'; readonly deadline?: undefined };

/** Dental and small-group plans have other deadlines, or none. */
export const findQuoteSwitching = (
  request: QuoteRequest,
  { state, planYear, renewal }: Quote,
  now: Date,
): Switching =>
  isSubsidized(request) ? findSwitching(state, planYear, now, losesPlan(renewal)) : { status: 'unknown' };

const daysAfterLoss = 60;

/** Losing a plan allows enrolling for 60 days after, and without a gap until its last day (45 CFR 155.420). */
export function findSwitching(state: string, planYear: number, now: Date, isPlanLost: boolean): Switching {
  const enrollment = findEnrollment(state, planYear, now);
  if (enrollment.status === 'not-begun')
    return { status: 'in-time', deadline: enrollment.lastDayForJanuary ?? enrollment.lastDay };
  const isEarly = now.getFullYear() < planYear;
  if (enrollment.status === 'open' && isEarly && enrollment.coverageStart !== `${planYear}-02-01`) {
    if (!isPlanLost || enrollment.deadline < `${planYear}`)
      return { status: 'in-time', deadline: enrollment.deadline };
  }
  if (isPlanLost && isEarly) return { status: 'before-loss', deadline: `${planYear - 1}-12-31` };
  if (isPlanLost && now < new Date(planYear, 0, daysAfterLoss + 1))
    return {
      status: 'after-loss',
      deadline: new Date(Date.UTC(planYear, 0, daysAfterLoss)).toISOString().slice(0, 10),
    };
  if (enrollment.status === 'open') return { status: 'late', deadline: enrollment.deadline };
  return { status: enrollment.status === 'unknown' ? 'unknown' : 'over' };
}

/** Returns the first day of `planYear` that a switch can still change: a renewal's `effectiveDate`. Other years count whole. */
export function findSwitchStart(state: string, planYear: number, now: Date, isPlanLost: boolean): Day {
  const { earliest } = findCoverageStart(state, now, isPlanLost ? `${planYear - 1}-12-31` : undefined);
  return earliest.startsWith(`${planYear}-`) ? earliest : `${planYear}-01-01`;
}
