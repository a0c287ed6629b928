/**
 * Query has two searches. Each is kept as one text, which is also in the page's address: a search for objects is only its
 * body, and a search for plans has its request line above that.
 */

export const planSearchPath = '/v1/elastic/plans/_search';

const requestLine = `POST ${planSearchPath}\n`;

export const toPlanSearch = (body: string): string => requestLine + body;

/** Returns what is sent for a search. */
export function toRequest(search: string): { readonly path: string; readonly body: string } {
  if (search.startsWith(requestLine)) return { path: planSearchPath, body: search.slice(requestLine.length) };
  return { path: '/v1/search', body: search };
}
