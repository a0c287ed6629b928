import type { Search } from '../client.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { ofOrg } from './clauses.ts';
import type { PlanFilter } from './plan-filter.ts';
import type { ServiceKind } from './service-filter.ts';

/**
 * A filter's `service` can be an object's ID or a benefit's code. This sets `isServiceCode` if no object has that ID.
 * The list can then skip the joins that would look for the ID, which cost much more than this small search. Those joins
 * cannot be optimized away, because `joins/tokens.ts` leaves out IDs. Throws like `readHits`.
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
