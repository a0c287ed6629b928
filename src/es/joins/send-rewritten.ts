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
    // A range of tokens can take more memory than the join that it replaces. If the rewritten search is refused as too
    // costly, the original may still fit the budget, so try that.
    const isTooCostly = error instanceof Failure && error.code === 'malformed-parameter';
    if (!isTooCostly) throw error;
    return sendSearch(search, request, searcher);
  }
}
