/**
 * A household's next deadline to enroll in an individual plan, together with the start that it buys. Nothing else decides
 * either: the page, a broker's book and the terminal quote from that start, and put the rest into words.
 */
import {
  type Chance,
  findEarlyStart,
  listAroundLoss,
  listMonthly,
  listOpenEnrollment,
  lossDays,
  type Right,
} from './chances.ts';
import { addDays, countDays, type Day, toNextMonth, toYear } from './days.ts';
import { hasOwnExchange } from './exchanges.ts';

export interface Enrolling {
  /** Empty while it is not known, which gives the dates of HealthCare.gov. */
  readonly state: string;
  /** Default: the year in which the household would start. */
  readonly planYear?: number | undefined;
  /** The last day of other coverage that the household loses or has lost. */
  readonly coverageEnds?: Day | undefined;
  /** A start that the household has chosen instead of the earliest. One in another plan year is ignored. */
  readonly start?: Day | undefined;
  /** Whether its plan of the year before does not renew. */
  readonly losesPlan?: boolean | undefined;
  /** Whether someone who applies is a tribal member, so that all can enroll in any month (45 CFR 155.420(d)(8)). */
  readonly isTribal?: boolean | undefined;
}

export type Calendar = Facts & (Dated | Undated);
export type DatedCalendar = Facts & Dated;

interface Facts {
  readonly today: Day;
  /** The first day of coverage, and so of the prices. It is January 1 if no month of the plan year is left. */
  readonly start: Day;
  /** The next chance for the following plan year, which may have begun. */
  readonly nextYear: Chance;
  readonly loss: Loss | undefined;
  readonly isTribal: boolean;
}

/** Enrolling from `opens` through `deadline` buys `start`. */
interface Dated extends Chance {
  readonly status: 'open' | 'not-begun';
  /** Until then, whoever misses the deadline can still enroll without another life event. */
  readonly lastDay: Day;
}

type Undated = { readonly right?: undefined; readonly deadline?: undefined } & (
  | {
      /** `closed`: enrolling takes a life event. `unknown`: only the exchange knows the dates of its open enrollment. */
      readonly status: 'closed' | 'unknown' | 'year-over';
    }
  // The chosen start takes a life event, but another one does not.
  | { readonly status: 'other-start'; readonly instead: Chance }
);

export interface Loss {
  readonly lastCoveredDay: Day;
  /** The last of the 60 days after it. */
  readonly lastDay: Day;
  readonly isOver: boolean;
  /** A job's plan need not take anyone later. */
  readonly lastDayForJob: Day;
  /** Whether coverage that has not ended yet will leave a gap before the start. */
  readonly hasGapAhead: boolean;
  /** A start that can still be had, and that leaves no gap where the calendar's does. */
  readonly withoutGap?: Chance | undefined;
  /** What is left after the 60 days if the coverage was Medicaid or CHIP, which nobody is asked. */
  readonly ifMedicaid: Chance | undefined;
}

/** On HealthCare.gov. Other exchanges may choose to give as many (45 CFR 155.420(c)(6)). */
const medicaidDays = 90;
/** 29 CFR 2590.701-6(a)(4) */
const jobDays = 30;

/** @param today by the household's own clock, because deadlines end at its midnight */
export function findCalendar(today: Day, household: Enrolling): Calendar {
  const { state, coverageEnds = '', isTribal = false, planYear = findPlanYear(today, household) } = household;
  const isInYear = (day: Day | undefined) => day !== undefined && toYear(day) === planYear;
  const all = listChances(today, household, planYear);
  const chances = all.filter(({ start }) => isInYear(start));
  const earliest = chances.find(({ start }) => start > coverageEnds) ?? chances[0];
  const start = [household.start, earliest?.start, toNextMonth(today)].find(isInYear) ?? `${planYear}-01-01`;
  const later = listChances(today, { ...household, losesPlan: false }, planYear + 1);
  const nextYear =
    later.find((each) => toYear(each.start) > planYear) ?? listOpenEnrollment(state, planYear + 1)[0];
  const facts = {
    today,
    start,
    nextYear,
    isTribal,
    loss: findLoss(today, household, start, [...all, ...later]),
  };
  if (toYear(today) > planYear) return { ...facts, status: 'year-over' };
  if (earliest === undefined) return { ...facts, status: 'closed' };
  const chance = chances.find((each) => each.start === start);
  if (chance === undefined) return { ...facts, status: 'other-start', instead: earliest };
  if (chance.isAssumed) return { ...facts, status: 'unknown' };
  const status = today < chance.opens ? 'not-begun' : 'open';
  return { ...facts, ...chance, status, lastDay: findLastDay(chance.deadline, all) };
}

/** From November, only a loss of coverage is a reason to buy a plan for the rest of the year. */
function findPlanYear(today: Day, { start, coverageEnds }: Enrolling): number {
  const afterLoss = coverageEnds === undefined ? [] : listAroundLoss('lost-coverage', coverageEnds);
  const day = start ?? afterLoss.find(({ deadline }) => today <= deadline)?.start;
  return day === undefined ? toYear(today) + (today.slice(5) >= '11-01' ? 1 : 0) : toYear(day);
}

/** Returns those that have not passed, the best first. */
function listChances(today: Day, household: Enrolling, planYear: number): Chance[] {
  const { state, coverageEnds, losesPlan, isTribal } = household;
  return [
    ...(coverageEnds === undefined ? [] : listAroundLoss('lost-coverage', coverageEnds)),
    ...listOpenEnrollment(state, planYear),
    ...(losesPlan ? listAroundLoss('lost-plan', `${planYear - 1}-12-31`) : []),
    ...(isTribal ? listMonthly('tribal', `${planYear - 1}-12-01`, `${planYear}-12-31`) : []),
  ]
    .filter(({ opens, deadline }) => opens <= deadline && today <= deadline)
    .sort(byMerit(today));
}

/** Open enrollment needs no proof, so its deadline is named as long as it buys the same start as these. */
const fallbacks: readonly Right[] = ['lost-plan', 'tribal'];

/** The earliest start comes first, and for the same start, the soonest and surest way to get it. */
function byMerit(today: Day) {
  const toWait = ({ opens }: Chance) => Math.max(countDays(today, opens), 0);
  const toDoubt = ({ isAssumed, right }: Chance) => (isAssumed ? 2 : fallbacks.includes(right) ? 1 : 0);
  return (a: Chance, b: Chance) =>
    countDays(b.start, a.start) ||
    toWait(a) - toWait(b) ||
    toDoubt(a) - toDoubt(b) ||
    countDays(a.deadline, b.deadline);
}

/** Follows the chances as far as one leads to the next without a break. */
function findLastDay(day: Day, chances: readonly Chance[]): Day {
  const after = addDays(day, 1);
  const next = chances.find(
    ({ opens, deadline, isAssumed }) => !isAssumed && opens <= after && after <= deadline,
  );
  return next === undefined ? day : findLastDay(next.deadline, chances);
}

function findLoss(
  today: Day,
  { state, coverageEnds }: Enrolling,
  start: Day,
  chances: readonly Chance[],
): Loss | undefined {
  if (coverageEnds === undefined) return undefined;
  const lastDay = addDays(coverageEnds, lossDays);
  const isOver = today > lastDay;
  const isLonger = isOver && !hasOwnExchange(state, toYear(start));
  const longer = isLonger ? listAroundLoss('lost-coverage', coverageEnds, medicaidDays) : [];
  return {
    lastCoveredDay: coverageEnds,
    lastDay,
    isOver,
    lastDayForJob: addDays(coverageEnds, jobDays),
    hasGapAhead: today <= coverageEnds && addDays(coverageEnds, 1) < start,
    withoutGap: findWithoutGap(today, coverageEnds, start, chances),
    ifMedicaid: longer.find(({ deadline }) => today <= deadline),
  };
}

function findWithoutGap(
  today: Day,
  lastCoveredDay: Day,
  start: Day,
  chances: readonly Chance[],
): Chance | undefined {
  const early = findEarlyStart(lastCoveredDay);
  const findSure = (day: Day) => chances.find((each) => each.start === day && !each.isAssumed);
  const endsWithMonth = lastCoveredDay < early.start;
  const isInTime = start <= early.start && (endsWithMonth || findSure(start) !== undefined);
  return isInTime || today > early.deadline ? undefined : (findSure(early.start) ?? early);
}

/** Whether no plan of the year can be chosen without a new life event. */
export const isClosed = ({ status }: Calendar): boolean => status === 'closed' || status === 'year-over';

/** Whether the household should now enroll for the following plan year instead. */
export const isTimeForNextYear = ({ status, today, nextYear }: Calendar): boolean =>
  status === 'closed' && nextYear.opens <= today;

/** For plans whose dates someone else sets, such as an employer. */
export const withoutDates = (calendar: Calendar): Calendar =>
  calendar.status === 'year-over'
    ? calendar
    : { ...calendar, status: 'unknown', right: undefined, deadline: undefined };

/** Returns the starts to choose from: this month to December of the household's plan year, and from October next January. */
export function listStarts(today: Day, coverageEnds: Day | undefined): Day[] {
  const year = findPlanYear(today, { state: '', coverageEnds });
  const last = today >= `${year}-10-01` ? `${year + 1}-01-01` : `${year}-12-01`;
  const starts: Day[] = [];
  for (let day = `${today.slice(0, 7)}-01`; day <= last; day = toNextMonth(day)) starts.push(day);
  return starts;
}
