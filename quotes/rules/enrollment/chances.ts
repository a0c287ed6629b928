/** Each right to enroll in an individual plan, as spans of days with the start of coverage that they buy. */
import { addDays, type Day, toNextMonth } from './days.ts';
import { findPeriod } from './periods.ts';

/** `lost-plan`: a Marketplace plan ends on December 31. `lost-coverage`: any other coverage ends. */
export type Right = 'open-enrollment' | 'lost-coverage' | 'lost-plan' | 'tribal';

/** A plan that is chosen on any day from `opens` through `deadline` begins on `start`. */
export interface Chance {
  readonly right: Right;
  readonly opens: Day;
  readonly deadline: Day;
  readonly start: Day;
  /** Whether these are only the usual dates, because the exchange's own are not known. */
  readonly isAssumed?: boolean;
}

/** Before and after a loss of coverage (45 CFR 155.420(c)(1) and (2)). */
export const lossDays = 60;

/** Returns the chances for January 1 and February 1 (45 CFR 155.410(e) and (f)). */
export function listOpenEnrollment(state: string, planYear: number): [Chance, Chance] {
  const period = findPeriod(state, planYear);
  const {
    firstDay = `${planYear - 1}-11-01`,
    lastDayForJanuary = `${planYear - 1}-12-15`,
    // No exchange stays open longer.
    lastDay = `${planYear}-01-31`,
  } = period ?? {};
  const shared = { right: 'open-enrollment', isAssumed: period === undefined } as const;
  return [
    { ...shared, opens: firstDay, deadline: lastDayForJanuary, start: `${planYear}-01-01` },
    { ...shared, opens: addDays(lastDayForJanuary, 1), deadline: lastDay, start: `${planYear}-02-01` },
  ];
}

/** In a special enrollment period, a plan starts in the month after it is chosen (45 CFR 155.420(b)(1)). */
export function listMonthly(right: Right, firstDay: Day, lastDay: Day): Chance[] {
  const chances: Chance[] = [];
  for (let opens = firstDay; opens <= lastDay; opens = toNextMonth(opens)) {
    const start = toNextMonth(opens);
    chances.push({ right, opens, deadline: start <= lastDay ? addDays(start, -1) : lastDay, start });
  }
  return chances;
}

/** A plan that is chosen ahead of a loss starts in the month after it (45 CFR 155.420(b)(2)(iv)). */
export const listAroundLoss = (right: Right, lastCoveredDay: Day, daysAfter = lossDays): Chance[] => [
  {
    right,
    opens: addDays(lastCoveredDay, -lossDays),
    deadline: lastCoveredDay,
    start: toNextMonth(lastCoveredDay),
  },
  ...listMonthly(right, addDays(lastCoveredDay, 1), addDays(lastCoveredDay, daysAfter)),
];

/**
 * An exchange may instead start a plan on the first of the month in which coverage ends, if it is chosen before that
 * month (the same paragraph, since 2024). That is the exchange's option, so the household has to ask.
 */
export function findEarlyStart(lastCoveredDay: Day): Chance {
  const start = `${addDays(lastCoveredDay, 1).slice(0, 7)}-01`;
  const opens = addDays(lastCoveredDay, -lossDays);
  return { right: 'lost-coverage', opens, deadline: addDays(start, -1), start, isAssumed: true };
}
