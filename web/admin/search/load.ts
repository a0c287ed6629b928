import { findKind } from '../../../src/plan/kind.ts';
import { type Query, toQuery } from '../../address/query.ts';
import { listPlans } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { readMe } from '../../session.ts';
import type { Catalog } from './catalog.ts';
import { readCustomSort } from './own-fields.ts';
import { isRanked, readSearch, readVariant, understanding } from './search.ts';

/** The most that a list returns with whole plans. */
export const pageSize = 20;
/** The most values that the API returns for a facet. */
export const maxFacetValues = 50;

const facets = ['planYear', 'state', 'issuer', 'metalLevel', 'planType', 'market'] as const;
export type Facet = (typeof facets)[number];

export type Found = Awaited<ReturnType<typeof findPlans>>;

/**
 * Loads a page of plans, with the numbers that each filter would show. If only other variants have the text, such as a plan
 * that is not sold on the exchange, it returns those, rather than nothing or a corrected text.
 */
export async function findPlans(query: Query, signal: AbortSignal, loadingCatalog?: Promise<Catalog>) {
  // Only a text is searched differently if there are custom fields.
  const found = await loadPage(query, query.has('q') ? await loadingCatalog : undefined, signal);
  const catalog = await loadingCatalog;
  const context = { query, ...(catalog !== undefined && { catalog }) };
  const isMissed =
    (found.parameters.q !== undefined || query.has('custom')) &&
    (found.total === 0 || found.meant !== undefined);
  if (isMissed && readVariant(query) === '') {
    const widened = toQuery({ variant: 'all' }, query);
    const { items } = await listPlans(
      { ...readSearch(widened, catalog), limit: 1, include: ['reading'] },
      signal,
    );
    if (items.length > 0)
      return { ...(await loadPage(widened, catalog, signal)), ...context, isWidened: true };
  }
  return { ...found, ...context, isWidened: false };
}

async function loadPage(query: Query, catalog: Catalog | undefined, signal: AbortSignal) {
  const search = readSearch(query, catalog);
  const cursor = query.getAll('cursor').at(-1);
  const [page, ...others] = await Promise.all([
    listPlans(
      {
        ...search,
        ...(cursor !== undefined && { cursor }),
        ...(isRanked(query) && { sort: 'relevance' }),
        ...readCustomSort(query),
        limit: pageSize,
        include: ['plan', 'total', ...understanding],
        facets: [...facets],
      },
      signal,
    ),
    // Checking more boxes in a group widens the search, so a group's counts ignore its own filter.
    ...facets
      .filter((name) => query.has(name))
      .map((name) =>
        listPlans(
          { ...search, [name]: undefined, limit: 1, include: [...understanding], facets: [name] },
          signal,
        ),
      ),
  ]);
  const { items, total = 0, unmatched = [], cursor: next, meant, reading, needsZipCode } = page;
  const counts: NonNullable<typeof page.facets> = Object.assign(
    {},
    ...[page, ...others].map((each) => each.facets),
  );
  return {
    items,
    total,
    unmatched,
    next,
    meant,
    ...(reading !== undefined && { reading, needsZipCode }),
    counts,
    insurers: page.facets?.issuer?.length ?? 0,
    ...((await hasOtherOwners(search, page, signal)) && { showsOwners: true }),
    ...(items.some(({ plan }) => plan && findKind(plan).variant !== undefined) && { hasVariants: true }),
    hasVariantRows: readVariant(query) === 'all',
    /** What lists exactly these plans. */
    parameters: { ...search, ...(search.q !== undefined && { include: understanding }) },
  };
}

/** Whether any page of the list has plans of another organization than the user's or, without one, the first plan's. */
async function hasOtherOwners(
  search: ReturnType<typeof readSearch>,
  { items, total = 0 }: Awaited<ReturnType<typeof listPlans>>,
  signal: AbortSignal,
): Promise<boolean> {
  if (readOrg() !== undefined) return false;
  const { hasAllOrgs, org = items[0]?._org } = readMe();
  if (items.some(({ _org }) => _org !== org)) return true;
  if (!hasAllOrgs || org === undefined || items.length === total) return false;
  const own = await listPlans({ ...search, org, limit: 1, include: ['total', ...understanding] }, signal);
  return own.total !== total;
}
