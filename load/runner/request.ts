import type { Point, Tags } from './metrics.ts';

export interface Request {
  readonly method: string;
  readonly url: string;
  readonly body: string | null;
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** Other statuses count as failures. Default: 200 to 399. */
  readonly expected: readonly number[] | undefined;
  readonly tags: Tags;
}

/** As in k6, the status is 0 and the body null if there is no response. */
export interface Response {
  readonly status: number;
  readonly body: string | null;
  readonly headers: Readonly<Record<string, string>>;
  readonly error: string;
  readonly timings: { readonly duration: number };
}

/** Sends a request without following redirects, and measures it. */
export async function send(request: Request, onPoint: (point: Point) => void): Promise<Response> {
  const { method, url, expected } = request;
  const beganMs = performance.now();
  const response = await exchange(request);
  const duration = performance.now() - beganMs;
  const { status } = response;
  const isExpected = expected?.includes(status) ?? (status >= 200 && status < 400);
  const tags = {
    name: url,
    ...request.tags,
    method,
    status: `${status}`,
    expected_response: `${isExpected}`,
  };
  onPoint({ metric: 'http_reqs', value: 1, tags });
  onPoint({ metric: 'http_req_duration', value: duration, tags });
  onPoint({ metric: 'http_req_failed', value: Number(!isExpected), tags });
  return { ...response, timings: { duration } };
}

async function exchange({
  method,
  url,
  body,
  headers,
  timeoutMs,
}: Request): Promise<Omit<Response, 'timings'>> {
  try {
    const signal = AbortSignal.timeout(timeoutMs);
    const response = await fetch(url, { method, body, headers, signal, redirect: 'manual' });
    const named = [...response.headers].map(([name, value]) => [toHeaderName(name), value]);
    return {
      status: response.status,
      body: await response.text(),
      headers: Object.fromEntries(named),
      error: '',
    };
  } catch (error) {
    return { status: 0, body: null, headers: {}, error: String(error) };
  }
}

/** Like Go, and so k6, writes `change-token` as `Change-Token`. */
const toHeaderName = (name: string) => name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase());
