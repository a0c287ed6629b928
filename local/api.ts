import { toRevision } from '../src/lib/entity-tag.ts';

/** An API as a client uses it. */
export interface Api {
  readonly url: string;
  readonly token: string;
}

export interface Request {
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly withinMs?: number;
}

export interface Answer {
  readonly status: number;
  readonly text: string;
  readonly headers: Headers;
  /** The revision of the plan that was written or read. */
  readonly revision: number | undefined;
}

const defaultMs = 30_000;

/** Sends a request once. Rejects if there is no complete response in time. */
export async function call(api: Api, method: string, path: string, request: Request = {}): Promise<Answer> {
  const { body, headers, withinMs = defaultMs } = request;
  const response = await fetch(new URL(path, api.url), {
    method,
    headers: {
      authorization: `Bearer ${api.token}`,
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...headers,
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(withinMs),
  });
  const revision = response.headers.get('change-token') ?? response.headers.get('etag');
  return {
    status: response.status,
    text: await response.text(),
    headers: response.headers,
    revision: revision === null ? undefined : toRevision(revision),
  };
}

/** Reads a resource. Returns undefined if there is none, and throws for any other error. */
export async function read(api: Api, path: string, request?: Request): Promise<Answer | undefined> {
  const answer = await call(api, 'GET', path, request);
  if (answer.status === 404) return undefined;
  if (answer.status === 200) return answer;
  throw new Error(`GET ${path} returned ${answer.status}: ${answer.text}`);
}

/** Reads all pages of a list, which is empty if it does not exist. */
export async function readList<Item>(api: Api, path: string): Promise<Item[]> {
  const items: Item[] = [];
  for (let next: string | undefined = path; next !== undefined;) {
    const page: Answer | undefined = await read(api, next);
    if (page === undefined) break;
    // All pages in the contract have `items`.
    items.push(...(JSON.parse(page.text) as { items: Item[] }).items);
    next = /^<([^>]+)>; rel="next"$/.exec(page.headers.get('link') ?? '')?.[1];
  }
  return items;
}

const concurrency = 16;

/** Like `Promise.all(items.map(work))`, with a limited number of items at a time. */
export async function mapEach<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const rest = items.entries();
  const worker = async (): Promise<void> => {
    for (const [index, item] of rest) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
  return results;
}
