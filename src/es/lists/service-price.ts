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

/**
 * Returns the price by which `serviceCopay` sorts each of these plans: the lowest of the services that the filter selects,
 * or in descending order the highest. Throws like `readHits`.
 */
export async function readServicePrices(
  search: Search,
  filter: PlanFilter,
  isDescending: boolean,
  planIds: readonly string[],
  bounds: PageBounds,
): Promise<ReadonlyMap<string, ServicePrice>> {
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
    query: { bool: { filter: [{ terms: { planId: [...planIds] } }, ...own, selected] } },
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
