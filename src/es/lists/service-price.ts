import type { Search } from '../client.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { anyOf, hasChild, ofOrg } from './clauses.ts';
import type { PlanFilter } from './plan-filter.ts';
import { selectedBenefit, selectedService, selectedShares } from './service-filter.ts';

/** What a member pays for a service. */
export interface ServicePrice {
  readonly serviceCopay?: number;
  readonly coinsurance?: number;
  readonly deductibleApplies?: 'no' | 'first' | 'also';
}

/** A benefit, or the cost share of a service in `linkedPlanServices`, which has a deductible of its own. */
interface Priced extends Omit<ServicePrice, 'serviceCopay'> {
  readonly planId: string;
  readonly copay?: number;
  readonly deductible?: number;
}

interface Listed {
  readonly objectId: string;
  readonly _org: string;
}

/**
 * Returns the price by which `serviceCopay` sorts each of these plans: the lowest of the services that the filter selects,
 * or in descending order the highest. Throws like `readHits`.
 */
export async function readServicePrices(
  search: Search,
  filter: PlanFilter,
  isDescending: boolean,
  plans: readonly Listed[],
  bounds: PageBounds,
): Promise<ReadonlyMap<Listed, ServicePrice>> {
  const prices = new Map<Listed, ServicePrice>();
  // A request finds one price for each ID. So plans of several organizations with the same ID need a request each.
  for (let sameIds = [...Map.groupBy(plans, ({ objectId }) => objectId).values()]; sameIds.length > 0;) {
    const distinct = sameIds.flatMap((each) => each.slice(0, 1));
    const found = await readByPlanId(search, filter, isDescending, distinct, bounds);
    for (const plan of distinct) prices.set(plan, found.get(plan.objectId) ?? {});
    sameIds = sameIds.flatMap((each) => (each.length > 1 ? [each.slice(1)] : []));
  }
  return prices;
}

async function readByPlanId(
  search: Search,
  filter: PlanFilter,
  isDescending: boolean,
  plans: readonly Listed[],
  bounds: PageBounds,
): Promise<ReadonlyMap<string, ServicePrice>> {
  const ofPlans = [...Map.groupBy(plans, ({ _org }) => _org)].map(([org, listed]) => ({
    bool: { filter: [...ofOrg(org), { terms: { planId: listed.map(({ objectId }) => objectId) } }] },
  }));
  const own = ofOrg(filter.org);
  const service = hasChild('linkedService', { bool: { filter: [...own, ...selectedService(filter)] } });
  const shares = [
    { term: { relation: 'planserviceCostShare' } },
    ...selectedShares(filter),
    { has_parent: { parent_type: 'linkedPlanService', query: service, ignore_unmapped: true } },
  ];
  const selected = anyOf([
    { bool: { filter: [{ term: { relation: 'benefit' } }, ...selectedBenefit(filter)] } },
    { bool: { filter: shares } },
  ]);
  const { items } = await readHits<Priced>(search, bounds, {
    index: search.names.plans,
    query: { bool: { filter: [anyOf(ofPlans), ...own, selected] } },
    sort: [{ copay: { order: isDescending ? 'desc' : 'asc' } }, { objectId: 'asc' }],
    // Keep only the first hit of each plan.
    collapse: { field: 'planId' },
    _source: ['planId', 'copay', 'coinsurance', 'deductibleApplies', 'deductible'],
  });
  return new Map(
    items.flatMap(({ _source: priced }) => (priced === undefined ? [] : [[priced.planId, toPrice(priced)]])),
  );
}

function toPrice({ copay, coinsurance, deductible, deductibleApplies }: Priced): ServicePrice {
  const applies = deductible === undefined ? deductibleApplies : deductible > 0 ? 'first' : 'no';
  return {
    ...(copay !== undefined && { serviceCopay: copay }),
    ...(coinsurance !== undefined && { coinsurance }),
    ...(applies !== undefined && { deductibleApplies: applies }),
  };
}
