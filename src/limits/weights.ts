/**
 * How many requests an anonymous caller is charged for expensive work, besides the one that every request counts as.
 * One request stands for about 5 ms of CPU. The times were measured in a county with 120 plans on sale.
 */
import type { QuoteRequest } from '../plan/types.ts';

const requestMs = 5;

const toSurcharge = (ms: number): number => Math.max(Math.round(ms / requestMs) - 1, 0);

/**
 * The surcharge for each part of an organization's insurance data that a request must load because it is not in memory.
 * A county's plans take longest to load, and other parts far less.
 */
export const loadSurcharge = 10;

/** The surcharge for correcting the typos of a text, which takes three more searches, one of them fuzzy. */
export const correctionSurcharge = 10;

/** The surcharge for parsing a search text into filters, which takes one more search, and a lookup of place names. */
export const readingSurcharge = 10;

/** Returns the surcharge for parsing and validating a body. Many small objects take longest. */
export const weighBody = (bytes: number): number => Math.floor(bytes / 32_768);

/** Returns the surcharge for sending a document that is already serialized. */
export const weighDocument = (bytes: number): number => Math.floor(bytes / 1_048_576);

/** @param wholePlans how many of the page's items have their whole plan */
export const weighList = (items: number, wholePlans: number): number =>
  toSurcharge(3 + 0.05 * items + 0.5 * wholePlans);

/** A `careYear` takes as long as this many entries of `care`. */
const entriesPerCareYear = 5;

/** Estimates from the request alone, so that a quote is refused before any of its work is done. */
export function weighQuote(request: QuoteRequest): number {
  const { people, include = [], services = [], sort, offset = 0, limit = 20 } = request;
  let [care, drugs] = [0, 0];
  for (const person of people) {
    care += (person.care?.length ?? 0) + (person.careYear === undefined ? 0 : entriesPerCareYear);
    drugs += person.drugs?.length ?? 0;
  }
  const itemMs = 0.01 + 0.001 * services.length + 0.0003 * care + 0.003 * drugs;
  // Ranking by the cost of care prices the household's year in many plans.
  const rankingMs = 0.1 * people.length + 0.05 * care + 0.3 * drugs;
  const isExpected = sort === 'expectedYearlyCost' || include.includes('expectedCost');
  const rankings =
    (isExpected || sort === 'yearlyCost' || sort === 'worstCase' || include.includes('picks') ? 1 : 0) +
    (isExpected ? Math.min(offset + limit, 200) / 100 : 0) +
    (request.currentPlan === undefined ? 0 : isExpected ? 2 : 0.5);
  const byIncomeMs = include.includes('byIncome') ? 3 + 0.7 * people.length : 0;
  return toSurcharge(1.5 + limit * itemMs + rankings * rankingMs + byIncomeMs);
}
