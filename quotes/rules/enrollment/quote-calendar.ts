import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { losesPlan } from '../renewal/switching.ts';
import { isSubsidized, needsCoverage } from '../subsidy/applicants.ts';
import { type Calendar, type Enrolling, findCalendar, withoutDates } from './calendar.ts';
import type { Day } from './days.ts';

/** What a household says about its dates. A request has neither. */
export type Dates = Pick<Enrolling, 'start' | 'coverageEnds'>;

/** A quote, or as much as is known before there is one. */
export type Known = Pick<Enrolling, 'state' | 'planYear'> & Pick<Quote, 'renewal'>;

/** Returns the calendar of a quote's household. */
export function findQuoteCalendar(
  today: Day,
  request: QuoteRequest,
  { state, planYear, renewal }: Known,
  { start, coverageEnds }: Dates = {},
): Calendar {
  const calendar = findCalendar(today, {
    state,
    planYear,
    start,
    coverageEnds,
    // The end of a dental plan gives no right to enroll.
    losesPlan: isSubsidized(request) && losesPlan(renewal),
    isTribal:
      renewal?.carriedOver?.tribalMembers !== undefined ||
      request.people.some((person) => person.isTribalMember && needsCoverage(person)),
  });
  return request.market === 'small-group' ? withoutDates(calendar) : calendar;
}
