import type { Search } from '../../../src/es/client.ts';
import { ofOrg } from '../../../src/es/lists/clauses.ts';
import { type Page, type PageBounds, readHits } from '../../../src/es/pages.ts';
import { soldIn } from '../../../src/es/places.ts';

interface CountyFilter {
  readonly org: string | undefined;
  readonly county: string;
  readonly planYear: number | undefined;
  /** The last id of the page before. */
  readonly after: string | undefined;
  /**
   * The codes of the plan variants, such as `04`, for which the results have `isMarked` set. A variant is one version
   * of a marketplace plan, such as one with reduced cost sharing.
   */
  readonly marked: readonly string[];
}

interface CountyPlan {
  readonly objectId: string;
  readonly planYear: number | undefined;
  readonly isMarked: boolean;
}

/** Finds the plans that are sold anywhere in a county, sorted by ID. Throws like `readHits`. */
export async function findCountyPlans(
  search: Search,
  { org, county, planYear, after, marked }: CountyFilter,
  bounds: PageBounds,
): Promise<Page<CountyPlan>> {
  const filter = [...ofOrg(org), soldIn(county), ...(planYear === undefined ? [] : [{ term: { planYear } }])];
  const should = { terms: { attributes: marked.map((variant) => `variant:${variant}`), _name: 'marked' } };
  const { items, more } = await readHits(search, bounds, {
    index: search.names.plans,
    // Next to a `filter`, `should` excludes no plan. It only shows in `matched_queries` which plans are marked.
    query: { bool: { filter, should } },
    sort: ['objectId'],
    ...(after !== undefined && { search_after: [after] }),
    // Stored fields, even the id alone, would have to be decompressed for each hit.
    stored_fields: '_none_',
    docvalue_fields: ['objectId', 'planYear'],
  });
  return {
    items: items.map(({ fields = {}, matched_queries }) => ({
      objectId: fields['objectId'][0],
      planYear: fields['planYear']?.[0],
      isMarked: matched_queries !== undefined,
    })),
    more,
  };
}

const maxYears = 100;

/**
 * Counts the plans that are sold anywhere in a county, by year; those without one count for the year 0. Returns undefined if
 * there are too many years. Throws like `readHits`.
 */
export async function countCountyPlans(
  search: Search,
  { org, county }: Pick<CountyFilter, 'org' | 'county'>,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<ReadonlyMap<number, number> | undefined> {
  const request = {
    index: search.names.plans,
    query: { bool: { filter: [...ofOrg(org), soldIn(county)] } },
    aggs: { years: { terms: { field: 'planYear', size: maxYears + 1, missing: 0 } } },
    stored_fields: '_none_',
  };
  const { aggregations } = await readHits(search, { ...bounds, limit: 0 }, request);
  // The cast states the result shape of the aggregation `years`.
  const years = aggregations?.['years'] as { buckets: { key: number; doc_count: number }[] } | undefined;
  if (years === undefined || years.buckets.length > maxYears) return undefined;
  return new Map(years.buckets.map(({ key, doc_count }) => [key, doc_count]));
}
