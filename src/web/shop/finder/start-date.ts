/** The first day of coverage that the shopper's quotes are for. */

import { type Calendar, listStarts } from '../../../insurance/rules/enrollment/calendar.ts';
import { type Day, toYear } from '../../../insurance/rules/enrollment/days.ts';
import { findQuoteCalendar, type Known } from '../../../insurance/rules/enrollment/quote-calendar.ts';
import { type PolicyQuote, quotePolicy } from '../../../insurance/rules/quote/policy.ts';
import { findToday } from '../../../lib/days.ts';
import { parseObjectId } from '../../../plan/id.ts';
import type { Quote, QuoteRequest, Renewal } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { readPolicy, toHouseholdRequest, toKindRequest } from '../../address/request.ts';
import { readShopper } from '../../address/shopper.ts';
import { readEdition } from '../../edition.ts';

export const toFirstDay = ({ planYear, months = 12 }: Pick<Quote, 'planYear' | 'months'>): Day =>
  `${planYear}-${`${13 - months}`.padStart(2, '0')}-01`;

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

export function findRenewalYear(currentPlan: string | null | undefined): number | undefined {
  const parts = parseObjectId(currentPlan ?? '');
  return parts && parts.planYear + 1;
}

/** What the next request depends on, and only a quote can tell. */
interface Facts {
  state: string;
  /** Says whether the current plan ends, and what it shows about the household, such as tribal membership. */
  renewal?: Renewal;
  /** The year to quote instead of one that lacks its plans. */
  readonly years: Map<number, number>;
}

const known = new Map<string, Facts>();

export function recallFacts(query: Query): Facts {
  const key = `${(['county', 'zipCode', 'kind', 'currentPlan'] as const).map((name) => query.get(name))} ${readEdition()}`;
  const facts = known.get(key) ?? { state: '', years: new Map() };
  known.set(key, facts);
  return facts;
}

/**
 * Requests a quote from the shopper's first day of coverage, for those who should share a policy. To save a round trip,
 * the first request assumes that HealthCare.gov's dates apply, that their year has plans, and that everyone shares one.
 * Others follow only if that was wrong.
 */
export async function askFromStart(
  query: Query,
  request: QuoteRequest,
  ask: (request: QuoteRequest) => Promise<Quote>,
): Promise<PolicyQuote> {
  if (request.market === 'small-group') return await ask(request);
  const facts = recallFacts(query);
  const findDay = (planYear?: number): Day => readCalendar(query, { state: facts.state, planYear }).start;
  const stated = request.planYear ?? findRenewalYear(query.get('currentPlan'));
  const year = toYear(findDay());
  let day = findDay(stated ?? facts.years.get(year));
  let quote = await ask({ ...request, effectiveDate: day });
  const isYearOpen = request.planYear === undefined && quote.renewal === undefined;
  if (isYearOpen && !facts.years.has(quote.planYear) && isDoubtful(request, quote)) {
    const usual = await ask(request);
    // Next year's plans do not replace those of this year, which a shopper can still get.
    const isBetter =
      usual.planYear < quote.planYear || hasNote(quote, 'no-plans') || hasNote(quote, 'fictional');
    const { planYear } = isBetter ? usual : quote;
    facts.years.set(quote.planYear, planYear).set(planYear, planYear);
    if (planYear !== quote.planYear || hasNote(quote, 'no-plans')) [quote, day] = [usual, toFirstDay(usual)];
  }
  facts.state = quote.state;
  if (quote.renewal) facts.renewal = quote.renewal;
  if (hasNote(quote, 'no-plans')) return quote;
  const dated = { ...request, effectiveDate: findDay(toYear(day)) };
  if (dated.effectiveDate !== day) quote = await ask(dated);
  // A comparison may have asked for an earlier year instead, in which everyone had one policy.
  return quote.planYear === toYear(day) ? await quotePolicy(dated, quote, ask, readPolicy(query)) : quote;
}

const hasNote = ({ assumptions }: Quote, wanted: string): boolean =>
  assumptions.some(({ code }) => code === wanted);

/** A few plans of next year, such as its dental ones or the fictional examples, must not hide this year's market. */
const isDoubtful = ({ filter = {} }: QuoteRequest, quote: Quote): boolean =>
  hasNote(quote, 'no-plans') ||
  hasNote(quote, 'fictional') ||
  quote.subsidy?.status === 'no-benchmark' ||
  (quote.total + quote.leftOutTotal < 2 && Object.values(filter).flat().length === 0);
