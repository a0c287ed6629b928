/** Searchkit shows a bucket's `key` as text, and sends that text back when a customer checks the value. */
import type { ElasticsearchResponseBody } from 'searchkit';

interface Bucket {
  readonly key: string | number | boolean;
  /** A date as text. Its `key` is in milliseconds. */
  readonly key_as_string?: string;
  readonly doc_count: number;
}

/** Gives each facet one bucket for each text. The number 4 and the text "4" become one, because checking 4 finds both. */
export function withTextKeys(result: ElasticsearchResponseBody): ElasticsearchResponseBody {
  // The catalog's only aggregations are the `terms` of its facets.
  const facets = (result.aggregations ?? {}) as Record<string, { buckets: Bucket[] }>;
  const merged = Object.entries(facets).map(([field, { buckets }]) => [
    field,
    { buckets: mergeByText(buckets) },
  ]);
  return { ...result, aggregations: Object.fromEntries(merged) };
}

function mergeByText(buckets: Bucket[]): Bucket[] {
  const counts = new Map<string, number>();
  for (const { key, key_as_string: text = String(key), doc_count } of buckets)
    counts.set(text, (counts.get(text) ?? 0) + doc_count);
  return Array.from(counts, ([key, doc_count]) => ({ key, doc_count }));
}
