import type { Query, SortClause } from '../client.ts';
import { hasChild, ofOrg } from './clauses.ts';
import type { PlanFilter } from './plan-filter.ts';
import { scoreByText } from './plan-names.ts';
import { selectedBenefit, selectedService, selectedShares } from './service-filter.ts';

type Price = 'deductible' | 'outOfPocketLimit';
type Key = 'planType' | 'creationDate' | 'planName' | 'serviceCopay' | Price;

/** An order of plans, descending with `-`. */
export type PlanOrder = 'objectId' | '-revision' | 'relevance' | Key | `-${Key}`;

interface Order {
  /** A clause that gives each plan a score to sort by; it excludes none that match the filter. */
  readonly score?: Query;
  readonly sort: SortClause[];
}

/** Sorts plans that match the filter. Those without the value come last, those with equal values by their ids. */
export function toOrder(order: PlanOrder, filter: PlanFilter): Order {
  if (filter.customSort !== undefined) return { sort: [filter.customSort, { objectId: 'asc' }] };
  const isDescending = order.startsWith('-');
  const by = (field: string, options: object = {}): SortClause[] => [
    { [field]: { order: isDescending ? 'desc' : 'asc', ...options } },
    { objectId: 'asc' },
  ];
  const key = order.replace('-', '') as 'objectId' | 'revision' | 'relevance' | Key;
  switch (key) {
    case 'objectId':
      return { sort: [{ objectId: 'asc' }] };
    case 'relevance':
      // `q` is absent if the whole search text was parsed into filters.
      return {
        score: scoreByText(filter.q ?? ''),
        sort: [{ _score: { order: 'desc' } }, { objectId: 'asc' }],
      };
    case 'revision':
    case 'creationDate':
      return { sort: by(key) };
    case 'planType':
    case 'planName':
      // An index that is about to be rebuilt may lack the field.
      return { sort: by(`${key}.sort`, { missing: '_last', unmapped_type: 'keyword' }) };
    case 'deductible':
    case 'outOfPocketLimit':
      return {
        score: child('planCostShare', amount(key, isDescending, ofOrg(filter.org))),
        sort: by('_score'),
      };
    case 'serviceCopay':
      return { score: serviceCopay(filter, isDescending), sort: by('_score') };
  }
}

/**
 * Reads the deductible or out-of-pocket limit by which a plan was sorted from its sort values; empty if it has none.
 */
export function readPrice(
  order: PlanOrder,
  [value]: readonly unknown[] = [],
): { readonly [Name in Price]?: number } {
  const key = order.replace('-', '');
  if (key !== 'deductible' && key !== 'outOfPocketLimit') return {};
  if (typeof value !== 'number' || value === 0 || value >= missingScore) return {};
  return { [key]: value < 2 * zeroScore ? 0 : value };
}

/**
 * The score of a missing amount in ascending order. It exceeds all amounts, and Elasticsearch can still represent it.
 */
const missingScore = 1e30;
/**
 * The score of the amount 0. It ranks above a missing amount, which scores 0 in descending order. Added to any other
 * amount, it is rounded away.
 */
const zeroScore = 1e-30;

/** Makes an amount the score of the documents that match the clauses. */
function amount(field: string, isDescending: boolean, clauses: readonly Query[]): Query {
  return {
    function_score: {
      query: { bool: { filter: [...clauses] } },
      functions: [
        { field_value_factor: { field, missing: isDescending ? 0 : missingScore } },
        { filter: { exists: { field } }, weight: zeroScore },
      ],
      score_mode: 'sum',
      boost_mode: 'replace',
    },
  };
}

/** Gives a plan the score of its best child: the lowest, or in descending order the highest. */
function child(type: string, query: Query, mode: 'min' | 'max' = 'max'): Query {
  return hasChild(type, query, { score_mode: mode });
}

/** Scores a plan by the copay of the service that the filter selects, in `benefits` or in `linkedPlanServices`. */
function serviceCopay(filter: PlanFilter, isDescending: boolean): Query {
  const own = ofOrg(filter.org);
  const shares = [...own, ...selectedShares(filter)];
  const mode = isDescending ? 'max' : 'min';
  const benefit = amount('copay', isDescending, [...own, ...selectedBenefit(filter)]);
  const service: Query = {
    bool: {
      filter: [hasChild('linkedService', { bool: { filter: [...own, ...selectedService(filter)] } })],
      must: [child('planserviceCostShare', amount('copay', isDescending, shares), mode)],
    },
  };
  return {
    dis_max: { queries: [child('benefit', benefit, mode), child('linkedPlanService', service, mode)] },
  };
}
