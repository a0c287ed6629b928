import { throwUnreachable } from '../../local/unreachable.ts';
import { readAdvice, type SearchAdvice } from '../../packages/planbase-client/advice.ts';
import { toOrgHeaders } from '../../packages/planbase-client/organization.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type ConsoleRequest, toSearchBody } from '../../src/lib/kibana-console.ts';
import { refuseWrongUrl } from '../wrong-url.ts';

export interface Destination {
  readonly url: string;
  /** Token for the API; undefined for Elasticsearch. */
  readonly token: string | undefined;
  /** The organization in which requests to the API act. */
  readonly org?: string | undefined;
}

export interface ConsoleResponse extends Partial<SearchAdvice> {
  readonly status: number;
  /** Parsed if it is JSON, otherwise text. */
  readonly body: unknown;
  readonly tookMs: number;
}

const timeoutMs = 30_000;

/** Sends a request. For the API, `_search` becomes `POST /v1/search`, and the name of an index is ignored. */
export async function send(
  request: ConsoleRequest,
  { url, token, org }: Destination,
): Promise<ConsoleResponse> {
  const { method, path, body } = token === undefined ? forElasticsearch(request) : forApi(request);
  const begin = performance.now();
  const response = await fetch(`${url.replace(/\/$/, '')}/${path}`, {
    method,
    headers: {
      ...(token !== undefined && { authorization: `Bearer ${token}`, ...toOrgHeaders(org) }),
      ...(body !== undefined && { 'content-type': 'application/json' }),
    },
    ...(body !== undefined && { body }),
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((cause) => throwUnreachable(url, cause));
  if (token !== undefined) await refuseWrongUrl(url, response);
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.includes('json') === true;
  return {
    status: response.status,
    body: isJson && text !== '' ? JSON.parse(text) : text,
    tookMs: performance.now() - begin,
    ...readAdvice(response),
  };
}

/** Converts a GET with a body to POST: fetch forbids it, and Elasticsearch treats both alike. */
function forElasticsearch(request: ConsoleRequest): ConsoleRequest {
  return request.method === 'GET' && request.body !== undefined ? { ...request, method: 'POST' } : request;
}

function forApi(request: ConsoleRequest): ConsoleRequest {
  const { method, path, line, body } = request;
  const search = toSearchBody(request, ', or use --direct for Elasticsearch');
  if (search !== undefined) return { ...request, method: 'POST', path: 'v1/search', body: search };
  if (path.startsWith('v1/elastic/')) return forElasticsearch(request);
  if (!path.startsWith('v1/'))
    throw new ExplainedError(
      `The API has no ${path} (line ${line}): use _search or a path under /v1, or --direct for Elasticsearch.`,
    );
  if (body !== undefined && (method === 'GET' || method === 'HEAD'))
    throw new ExplainedError(`${method} ${path} (line ${line}) cannot have a body. Remove it, or use POST.`);
  return request;
}
