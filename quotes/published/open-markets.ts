/** The interface of the package `planbase-quotes`. */

import { copyJson } from '../../src/lib/json/copy.ts';
import type { components, operations } from '../../src/routes/generated/types.ts';
import { createGroupQuote, listPositions } from './group-operations.ts';
import type { PublishedMarkets } from './markets.ts';
import { createQuote, findPlaces, getDrugNames, getPlan, listMarkets, toProblem } from './operations.ts';
import { readFrom } from './read-source.ts';
import { Reader } from './reader.ts';
import { searchDrugs } from './search-drugs.ts';

type Schemas = components['schemas'];
type Positions = operations['listPositions']['parameters'];

export type QuoteRequest = Schemas['QuoteRequest'];
export type Quote = Schemas['Quote'];
export type GroupQuoteRequest = Schemas['GroupQuoteRequest'];
export type GroupQuote = Schemas['GroupQuote'];
export type QuotePerson = Schemas['QuotePerson'];
export type QuoteItem = Schemas['QuoteItem'];
export type Subsidy = Schemas['Subsidy'];
export type Renewal = Schemas['Renewal'];
export type Plan = Schemas['Plan'];
export type PositionsRequest = Positions['path'] & Positions['query'];
export type MarketPositions = Schemas['MarketPositions'];
export type PlacesRequest = operations['findPlaces']['parameters']['query'];
export type Places = Schemas['Places'];
export type DrugNames = Schemas['DrugNames'];
/** Every other type of the API, such as `Schemas['Benefit']`. */
export type { Schemas };

export interface DrugSearchRequest {
  /** A brand or generic name, or its beginning, perhaps with a strength: `lipitor 20`. */
  readonly q: string;
  /** From 1 to 100. Defaults to 10. */
  readonly limit?: number | undefined;
}

/** A drug with the current products that fit the search. */
export type DrugMatch = DrugNames['items'][number] & {
  /** Whether it differs from what was typed: in spelling, strength, salt or form. */
  isInexact: boolean;
  /** Whether its first product is certainly the one meant. Otherwise, let the user choose. */
  isClear: boolean;
};

export interface PublishedMarket {
  state: string;
  planYear: number;
  /** Counts each variant. */
  planCount: number;
}

export interface OpenOptions {
  /** Downloads the files of a URL, in place of the global `fetch`. */
  readonly fetch?: ((url: string, init: RequestInit) => Promise<Response>) | undefined;
  /** Sent with every download. */
  readonly headers?: RequestInit['headers'];
  /** Closes the markets for good: downloads stop, and calls reject with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** The most memory that is kept between calls, by a generous estimate. Defaults to 128 MiB. */
  readonly maxBytes?: number | undefined;
}

/** An `Error` with the properties of the API's problem, such as `status`, `detail` and `errors`. */
export type Problem = Error & Schemas['Problem'];

/** What is thrown if a request is refused, or the plans cannot be read. */
export class ProblemError extends Error implements Problem {
  declare type: string;
  declare title: string;
  declare status: number;
  declare detail?: string;
  /** The counties to choose from, if the place is ambiguous. */
  declare counties?: NonNullable<Problem['counties']>;
  declare errors?: NonNullable<Problem['errors']>;

  constructor(problem: Schemas['Problem']) {
    const [first] = problem.errors ?? [];
    const fault =
      first === undefined || first.detail === problem.detail ? '' : ` ${first.pointer} ${first.detail}.`;
    super(`${problem.detail ?? problem.title}${fault}`);
    Object.assign(this, structuredClone(problem));
    // Not enumerable, so that `{ ...error }` is exactly the API's problem.
    Object.defineProperty(this, 'name', { value: 'ProblemError', writable: true, configurable: true });
  }
}

/** The plans of a published folder. Requests and answers are those of Planbase's API. Every method throws `ProblemError`. */
export interface Markets {
  /** When the plans last changed, as yyyy-MM-dd. */
  readonly date: string;
  /** When the site last checked its sources for changes, as yyyy-MM-dd. Undefined if it does not say. */
  readonly checked: string | undefined;
  /** What the licenses of the data require you to show. */
  readonly credits: readonly string[];
  /** `POST /v1/quotes`: the plans that a household can buy, with its tax credit. */
  quote(request: QuoteRequest): Promise<Quote>;
  /** `POST /v1/group-quotes`: small-group plans or an ICHRA for an employer's census. */
  groupQuote(request: GroupQuoteRequest): Promise<GroupQuote>;
  /** `GET /v1/markets/{state}/{planYear}/positions`: how a state's plans rank in each rating area. */
  positions(request: PositionsRequest): Promise<MarketPositions>;
  /** `GET /v1/places`: the counties that match a ZIP code, a city or a name. */
  places(request: PlacesRequest): Promise<Places>;
  /** `GET /v1/plans/{objectId}`: a whole plan, with its benefits and rates. */
  plan(objectId: string): Promise<Plan>;
  /** `GET /v1/drug-names`: every drug with the code that quotes take. */
  drugNames(): Promise<DrugNames>;
  /** The drugs that match a name despite a typo, best first. */
  searchDrugs(request: DrugSearchRequest): Promise<{ items: DrugMatch[] }>;
  /** The states and years that have plans: by state, and the newest year first. */
  list(): Promise<{ items: PublishedMarket[] }>;
  /** Moves to the latest published plans now, rather than within five minutes. If it fails, the current ones stay. */
  refresh(): Promise<void>;
}

/**
 * Opens a folder that `planbase publish` wrote, and follows its updates. Its files are loaded as they are needed. Throws
 * `ProblemError`.
 *
 * @param source a path or a URL, whose query is sent for every file. In a browser, a path is relative to the page
 */
export async function openMarkets(source: string | URL, options: OpenOptions = {}): Promise<Markets> {
  const { signal, maxBytes } = options;
  if (maxBytes !== undefined && !(typeof maxBytes === 'number' && maxBytes >= 0))
    throw new RangeError('maxBytes must be a number of bytes, 0 or more.');
  const reader = new Reader(readFrom(source, options), { maxBytes });

  async function run<Result>(work: () => Promise<Result>): Promise<Result> {
    signal?.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      signal?.throwIfAborted();
      throw new ProblemError(toProblem(error));
    }
  }
  /** Takes the request as text or bytes, because the caller may change its object while the answer waits. */
  const ask = <Answer, Input>(
    operation: (markets: PublishedMarkets, input: Input) => Promise<unknown>,
    input: Input,
  ) =>
    // The operations return what the contract says.
    run(() => reader.answer((markets) => operation(markets, input))).then(copyJson) as Promise<Answer>;

  const { manifest } = await run(() => reader.refresh());
  const readManifest = () => (reader.folder ?? { manifest }).manifest;
  return {
    get date() {
      return readManifest().date;
    },
    get checked() {
      return readManifest().checked;
    },
    get credits() {
      return [...readManifest().credits];
    },
    quote: (request) => ask(createQuote, toBody(request)),
    groupQuote: (request) => ask(createGroupQuote, toBody(request)),
    positions(request) {
      const { state = '', planYear = '', ...query } = { ...request };
      const path = { state: String(state), planYear: String(planYear) };
      return ask((markets, text) => listPositions(markets, path, text), toQuery(query));
    },
    places: (request) => ask(findPlaces, toQuery(request)),
    plan: (objectId) => ask(getPlan, String(objectId)),
    drugNames: () => ask(getDrugNames, ''),
    searchDrugs: (request) => ask(searchDrugs, toQuery(request)),
    list: () => ask(listMarkets, undefined),
    refresh: async () => void (await run(() => reader.refresh())),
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
