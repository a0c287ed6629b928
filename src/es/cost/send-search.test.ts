import { expect, test } from 'bun:test';
import type { Search } from '../client.ts';
import { sendSearch } from './send-search.ts';

test('the refusal of a costly search names the way to page that each route accepts', async () => {
  // The search is refused before it is sent, so it needs no connection.
  const search = { shards: 1, budget: { maxBytes: 1 } } as Search;
  const request = { from: 9000, query: { wildcard: { planName: { value: '*a???????' } } } };
  const searcher = { owner: 'example.com', signal: new AbortController().signal, readsOldSnapshot: true };
  await expect(sendSearch(search, request, searcher)).rejects.toThrow(
    'search_after in /v1/elastic, or with paged in /v1/search',
  );
});
