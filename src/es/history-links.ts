/** Reads how revisions follow each other, without their plans, as of the last refresh. Throws `Failure('unavailable')`. */

import { toId } from '../keys.ts';
import type { Search } from './client.ts';
import { type HistoryDocument, type HistorySummary, hasPlanId } from './history-index.ts';
import { mapSearchErrors } from './search-errors.ts';

/** A revision's place among the commits of the whole store. */
export type Commit = Pick<HistoryDocument, 'plan' | 'revision' | 'previous' | 'operation'>;

type SearchRequest = NonNullable<Parameters<Search['search']>[0]>;

/** Yields pages of hits, the highest revision first. */
async function* readPages(search: Search, request: SearchRequest & { readonly size: number }) {
  for (let before: number | undefined; ;) {
    const { hits } = await mapSearchErrors(
      search.search<HistorySummary>({
        ...request,
        index: search.names.history,
        sort: [{ revision: 'desc' }],
        ...(before !== undefined && { search_after: [before] }),
        track_total_hits: false,
        allow_partial_search_results: false,
      }),
    );
    yield hits.hits;
    if (hits.hits.length < request.size) return;
    before = Number(hits.hits.at(-1)?.sort?.[0]);
  }
}

/** Turns off stored fields, because Elasticsearch would decompress the whole plan even to return only its ID. */
const withoutSource = { stored_fields: '_none_', _source: false } as const;

/** Returns 0 if the history is empty. */
export async function readHighestRevision(search: Search): Promise<number> {
  const { value: hits } = await readPages(search, { ...withoutSource, size: 1 }).next();
  return Number(hits?.[0]?.sort?.[0] ?? 0);
}

/** Yields the commits above `after`, and up to `upTo`, the highest revision first. */
export async function* readCommits(search: Search, after: number, upTo: number): AsyncGenerator<Commit[]> {
  const request = {
    ...withoutSource,
    size: 5_000,
    query: { range: { revision: { gt: after, lte: upTo } } },
    docvalue_fields: ['plan', 'previous', 'operation'],
  };
  for await (const hits of readPages(search, request)) {
    yield hits.map(({ sort, fields = {} }) => ({
      revision: Number(sort?.[0]),
      plan: String(fields['plan']),
      previous: Number(fields['previous']),
      operation: String(fields['operation']),
    }));
  }
}

/**
 * Returns all revisions of the plans with these IDs, or with the IDs in these keys. It reads their sources, because only
 * those have `base`.
 */
export async function readSummaries(search: Search, plans: readonly string[]): Promise<HistorySummary[]> {
  const request = {
    size: 500,
    query: hasPlanId(plans.map(toId), undefined),
    _source_excludes: ['body', 'sources'],
  };
  const summaries: HistorySummary[] = [];
  for await (const hits of readPages(search, request))
    summaries.push(...hits.flatMap(({ _source }) => _source ?? []));
  return summaries;
}
