/** The first day of coverage that the shopper's quotes are for. */

import { type CoverageStart, findCoverageStart } from '../../../plan/enrollment/coverage-start.ts';
import type { Day } from '../../../plan/enrollment/periods.ts';
import { parseObjectId } from '../../../plan/id.ts';
import { findSwitchStart, losesPlan } from '../../../plan/renewal/switching.ts';
import type { Quote, QuoteRequest } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { readShopper } from '../../address/shopper.ts';
import { readEdition } from '../../edition.ts';

export const toYear = (day: Day): number => Number(day.slice(0, 4));

export const toFirstDay = ({ planYear, months = 12 }: Pick<Quote, 'planYear' | 'months'>): Day =>
  `${planYear}-${`${13 - months}`.padStart(2, '0')}-01`;

export const readStart = (query: Query, state: string): CoverageStart =>
  findCoverageStart(state, new Date(), readShopper(query).coverageEnds);

/**
 * Returns the shopper's choice if it is still possible, or else the earliest start. Any other plan year starts on January
 * 1.
 */
export function chooseStart({ choices, earliest }: CoverageStart, chosen?: Day, planYear?: number): Day {
  const days = [...choices.filter((day) => day === chosen), earliest];
  return days.find((day) => toYear(day) === (planYear ?? toYear(day))) ?? `${planYear}-01-01`;
}

export function findRenewalYear(currentPlan: string | null | undefined): number | undefined {
  const parts = parseObjectId(currentPlan ?? '');
  return parts && parts.planYear + 1;
}

/** What the next request depends on, and only a quote can tell. */
interface Facts {
  state: string;
  /** Whether the current plan is discontinued. Undefined until a quote has included the renewal. */
  isPlanLost?: boolean;
  /** Whether the current plan shows something about the household, such as tribal membership. */
  carriesOver?: boolean;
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
 * Requests a quote from the shopper's first day of coverage. To save a round trip, the first request assumes that
 * HealthCare.gov's dates apply and that their year has plans. A second one follows only if that was wrong.
 */
export async function askFromStart(
  query: Query,
  request: QuoteRequest,
  ask: (request: QuoteRequest) => Promise<Quote>,
): Promise<Quote> {
  if (request.market === 'small-group') return await ask(request);
  const { start, coverageEnds } = readShopper(query);
  const facts = recallFacts(query);
  const findDay = (planYear?: number): Day =>
    planYear && facts.isPlanLost && !start && !coverageEnds
      ? findSwitchStart(facts.state, planYear, new Date(), true)
      : chooseStart(readStart(query, facts.state), start, planYear);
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
  if (quote.renewal) {
    facts.isPlanLost = losesPlan(quote.renewal);
    facts.carriesOver = quote.renewal.carriedOver !== undefined;
  }
  const right = findDay(toYear(day));
  return right === day || hasNote(quote, 'no-plans')
    ? quote
    : await ask({ ...request, effectiveDate: right });
}

const hasNote = ({ assumptions }: Quote, wanted: string): boolean =>
  assumptions.some(({ code }) => code === wanted);

/** A few plans of next year, such as its dental ones or the fictional examples, must not hide this year's market. */
const isDoubtful = ({ filter = {} }: QuoteRequest, quote: Quote): boolean =>
  hasNote(quote, 'no-plans') ||
  hasNote(quote, 'fictional') ||
  quote.subsidy?.status === 'no-benchmark' ||
  (quote.total + quote.leftOutTotal < 2 && Object.values(filter).flat().length === 0);
