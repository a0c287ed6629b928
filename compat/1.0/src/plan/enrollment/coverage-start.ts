/** When an individual plan that is chosen now can start, and which deadline matters for that. */

import { addDays, type Day, toNextMonth } from '../../../../../insurance/rules/enrollment/days.ts';
import { findToday } from '../../../../../src/lib/days.ts';
import { findEnrollment, findShoppingYear } from './enrollment.ts';

export { addDays };

export interface CoverageStart {
  /** What gives the right to enroll. `unknown`: it may be open enrollment, but only the exchange knows its dates. */
  readonly reason: 'losing-coverage' | 'open-enrollment' | 'life-event' | 'unknown';
  readonly earliest: Day;
  /** The first days of this month and later ones. One before `earliest` takes an earlier enrollment or a life event. */
  readonly choices: readonly Day[];
  /** The last day to enroll for `earliest`; undefined if it is not known. */
  readonly deadline: Day | undefined;
  readonly loss: Loss | undefined;
}

/** The special enrollment period around a loss of other coverage (45 CFR 155.420(c) and (d)(1)). */
export interface Loss {
  readonly lastCoveredDay: Day;
  readonly firstDayToEnroll: Day;
  readonly lastDayToEnroll: Day;
  readonly isOver: boolean;
}

const specialEnrollmentDays = 60;

/** @param lastCoveredDay of other coverage that the household loses or has lost */
export function findCoverageStart(state: string, now: Date, lastCoveredDay?: Day): CoverageStart {
  const today = findToday(now);
  const loss = lastCoveredDay === undefined ? undefined : toLoss(lastCoveredDay, today);
  const start = loss === undefined || loss.isOver ? findUsualStart(state, now) : findStartAfter(loss, today);
  const lastYear = Number(start.earliest.slice(0, 4));
  const last = findShoppingYear(now) > lastYear ? `${lastYear + 1}-01-01` : `${lastYear}-12-01`;
  const choices: Day[] = [];
  for (let day = `${today.slice(0, 7)}-01`; day <= last; day = toNextMonth(day)) choices.push(day);
  return { ...start, choices, loss: loss && withOpenEnrollment(loss, state, now) };
}

/** Open enrollment that has begun may outlast the 60 days. */
function withOpenEnrollment(loss: Loss, state: string, now: Date): Loss {
  const enrollment = findEnrollment(state, findShoppingYear(now), now);
  const isLonger = !loss.isOver && enrollment.status === 'open' && enrollment.lastDay > loss.lastDayToEnroll;
  return isLonger ? { ...loss, lastDayToEnroll: enrollment.lastDay } : loss;
}

/** Whether coverage that has not ended yet will end before a month does, so that even the earliest plan leaves a gap. */
export const hasGapAhead = ({ earliest, loss }: CoverageStart, today: Day): boolean =>
  loss !== undefined && today <= loss.lastCoveredDay && addDays(loss.lastCoveredDay, 1) < earliest;

function toLoss(lastCoveredDay: Day, today: Day): Loss {
  const lastDayToEnroll = addDays(lastCoveredDay, specialEnrollmentDays);
  const firstDayToEnroll = addDays(lastCoveredDay, -specialEnrollmentDays);
  return { lastCoveredDay, firstDayToEnroll, lastDayToEnroll, isOver: today > lastDayToEnroll };
}

type Start = Pick<CoverageStart, 'reason' | 'earliest' | 'deadline'>;

/** A plan starts in the month after the loss or, if that is later, after it is chosen (45 CFR 155.420(b)(2)(iv)). */
function findStartAfter({ lastCoveredDay, lastDayToEnroll }: Loss, today: Day): Start {
  const reason = 'losing-coverage';
  if (today <= lastCoveredDay)
    return { reason, earliest: toNextMonth(lastCoveredDay), deadline: lastCoveredDay };
  const earliest = toNextMonth(today);
  const endOfMonth = addDays(earliest, -1);
  return { reason, earliest, deadline: endOfMonth < lastDayToEnroll ? endOfMonth : lastDayToEnroll };
}

function findUsualStart(state: string, now: Date): Start {
  const year = findShoppingYear(now);
  const nextMonth = toNextMonth(findToday(now));
  const inOpenEnrollment = now.getMonth() >= 10 ? `${year}-01-01` : nextMonth;
  const own = findEnrollment(state, year, now);
  if (own.status === 'open')
    return {
      reason: 'open-enrollment',
      earliest: own.coverageStart ?? inOpenEnrollment,
      deadline: own.deadline,
    };
  // No exchange has open enrollment from February to September.
  if (own.status !== 'unknown' || (now.getMonth() >= 1 && now.getMonth() <= 8))
    return { reason: 'life-event', earliest: nextMonth, deadline: undefined };
  // Most exchanges start coverage when HealthCare.gov does.
  const federal = findEnrollment('', year, now);
  const likely = federal.status === 'open' ? federal.coverageStart : undefined;
  return { reason: 'unknown', earliest: likely ?? inOpenEnrollment, deadline: undefined };
}
