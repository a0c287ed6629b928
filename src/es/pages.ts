import type { estypes } from '@elastic/elasticsearch';
import { Failure } from '../lib/failure.ts';
import type { Query, Search } from './client.ts';
import type { Searcher } from './cost/send-search.ts';
import { requireSameTypes } from './live-fields.ts';
import { sendForPlanHits } from './plan-hits.ts';
import { mapSearchErrors } from './search-errors.ts';
import { sendWithFallbacks } from './send-with-fallbacks.ts';

type SearchRequest = NonNullable<Parameters<Search['search']>[0]>;

/**
 * Turns off the pre-filter phase. In it, Elasticsearch would first ask every shard whether it can have matches, for
 * each search that is sorted by a field. That costs a third of a search, and pays only with many shards.
 */
export const withoutFirstRound = { pre_filter_shard_size: 128 } as const;

/** One page of search results. */
export interface Page<Item> {
  readonly items: readonly Item[];
  /** Whether another page follows. */
  readonly more: boolean;
}

/** One page of hits, with what else the search requested. */
export interface Hits<Source> extends Page<estypes.SearchHit<Source>> {
  /** The number of all matches, if the request has `track_total_hits`. */
  readonly total: number | undefined;
  readonly aggregations: Readonly<Record<string, unknown>> | undefined;
}

/** Limits of one search. */
export interface PageBounds extends Searcher {
  /** Number of hits. */
  readonly limit: number;
  readonly timeoutMs: number;
}

/**
 * Returns the first hits of a sorted search, complete from all shards. Throws `Failure('unavailable')`, also after
 * `timeoutMs`.
 *
 * @typeParam Source the type of `_source` in this index
 * @param needsOnlyPlanHits whether to use `sendForPlanHits`, whose hits have more fields than were asked for
 */
export async function readHits<Source>(
  search: Search,
  { limit, timeoutMs, ...searcher }: PageBounds,
  request: SearchRequest,
  needsOnlyPlanHits = false,
): Promise<Hits<Source>> {
  if (request.index === search.names.plans) requireSameTypes(search, request);
  const sent = {
    track_total_hits: false,
    ...request,
    size: limit + 1,
    timeout: `${timeoutMs}ms`,
    allow_partial_search_results: false,
    ...withoutFirstRound,
  };
  const send = (each: SearchRequest) => sendWithFallbacks<Source>(search, each, searcher);
  const answer = await mapSearchErrors(needsOnlyPlanHits ? sendForPlanHits(sent, send) : send(sent));
  if (answer.timed_out) throw new Failure('unavailable', 'The search took too long. Try again.');
  const { hits, total } = answer.hits;
  return {
    items: hits.slice(0, limit),
    more: hits.length > limit,
    total: typeof total === 'object' ? total.value : total,
    aggregations: answer.aggregations,
  };
}

/** Counts how many of the documents that a query finds match each clause. Throws like `readHits`. */
export async function countEach(
  search: Search,
  query: Query,
  clauses: readonly Query[],
  bounds: Omit<PageBounds, 'limit'>,
): Promise<number[]> {
  const aggs = { each: { filters: { filters: [...clauses] } } };
  const request = { index: search.names.plans, query, aggs, _source: false };
  const { aggregations } = await readHits(search, { ...bounds, limit: 0 }, request);
  // The cast states the documented result shape of a `filters` aggregation with a list of filters.
  const each = aggregations?.['each'] as { readonly buckets: readonly { doc_count: number }[] } | undefined;
  return clauses.map((_, at) => each?.buckets[at]?.doc_count ?? 0);
}
