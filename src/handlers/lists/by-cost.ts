import type { Search } from '../../es/client.ts';
import type { PlanFilter } from '../../es/lists/plan-filter.ts';
import {
  type Counts,
  type FoundPlans,
  findPlanIds,
  findPlans,
  type PlanPageBounds,
  type PlanPlace,
} from '../../es/lists/plans.ts';
import type { Cost, Costs } from '../../markets/price-county.ts';

/** Beyond all amounts, so that plans whose cost is unknown come last, by their premiums. */
const unknownCents = 1e12;

/** Finds a page of plans by a cost. The index decides which of the priced plans match, and memory their order. */
export async function findPlansByCost(
  search: Search,
  filter: PlanFilter,
  { cost, priced }: { readonly cost: Cost; readonly priced: ReadonlyMap<string, Costs> },
  { after, ...bounds }: PlanPageBounds,
  counts: Counts,
): Promise<FoundPlans> {
  const { ids, counted } = await findPlanIds(search, filter, { ...bounds, limit: priced.size }, counts);
  const rest = ids
    .map((id) => {
      const costs = priced.get(id);
      return [costs?.[cost] ?? unknownCents + (costs?.yearWithoutCare ?? 0), id] as const;
    })
    .filter((place) => after === undefined || compare(place, after) > 0)
    .sort(compare);
  const page = rest.slice(0, bounds.limit);
  const objectId = page.map(([, id]) => id);
  if (objectId.length === 0) return { items: [], end: undefined, counted };

  // `q` is repeated for its highlights.
  const selected = { org: filter.org, q: filter.q, objectId };
  const uncounted = { total: false, facets: [] };
  const { items } = await findPlans(search, selected, 'objectId', { ...bounds, after: undefined }, uncounted);
  return {
    items: items.toSorted((a, b) => objectId.indexOf(a.objectId) - objectId.indexOf(b.objectId)),
    end: rest.length > page.length ? page.at(-1) : undefined,
    counted,
  };
}

/** Compares ids by their bytes, as the index does in all other lists. */
function compare([cents, id]: PlanPlace, [otherCents, otherId]: PlanPlace): number {
  return (
    Number(cents) - Number(otherCents) || Buffer.compare(Buffer.from(`${id}`), Buffer.from(`${otherId}`))
  );
}
