import { ExplainedError } from '../../src/lib/explained-error.ts';
import { throwUnreachable } from '../../src/terminal/unreachable.ts';
import type { ConsoleRequest } from './parse.ts';

export interface Destination {
  readonly url: string;
  /** Token for the API; undefined for Elasticsearch. */
  readonly token: string | undefined;
}

export interface ConsoleResponse {
  readonly status: number;
  /** Parsed if it is JSON, otherwise text. */
  readonly body: unknown;
  readonly tookMs: number;
}

const timeoutMs = 30_000;
const search = /^(?:[^/]+\/)?_search\/?$/;

/** Sends a request. For the API, `_search` becomes `POST /v1/search`, and the name of an index is ignored. */
export async function send(request: ConsoleRequest, { url, token }: Destination): Promise<ConsoleResponse> {
  const { method, path, body } = token === undefined ? forElasticsearch(request) : forApi(request);
  const begin = performance.now();
  const response = await fetch(`${url.replace(/\/$/, '')}/${path}`, {
    method,
    headers: {
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
      ...(body !== undefined && { 'content-type': 'application/json' }),
    },
    ...(body !== undefined && { body }),
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((cause) => throwUnreachable(url, cause));
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.includes('json') === true;
  return {
    status: response.status,
    body: isJson && text !== '' ? JSON.parse(text) : text,
    tookMs: performance.now() - begin,
  };
}

/** Converts a GET with a body to POST: fetch forbids it, and Elasticsearch treats both alike. */
function forElasticsearch(request: ConsoleRequest): ConsoleRequest {
  return request.method === 'GET' && request.body !== undefined ? { ...request, method: 'POST' } : request;
}

function forApi(request: ConsoleRequest): ConsoleRequest {
  const { method, path, line, body } = request;
  const [route = ''] = path.split('?', 1);
  if (search.test(route)) {
    const parameters = new URLSearchParams(path.slice(route.length));
    return { ...request, method: 'POST', path: 'v1/search', body: toSearchBody(request, parameters) };
  }
  if (!path.startsWith('v1/'))
    throw new ExplainedError(
      `The API has no ${path} (line ${line}): use _search or a path under /v1, or --direct for Elasticsearch.`,
    );
  if (body !== undefined && (method === 'GET' || method === 'HEAD'))
    throw new ExplainedError(`${method} ${path} (line ${line}) cannot have a body. Remove it, or use POST.`);
  return request;
}

/** Elasticsearch also takes some options of a search from the URL. Responses are always pretty. */
function toSearchBody({ body = '{}', line }: ConsoleRequest, parameters: URLSearchParams): string {
  parameters.delete('pretty');
  if (parameters.size === 0) return body;
  const options = [...parameters].map(([name, value]) => {
    if (['size', 'from'].includes(name) && /^\d+$/.test(value)) return [name, Number(value)];
    throw new ExplainedError(
      `The API has no ${name}=${value} (line ${line}): write the search in the body, or use --direct for Elasticsearch.`,
    );
  });
  return JSON.stringify({ ...JSON.parse(body), ...Object.fromEntries(options) });
}
