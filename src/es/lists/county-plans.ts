/** Finds the plans that are sold anywhere in a county. Both functions throw like `readHits`. */
import type { Query, Search } from '../client.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { anyOf, ofOrg } from './clauses.ts';

function soldIn(org: string, county: string): Query[] {
  const query = anyOf([
    { term: { 'premiums.places': county } },
    { prefix: { 'premiums.places': `${county}/` } },
  ]);
  return [...ofOrg(org), { nested: { path: 'premiums', query, ignore_unmapped: true } }];
}

/** Returns at most `bounds.limit` ids. */
export async function findPlanIds(
  search: Search,
  org: string,
  county: string,
  planYear: number,
  bounds: PageBounds,
): Promise<string[]> {
  const query = { bool: { filter: [...soldIn(org, county), { term: { planYear } }] } };
  const { items } = await readHits(search, bounds, { index: search.names.plans, query, _source: false });
  return items.flatMap(({ _id: id }) => id ?? []);
}

export async function findNewestYear(
  search: Search,
  org: string,
  county: string,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<number | undefined> {
  const { items } = await readHits<{ readonly planYear?: number }>(
    search,
    { ...bounds, limit: 1 },
    {
      index: search.names.plans,
      query: { bool: { filter: soldIn(org, county) } },
      sort: [{ planYear: { order: 'desc', unmapped_type: 'integer' } }],
      _source: ['planYear'],
    },
  );
  return items[0]?._source?.planYear;
}
