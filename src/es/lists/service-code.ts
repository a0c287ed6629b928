import type { Search } from '../client.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { ofOrg } from './clauses.ts';
import type { PlanFilter } from './plan-filter.ts';
import type { ServiceKind } from './service-filter.ts';

/**
 * Sets `isServiceCode` if no object has the filter's `service` as its ID. IDs have no join tokens (see
 * `joins/tokens.ts`), and this small search costs much less than the joins that would look for one. Throws like
 * `readHits`.
 */
export async function withServiceKind(
  search: Search,
  filter: PlanFilter,
  bounds: PageBounds,
): Promise<PlanFilter & ServiceKind> {
  const { service, org } = filter;
  if (service === undefined) return filter;
  const query = { bool: { filter: [{ term: { objectId: service } }, ...ofOrg(org)] } };
  const request = { index: search.names.plans, query, _source: false };
  const { items } = await readHits(search, { ...bounds, limit: 1 }, request);
  return { ...filter, isServiceCode: items.length === 0 };
}
