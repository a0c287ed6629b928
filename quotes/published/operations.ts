/** The quoting operations of the API on a published folder, with the API's own checks. All throw what `toProblem` takes. */
import { Failure } from '../../src/lib/failure.ts';
import { foreignOrg } from '../../src/lib/foreign-org.ts';
import type { QuoteRequest } from '../../src/plan/types.ts';
import { answerToFailure, HttpProblemError } from '../../src/routes/answer.ts';
import { judgeBody, toBulkHint, tooLarge, toRefusalProblem } from '../../src/routes/body-verdict.ts';
import {
  type createGroupQuoteInput,
  createQuoteInput,
  findPlacesInput,
  getDrugNamesInput,
} from '../../src/routes/generated/inputs.ts';
import type { ProblemDocument } from '../../src/routes/generated/problems.ts';
import { type Parameter, readParameters } from '../../src/routes/parameters.ts';
import { quoteHousehold } from '../quoting/household.ts';
import { searchPlaces } from '../quoting/places.ts';
import { noDrugNames } from '../quoting/refusals.ts';
import type { PublishedMarkets } from './markets.ts';

export async function createQuote(markets: PublishedMarkets, body: Uint8Array) {
  return await quoteHousehold(markets, requireOrg(markets, readBody<QuoteRequest>(createQuoteInput, body)));
}

export async function findPlaces(markets: PublishedMarkets, query: string) {
  return await searchPlaces(markets, readQuery(findPlacesInput, query), async (counties) => {
    const found = await Promise.all(
      counties.map(async (county) => [county, await markets.years(county)] as const),
    );
    return new Map(found.filter(([, years]) => years.length > 0));
  });
}

export async function getDrugNames(markets: PublishedMarkets, query: string) {
  requireOrg(markets, readQuery<{ org?: string }>(getDrugNamesInput, query));
  const names = await markets.drugNames();
  if (names === undefined) throw new HttpProblemError('not-found', { detail: noDrugNames });
  return names;
}

export async function listMarkets({ folder }: PublishedMarkets) {
  const withPlans = folder.contents.markets.filter(({ planCount }) => planCount > 0);
  return { items: withPlans.map(({ state, planYear, planCount }) => ({ state, planYear, planCount })) };
}

export async function getPlan(markets: PublishedMarkets, objectId: string) {
  const [plan] = await markets.findPlans([objectId]);
  if (plan === undefined)
    throw new HttpProblemError('not-found', { detail: 'No plan with this ID is published here.' });
  return plan;
}

/** Returns the problem that the API would answer with. Throws an error that is none. */
export function toProblem(error: unknown): ProblemDocument {
  const answer =
    error instanceof Failure
      ? answerToFailure(error)
      : error instanceof HttpProblemError
        ? error.answer
        : undefined;
  if (answer === undefined) throw error;
  // Both are made by `problem`.
  return answer.body as ProblemDocument;
}

export function readBody<Body>(
  { requestBody }: typeof createQuoteInput | typeof createGroupQuoteInput,
  bytes: Uint8Array,
): Body {
  const { content, maxBytes, bulk } = requestBody;
  if (bytes.length > maxBytes) throw tooLarge(maxBytes);
  const verdict = judgeBody(bytes, content['application/json'], toBulkHint(bulk));
  if (!('value' in verdict)) throw toRefusalProblem(verdict);
  // Its schema has accepted it.
  return verdict.value as Body;
}

export function readQuery<Values>(
  { parameters }: { readonly parameters: readonly Parameter[] },
  query: string,
  path = {},
): Values {
  const read = { params: {}, query: {}, headers: {} };
  readParameters(read, parameters, path, { url: `?${query}`, headers: new Headers() });
  // Their schemas have accepted them.
  return { ...read.params, ...read.query } as Values;
}

export function requireOrg<Request extends { readonly org?: string }>(
  { folder }: PublishedMarkets,
  request: Request,
): Request {
  if ((request.org ?? folder.manifest.org) !== folder.manifest.org) throw foreignOrg();
  return request;
}
