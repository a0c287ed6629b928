import { expect, test } from 'bun:test';
import { fetchWithRetries, type Repeatable } from '../../compat/1.1/src/lib/fetch-with-retries.ts';

/** Answers with these statuses in turn, and keeps the token of each request. */
function serve(...statuses: number[]) {
  const tokens: (string | null)[] = [];
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: ({ headers }) =>
      new Response('', { status: statuses[tokens.push(headers.get('authorization')) - 1] ?? 200 }),
  });
  let issued = 0;
  const request: Repeatable<string> = {
    url: server.url.href,
    makeInit: async () => ({ headers: { authorization: String(++issued) } }),
    read: async ({ status }) => `read ${status}`,
    giveUp: ({ response, cause }) => `gave up after ${response?.status ?? (cause && 'an error')}`,
  };
  return { tokens, request, [Symbol.asyncDispose]: () => server.stop(true) };
}

test('a request is repeated through an outage, each time with a new token', async () => {
  await using api = serve(408, 429, 502, 503, 504);
  expect(await fetchWithRetries(api.request, [0, 0, 0, 0, 0])).toBe('read 200');
  expect(api.tokens).toEqual(['1', '2', '3', '4', '5', '6']);
});

test('a 500 and an expected status are returned without a retry', async () => {
  await using api = serve(500, 503);
  expect(await fetchWithRetries(api.request)).toBe('read 500');
  expect(await fetchWithRetries({ ...api.request, expected: [503] })).toBe('read 503');
});

test('a response that is incomplete or breaks off is requested again, but other errors end the request', async () => {
  await using api = serve();
  const results = [undefined, new TypeError('lost'), new Error('signed out')];
  const read = async () => {
    const result = results.shift();
    if (result !== undefined) throw result;
    return result;
  };
  await expect(fetchWithRetries({ ...api.request, read }, [0, 0, 0])).rejects.toThrow('signed out');
  expect(api.tokens).toHaveLength(3);
});

test("the caller's handler decides the result once all retries have failed", async () => {
  await using api = serve(502, 503);
  expect(await fetchWithRetries(api.request, [0])).toBe('gave up after 503');
  await api[Symbol.asyncDispose]();
  expect(await fetchWithRetries(api.request, [0])).toBe('gave up after an error');
});

test('an abort ends the wait for the next attempt', async () => {
  await using api = serve();
  const stop = new AbortController();
  const read = async () => void setImmediate(() => stop.abort(new Error('interrupted')));
  const request = { ...api.request, read, signal: stop.signal };
  await expect(fetchWithRetries(request, [3_600_000])).rejects.toThrow('interrupted');
  expect(api.tokens).toHaveLength(1);
});

test('a patient request waits for Retry-After, until its signal ends that', async () => {
  let requests = 0;
  const fetch = () =>
    new Response('', { status: ++requests > 1 ? 200 : 429, headers: { 'retry-after': '60' } });
  await using server = Bun.serve({ hostname: '127.0.0.1', port: 0, fetch });
  await using api = serve();
  const request = {
    ...api.request,
    url: server.url.href,
    maxWaitMs: 60_000,
    signal: AbortSignal.timeout(300),
  };
  await expect(fetchWithRetries(request, [0])).rejects.toThrow();
  expect(requests).toBeLessThan(2);
  requests = 0;
  expect(await fetchWithRetries({ ...request, maxWaitMs: 1, signal: undefined }, [0])).toBe('read 200');
});
