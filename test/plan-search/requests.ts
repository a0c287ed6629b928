import { api, call } from '../support/planbase.ts';

/** Returns the body of an `_msearch` for these searches. */
export const toLines = (searches: readonly object[], header: object = { index: 'plans' }): string =>
  searches.map((search) => `${JSON.stringify(header)}\n${JSON.stringify(search)}\n`).join('');

/** Returns functions that call the routes below `/v1/elastic` with a caller's headers, and read the answers. */
export function openElastic(authorized: Record<string, string>, base = api) {
  async function send(method: string, path: string, body?: unknown, headers: Record<string, string> = {}) {
    const response = await call(method, `/v1/elastic${path}`, {
      base,
      body,
      headers: { ...authorized, ...headers },
    });
    const text = await response.text();
    return { status: response.status, headers: response.headers, text, body: JSON.parse(text || 'null') };
  }
  const search = (body: unknown, headers?: Record<string, string>) =>
    send('POST', '/plans/_search', body, headers);
  async function listHits(body: object, headers?: Record<string, string>) {
    const answer = await search(body, headers);
    if (answer.status !== 200) throw new Error(`the search got ${answer.status}: ${answer.text}`);
    return answer.body.hits.hits;
  }
  return { send, search, listHits };
}
