/** Quotes a household as the plan finder does. */

import { findToday } from '../../../src/lib/days.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { type Day, toYear } from '../../rules/enrollment/days.ts';
import { findQuoteCalendar } from '../../rules/enrollment/quote-calendar.ts';
import { findRenewalYear, quoteFromStart } from '../../rules/quote/from-start.ts';
import type { PolicyQuote } from '../../rules/quote/policy.ts';

/** @param request with an `effectiveDate` only if the household has chosen one */
export function quoteAsAdvised(
  request: QuoteRequest,
  ask: (request: QuoteRequest) => Promise<Quote>,
  now: Date,
  coverageEnds?: Day,
): Promise<PolicyQuote> {
  const start = request.effectiveDate;
  return quoteFromStart(start === undefined ? request : { ...request, planYear: toYear(start) }, ask, {
    findStart: (known) => findQuoteCalendar(findToday(now), request, known, { start, coverageEnds }).start,
    renewalYear: findRenewalYear(request.currentPlan),
  });
}
