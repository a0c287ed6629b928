/** The first day of coverage that the shopper's quotes are for. */

import { findToday } from '../../../../src/lib/days.ts';
import type { Quote, QuoteRequest } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { readEdition } from '../../../../web/edition.ts';
import { type Calendar, listStarts } from '../../../rules/enrollment/calendar.ts';
import { findQuoteCalendar, type Known } from '../../../rules/enrollment/quote-calendar.ts';
import { type Facts, findRenewalYear, quoteFromStart, toFirstDay } from '../../../rules/quote/from-start.ts';
import type { PolicyQuote } from '../../../rules/quote/policy.ts';
import { readPolicy, toHouseholdRequest, toKindRequest } from '../../address/request.ts';
import { readShopper } from '../../address/shopper.ts';

export { findRenewalYear, toFirstDay };

/** Returns the shopper's calendar for a quote. Without a plan year, it is for the one in which they would start. */
export function readCalendar(
  query: Query,
  { state, planYear, renewal = recallFacts(query).renewal }: Known,
): Calendar {
  const today = findToday();
  const { start, coverageEnds } = readShopper(query);
  const isRenewed = renewal !== undefined && renewal.previous.planYear + 1 === planYear;
  return findQuoteCalendar(
    today,
    { ...toHouseholdRequest(query), ...toKindRequest(query) },
    { state, planYear, renewal: isRenewed ? renewal : undefined },
    // A link may have a start that has passed.
    { coverageEnds, start: listStarts(today, coverageEnds).find((day) => day === start) },
  );
}

const known = new Map<string, Facts>();

export function recallFacts(query: Query): Facts {
  const key = `${(['county', 'zipCode', 'kind', 'currentPlan', 'org'] as const).map((name) => query.get(name))} ${readEdition()}`;
  const facts = known.get(key) ?? { state: '', years: new Map() };
  known.set(key, facts);
  return facts;
}

/** Requests a quote from the shopper's first day of coverage, for those who should share a policy. */
export const askFromStart = (
  query: Query,
  request: QuoteRequest,
  ask: (request: QuoteRequest) => Promise<Quote>,
): Promise<PolicyQuote> =>
  quoteFromStart(request, ask, {
    findStart: (quote) => readCalendar(query, quote).start,
    facts: recallFacts(query),
    renewalYear: findRenewalYear(query.get('currentPlan')),
    policy: readPolicy(query),
  });
