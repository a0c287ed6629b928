import type { Search } from '../../../src/es/client.ts';
import type { Cost } from '../../../src/es/lists/costs.ts';
import type { PlanFilter } from '../../../src/es/lists/plan-filter.ts';
import {
  type Counts,
  type FoundPlans,
  findPlanIds,
  findPlans,
  type PlanPageBounds,
  type PlanPlace,
  type PlanSummary,
} from '../../../src/es/lists/plans.ts';
import type { PricedPlan } from '../../markets/price-county.ts';

/** Beyond all amounts, so that plans whose cost is unknown come last, by their premiums. */
const unknownCents = 1e12;

interface Pricing {
  readonly cost: Cost;
  readonly priced: ReadonlyMap<string, PricedPlan>;
  /** False if only plans that meet the conditions were priced, and there are no facets to count. */
  readonly needsIndex: boolean;
}

/** Finds a page of plans by a cost. The index is asked only for what memory lacks: other conditions, facets, highlights. */
export async function findPlansByCost(
  search: Search,
  filter: PlanFilter,
  { cost, priced, needsIndex }: Pricing,
  { after, ...bounds }: PlanPageBounds,
  counts: Counts,
): Promise<FoundPlans> {
  const all = filter.premiumMax ?? filter.county ?? [];
  const { ids, counted } = needsIndex
    ? await findPlanIds(search, filter, { ...bounds, limit: priced.size }, counts)
    : { ids: all, counted: counts.total ? { total: all.length } : {} };
  const rest = ids
    .map((id) => {
      const costs = priced.get(id)?.costs;
      return [costs?.[cost] ?? unknownCents + (costs?.yearWithoutCare ?? 0), id] as const;
    })
    .filter((place) => after === undefined || compare(place, after) > 0)
    .sort(compare);
  const page = rest.slice(0, bounds.limit);
  const objectId = page.map(([, id]) => id);
  const end = rest.length > page.length ? page.at(-1) : undefined;
  if (filter.q === undefined || objectId.length === 0)
    return { items: objectId.flatMap((id) => priced.get(id) ?? []).map(toSummary), end, counted };

  const selected = { org: filter.org, q: filter.q, customWords: filter.customWords, objectId };
  const uncounted = { total: false, facets: [] };
  const { items } = await findPlans(search, selected, 'objectId', { ...bounds, after: undefined }, uncounted);
  return {
    items: items.toSorted((a, b) => objectId.indexOf(a.objectId) - objectId.indexOf(b.objectId)),
    end,
    counted,
  };
}

function toSummary({ card }: PricedPlan): PlanSummary {
  const { objectId, _org, planType, creationDate, revision, planName, planYear, state, metalLevel } = card;
  const issuer = card.statedIssuer;
  const summary = {
    objectId,
    _org,
    planType,
    creationDate,
    revision,
    planName,
    issuer,
    planYear,
    state,
    metalLevel,
  };
  // The types differ only in properties that are undefined, which JSON leaves out.
  return summary as PlanSummary;
}

const compare = ([cents, id]: PlanPlace, [otherCents, otherId]: PlanPlace): number =>
  Number(cents) - Number(otherCents) || compareIds(`${id}`, `${otherId}`);

/** Compares by code points, which is the order of bytes that the index gives all other lists. */
function compareIds(id: string, other: string): number {
  let at = 0;
  while (at < id.length && id.charCodeAt(at) === other.charCodeAt(at)) at += 1;
  return (id.codePointAt(at) ?? -1) - (other.codePointAt(at) ?? -1);
}
