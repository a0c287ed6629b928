import type { Query, Search } from './client.ts';

/** The aggregation key for documents that lack the field `bucket`. Planbase writes no such documents. */
const noBucket = -1;

/** The size of the `terms` aggregation. It exceeds the number of distinct `bucket` values, so none is left out. */
const maxBuckets = 10_000;

/** The number of documents that searches see, and the sum of their checksums. */
interface SeenSum {
  readonly count: number;
  readonly checksums: number;
}

interface Bucket {
  readonly key: number;
  readonly doc_count: number;
  readonly checksums: { readonly value: number };
}

/**
 * Counts an index's documents and adds up their checksums, for each value of `bucket`: the group of plans that a
 * document's plan belongs to. Throws if a shard does not answer.
 */
export async function sumBuckets(search: Search, index: string): Promise<ReadonlyMap<number, SeenSum>> {
  const { timed_out: isIncomplete, aggregations } = await search.search({
    index,
    size: 0,
    track_total_hits: false,
    allow_partial_search_results: false,
    aggs: {
      by: {
        terms: { field: 'bucket', size: maxBuckets, missing: noBucket },
        aggs: { checksums: { sum: { field: 'checksum' } } },
      },
    },
  });
  if (isIncomplete) throw new Error(`the aggregation over ${index} took too long`);
  // The answer to this aggregation has this shape.
  const { by } = (aggregations ?? {}) as {
    readonly by: { readonly buckets: readonly Bucket[] };
  };
  return new Map(
    by.buckets.map(({ key, doc_count, checksums }) => [
      key,
      { count: doc_count, checksums: checksums.value },
    ]),
  );
}

/** Finds the documents in these buckets. */
export function inBuckets(buckets: readonly number[]): Query {
  const own = { terms: { bucket: buckets.filter((bucket) => bucket !== noBucket) } };
  const none = { bool: { must_not: [{ exists: { field: 'bucket' } }] } };
  return { bool: { should: buckets.includes(noBucket) ? [own, none] : [own] } };
}
