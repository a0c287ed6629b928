import type { Send } from '../../src/insurance/plan-files/change-sets/history.ts';
import { type MarketName, toMarketPath } from '../../src/insurance/plan-files/declarations.ts';
import { readReason } from '../../src/lib/describe-problem.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { fetchWithRetries } from '../../src/lib/fetch-with-retries.ts';
import { throwUnreachable } from '../../src/terminal/unreachable.ts';

/** An API, and tokens for it. */
export interface Api {
  readonly url: string;
  readonly newToken: () => Promise<string>;
  /** Whether `newToken` can replace an expired token. */
  readonly renewable: boolean;
}

/** The token does not permit a request. Unlike an outage, that does not pass. */
export class DeniedError extends ExplainedError {}

export const isDenied = ({ status }: Response): boolean => status === 401 || status === 403;

export async function toRefusal(
  { url }: Pick<Api, 'url'>,
  path: string,
  response: Response,
): Promise<ExplainedError> {
  const message = `${url}${path} responded ${response.status}: ${await readReason(response)}`;
  return isDenied(response) ? new DeniedError(message) : new ExplainedError(message);
}

/** Sends a GET request. Throws a ExplainedError unless it succeeds, or has one of the expected statuses. */
export async function get(
  { url, newToken }: Api,
  path: string,
  signal: AbortSignal,
  expected: readonly number[] = [],
  otherHeaders: Readonly<Record<string, string>> = {},
): Promise<Response> {
  const headers = { authorization: `Bearer ${await newToken()}`, ...otherHeaders };
  const response = await fetch(url + path, { headers, signal }).catch((cause) => {
    signal.throwIfAborted();
    return throwUnreachable(url, cause);
  });
  if (response.ok || expected.includes(response.status)) return response;
  throw await toRefusal({ url }, path, response);
}

/** Sends a request that is safe to repeat, again during short outages. Throws a ExplainedError if nothing responds. */
export function send(
  api: Api,
  method: string,
  path: string,
  value: unknown,
  signal: AbortSignal,
  otherHeaders: Readonly<Record<string, string>> = {},
): Promise<Response> {
  const body = value === undefined ? null : JSON.stringify(value);
  const headers = { ...(body !== null && { 'content-type': 'application/json' }), ...otherHeaders };
  return fetchWithRetries({
    url: api.url + path,
    makeInit: async () => ({
      method,
      headers: { authorization: `Bearer ${await api.newToken()}`, ...headers },
      body,
    }),
    read: async (response) => response,
    giveUp: ({ response, cause }) => response ?? throwUnreachable(api.url, cause),
    signal,
  });
}

export const toSend =
  (api: Api, signal: AbortSignal): Send =>
  (method, path, body, headers) =>
    send(api, method, path, body, signal, headers);

/** Requests a market's declaration with its `optionalPlans`, or without them from an API that refuses the parameter. */
export async function requestMarket(
  request: (path: string) => Promise<Response>,
  market: MarketName,
): Promise<Response> {
  const response = await request(`${toMarketPath(market)}&hasOptionalPlans=true`);
  return response.status === 400 ? await request(toMarketPath(market)) : response;
}
