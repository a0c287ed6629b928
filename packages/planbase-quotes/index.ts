import { copyJson } from '../../src/json/copy.ts';
import { openFolder } from '../../src/published/folder.ts';
import { PublishedMarkets } from '../../src/published/markets.ts';
import {
  createGroupQuote,
  createQuote,
  findPlaces,
  getDrugNames,
  listPositions,
  toProblem,
} from '../../src/published/operations.ts';
import { readFrom } from '../../src/published/read-source.ts';
import type { components, operations } from '../../src/routes/generated/types.ts';

type Schemas = components['schemas'];
type Positions = operations['listPositions']['parameters'];

export type QuoteRequest = Schemas['QuoteRequest'];
export type Quote = Schemas['Quote'];
export type GroupQuoteRequest = Schemas['GroupQuoteRequest'];
export type GroupQuote = Schemas['GroupQuote'];

/** What is thrown: an `Error` with the properties of the API's problem, such as `status`, `detail` and `errors`. */
export type Problem = Error & Schemas['Problem'];

/** The plans of a published folder. Requests and answers are those of Planbase's API. Every method throws `Problem`. */
export interface Markets {
  /** When the plans last changed, as yyyy-MM-dd. */
  readonly date: string;
  /** `POST /v1/quotes`: the plans that a household can buy, with its tax credit. */
  quote(request: QuoteRequest): Promise<Quote>;
  /** `POST /v1/group-quotes`: small-group plans or an ICHRA for an employer's census. */
  groupQuote(request: GroupQuoteRequest): Promise<GroupQuote>;
  /** `GET /v1/markets/{state}/{planYear}/positions`: how a state's plans rank in each rating area. */
  positions(request: Positions['path'] & Positions['query']): Promise<Schemas['MarketPositions']>;
  /** `GET /v1/places`: the counties that match a ZIP code, a city or a name. */
  places(request: operations['findPlaces']['parameters']['query']): Promise<Schemas['Places']>;
  /** `GET /v1/drug-names`: every drug with the code that quotes take. */
  drugNames(): Promise<Schemas['DrugNames']>;
}

/**
 * Opens a folder that `planbase publish` wrote. Its files are loaded as they are needed, and kept. Throws `Problem`.
 *
 * @param source a path or a URL. In a browser, a path is relative to the page
 */
export async function openMarkets(source: string | URL): Promise<Markets> {
  const markets = new PublishedMarkets(await openFolder(readFrom(source)).catch(throwProblem));
  return {
    date: markets.folder.manifest.date,
    quote: (request) => toAnswer(createQuote(markets, toBody(request))),
    groupQuote: (request) => toAnswer(createGroupQuote(markets, toBody(request))),
    positions(request) {
      const { state = '', planYear = '', ...query } = { ...request };
      return toAnswer(
        listPositions(markets, { state: String(state), planYear: String(planYear) }, toQuery(query)),
      );
    },
    places: (request) => toAnswer(findPlaces(markets, toQuery(request))),
    drugNames: () => toAnswer(getDrugNames(markets, '')),
  };
}

const encoder = new TextEncoder();

const toBody = (request: unknown) => encoder.encode(JSON.stringify(request));

function toQuery(request: object | string): string {
  // Callers without types may pass only the text to search for.
  const given = Object.entries(typeof request === 'string' ? { q: request } : { ...request }).filter(
    ([, value]) => value !== undefined,
  );
  return String(new URLSearchParams(given.map(([name, value]) => [name, String(value)] as [string, string])));
}

function toAnswer<Answer>(work: Promise<unknown>): Promise<Answer> {
  // The operations return what the contract says.
  return work.then(copyJson, throwProblem) as Promise<Answer>;
}

function throwProblem(cause: unknown): never {
  const problem = structuredClone(toProblem(cause));
  const [first] = problem.errors ?? [];
  const fault =
    first === undefined || first.detail === problem.detail ? '' : ` ${first.pointer} ${first.detail}.`;
  throw Object.assign(new Error(`${problem.detail}${fault}`), problem);
}
