import type { estypes } from '@elastic/elasticsearch';
import { Failure } from '../../lib/failure.ts';
import type { Search } from '../client.ts';
import { type Searcher, sendSearch } from '../cost/send-search.ts';
import { rewriteJoins } from './rewrite.ts';

/**
 * Like `sendSearch`, but with as few joins as possible.
 *
 * @param hasTokens tells whether all plans that the search reads have tokens; only asked if they would help
 */
export async function sendRewritten<Source>(
  search: Search,
  request: estypes.SearchRequest,
  searcher: Searcher,
  hasTokens = search.hasTokens,
): Promise<estypes.SearchResponse<Source>> {
  const rewritten = rewriteJoins(request);
  if (Bun.deepEquals(rewritten, request) || !hasTokens()) return sendSearch(search, request, searcher);
  try {
    return await sendSearch(search, rewritten, searcher);
  } catch (error) {
    // Ranges of tokens take memory. That must not refuse a search that fits the budget with its joins.
    const isTooCostly = error instanceof Failure && error.code === 'malformed-parameter';
    if (!isTooCostly) throw error;
    return sendSearch(search, request, searcher);
  }
}
