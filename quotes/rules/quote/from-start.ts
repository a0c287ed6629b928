/** Which year, months, and people a household's prices are for. The plan finder and the terminal both ask this way. */

import { parseObjectId } from '../../../src/plan/id.ts';
import type { Quote, QuoteRequest, Renewal } from '../../../src/plan/types.ts';
import { type Day, toYear } from '../enrollment/days.ts';
import type { Known } from '../enrollment/quote-calendar.ts';
import { type Policy, type PolicyQuote, quotePolicy } from './policy.ts';

export const toFirstDay = ({ planYear, months = 12 }: Pick<Quote, 'planYear' | 'months'>): Day =>
  `${planYear}-${`${13 - months}`.padStart(2, '0')}-01`;

/** What the next request depends on, and only a quote can tell. */
export interface Facts {
  state: string;
  /** Says whether the current plan ends, and what it shows about the household, such as tribal membership. */
  renewal?: Renewal;
  /** The year to quote instead of one that lacks its plans. */
  readonly years: Map<number, number>;
}

interface Shopping {
  readonly findStart: (known: Known) => Day;
  /** What earlier quotes in the same place have found out. This object is updated. */
  readonly facts?: Facts;
  readonly renewalYear?: number | undefined;
  readonly policy?: Policy | undefined;
}

/**
 * Requests a quote from the shopper's first day of coverage, for those who should share a policy. To save a round trip,
 * the first request assumes that HealthCare.gov's dates apply, that their year has plans, and that everyone shares one.
 * Others follow only if that was wrong.
 */
export async function quoteFromStart(
  request: QuoteRequest,
  ask: (request: QuoteRequest) => Promise<Quote>,
  { findStart, facts = { state: '', years: new Map() }, renewalYear, policy }: Shopping,
): Promise<PolicyQuote> {
  if (request.market === 'small-group') return await ask(request);
  const findDay = (planYear?: number): Day => findStart({ ...facts, planYear });
  const year = toYear(findDay());
  let day = findDay(request.planYear ?? renewalYear ?? facts.years.get(year));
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
  return quote.planYear === toYear(day) ? await quotePolicy(dated, quote, ask, policy) : quote;
}

const hasNote = ({ assumptions }: Quote, wanted: string): boolean =>
  assumptions.some(({ code }) => code === wanted);

/** A few plans of next year, such as its dental ones or the fictional examples, must not hide this year's market. */
const isDoubtful = ({ filter = {} }: QuoteRequest, quote: Quote): boolean =>
  hasNote(quote, 'no-plans') ||
  hasNote(quote, 'fictional') ||
  quote.subsidy?.status === 'no-benchmark' ||
  (quote.total + quote.leftOutTotal < 2 && Object.values(filter).flat().length === 0);

export function findRenewalYear(currentPlan: string | null | undefined): number | undefined {
  const parts = parseObjectId(currentPlan ?? '');
  return parts && parts.planYear + 1;
}
