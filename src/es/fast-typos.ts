/**
 * Fuzzy clauses, which match typos, are compiled with the rewrite `constant_score`, which builds its automata again for
 * each segment of the index. `constant_score_boolean` builds them once, and has the same hits and scores. But it makes
 * a clause of each similar word in the dictionary, which all organizations share. So it may need much more memory, or
 * exceed the limit on clauses.
 */
import type { estypes } from '@elastic/elasticsearch';
import type { Query } from './client.ts';
import { expandingRewrite } from './cost/query-cost.ts';
import { measureSearch } from './cost/search-cost.ts';
import { toReservedBytes } from './cost/send-search.ts';
import { hasInnerHits } from './kinds.ts';
import { mapLeaves, mapValues } from './map-leaves.ts';

/**
 * Returns the search with the faster rewrite for its fuzzy clauses. Returns undefined if it has none, or if the faster
 * form could need more of the memory budget than the original search reserves.
 *
 * @param maxBytes the whole memory budget for searches
 */
export function toFastTypos(
  request: estypes.SearchRequest,
  shards: number,
  maxBytes = Number.POSITIVE_INFINITY,
): estypes.SearchRequest | undefined {
  let hasTypos = false;
  const fast = mapLeaves(request, (leaf) => {
    const expanding = toExpanding(leaf);
    hasTypos ||= expanding !== undefined;
    return expanding ?? leaf;
  });
  // For inner hits, Elasticsearch would list the similar words again for each hit.
  if (!hasTypos || hasInnerHits(request)) return undefined;
  const cost = measureSearch(fast, shards);
  const isCovered = toReservedBytes(cost) <= toReservedBytes(measureSearch(request, shards));
  // A search that is not cacheable is sent with a profile, which would list every similar word.
  return isCovered && cost.isCacheable && cost.bytes <= maxBytes ? fast : undefined;
}

function toExpanding({ fuzzy, multi_match }: Query): Query | undefined {
  // Planbase never compiles the shorthand of `fuzzy`, which has no options.
  if (fuzzy)
    return { fuzzy: mapValues(fuzzy, (options) => ({ ...Object(options), rewrite: expandingRewrite })) };
  if (multi_match?.fuzziness === undefined) return undefined;
  return { multi_match: { ...multi_match, fuzzy_rewrite: expandingRewrite } };
}
