import type { Search } from '../../../src/es/client.ts';
import { ofOrg } from '../../../src/es/lists/clauses.ts';
import { type PageBounds, readHits } from '../../../src/es/pages.ts';
import { soldIn } from '../../../src/es/places.ts';

const maxYears = 20;

interface YearsAggregation {
  readonly doc_count: number;
  readonly years: { readonly buckets: readonly { readonly key: number }[] };
}

/** Returns the plan years, newest first, of each county in which plans are sold. Throws `Failure('unavailable')`. */
export async function findCountyYears(
  search: Search,
  org: string | undefined,
  counties: readonly string[],
  bounds: Omit<PageBounds, 'limit'>,
): Promise<ReadonlyMap<string, number[]>> {
  if (counties.length === 0) return new Map();
  const filters = Object.fromEntries(counties.map((county) => [county, soldIn(county)]));
  const years = { terms: { field: 'planYear', size: maxYears, order: { _key: 'desc' as const } } };
  const request = {
    index: search.names.plans,
    query: { bool: { filter: [...ofOrg(org), { term: { relation: 'plan' } }] } },
    aggs: { counties: { filters: { filters }, aggs: { years } } },
  };
  const { aggregations } = await readHits(search, { ...bounds, limit: 0 }, request);
  // The cast states the result shape of the aggregation `counties`.
  const found = aggregations?.['counties'] as { buckets: Record<string, YearsAggregation> } | undefined;
  const sold = Object.entries(found?.buckets ?? {}).filter(([, bucket]) => bucket.doc_count > 0);
  return new Map(sold.map(([county, bucket]) => [county, bucket.years.buckets.map(({ key }) => key)]));
}
