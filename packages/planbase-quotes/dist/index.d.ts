import type { components, operations } from './contract.js';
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
}
/**
 * Opens a folder that `planbase publish` wrote. Its files are loaded as they are needed, and kept. Throws `Problem`.
 *
 * @param source a path or a URL. In a browser, a path is relative to the page
 */
export declare function openMarkets(source: string | URL): Promise<Markets>;
export {};
