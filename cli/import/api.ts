import { readReason } from '../../src/lib/describe-problem.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { fetchWithRetries } from '../../src/lib/fetch-with-retries.ts';
import { throwUnreachable } from '../../src/terminal/unreachable.ts';
import { PlanFile } from './read-plans.ts';
import { maxLineBytes } from './sender.ts';

/** An API, and tokens for it. */
export interface Api {
  readonly url: string;
  readonly newToken: () => Promise<string>;
  /** Whether `newToken` can replace an expired token. */
  readonly renewable: boolean;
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
  throw new ExplainedError(`${url}${path} responded ${response.status}: ${await readReason(response)}`);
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

/** Yields the lines of an export without its marks. Throws a ExplainedError if it is incomplete. */
export async function* readExport(api: Api, signal: AbortSignal, query = ''): AsyncGenerator<Uint8Array> {
  const { body } = await get(api, `/v1/exports?hasMarks=true${query}`, signal);
  const file = new PlanFile(body ?? new Blob().stream(), 0, maxLineBytes);
  try {
    for await (const { bytes } of file.lines()) if (bytes !== undefined) yield bytes;
  } catch (cause) {
    signal.throwIfAborted();
    throw new ExplainedError(`The export was interrupted: ${toReason(cause)}. Run the command again.`, {
      cause,
    });
  }
  if (!file.isComplete) throw new ExplainedError('The export is incomplete. Run the command again.');
}
