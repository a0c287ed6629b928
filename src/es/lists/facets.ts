/** Counts facet values. Each count is the number of plans that the filter of the same name lists for that value. */
import type { Query, Search } from '../client.ts';
import { countEach, type Hits, type PageBounds } from '../pages.ts';
import { hasLabel, type Label, listFiltersFor, toKey } from './labels.ts';

/** The fields whose values can be counted. */
export type Facet = 'planYear' | Label;

export interface FacetValue {
  readonly value: string;
  readonly count: number;
}

/** The result of a `terms` aggregation; none if the index lacks the field. */
type Terms =
  | {
      readonly buckets: readonly { readonly key: string | number; readonly doc_count: number }[];
      readonly sum_other_doc_count: number;
    }
  | undefined;

/** Maximum number of values of a facet. */
const maxValues = 50;
/** The most distinct values to read for a facet. It exceeds both the possible plan years and the insurers in the US. */
export const maxSpellings = 1_100;

/** Returns the aggregations that `readFacets` needs. */
export const countValues = (facets: readonly Facet[]) =>
  Object.fromEntries(facets.map((field) => [field, { terms: { field, size: maxSpellings } }]));

export const readValues = (aggregation: unknown): FacetValue[] =>
  ((aggregation as Terms)?.buckets ?? []).map(({ key, doc_count: count }) => ({ value: String(key), count }));

/** Returns the facets of the plans that a query has found. Throws like `readHits`. */
export async function readFacets(
  search: Search,
  query: Query,
  facets: readonly Facet[],
  { aggregations }: Hits<unknown>,
  bounds: PageBounds,
): Promise<Partial<Record<Facet, FacetValue[]>>> {
  const found: Partial<Record<Facet, FacetValue[]>> = {};
  for (const facet of facets) {
    const terms = aggregations?.[facet] as Terms;
    const values = uniteSpellings(facet, readValues(terms)).slice(0, maxValues);
    // If the aggregation left values out, count again, because they may include a rare spelling of a frequent value.
    found[facet] = terms?.sum_other_doc_count ? await recount(search, query, facet, values, bounds) : values;
  }
  return found;
}

const byCount = (a: FacetValue, b: FacetValue) => b.count - a.count;

/** Adds up the spellings that a filter treats as one value, such as "HMO" and "hmo", under the most frequent one. */
function uniteSpellings(facet: Facet, spellings: readonly FacetValue[]): FacetValue[] {
  const united = new Map<string, FacetValue>();
  for (const spelling of spellings) {
    for (const filter of listFiltersFor(facet, spelling.value)) {
      const { value = filter, count = 0 } = united.get(toKey(filter)) ?? {};
      united.set(toKey(filter), { value, count: count + spelling.count });
    }
  }
  return [...united.values()].sort(byCount);
}

async function recount(
  search: Search,
  query: Query,
  facet: Facet,
  values: readonly FacetValue[],
  bounds: PageBounds,
): Promise<FacetValue[]> {
  const counts = await countEach(
    search,
    query,
    values.map(({ value }) => hasLabel(facet, value)),
    bounds,
  );
  return values
    .map(({ value }, at) => ({ value, count: counts[at] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort(byCount);
}
