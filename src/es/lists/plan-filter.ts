import type { Query } from '../client.ts';
import {
  anyOf,
  hasBenefitNamed,
  hasChild,
  hasServiceNamed,
  inRangeOrAbsent,
  isCheapPattern,
  ofOrg,
  typeBeginsWith,
} from './clauses.ts';
import { planHas } from './plan-names.ts';
import {
  hasService,
  range,
  type ServiceFilter,
  selectedBenefit,
  selectedService,
  selectedShares,
} from './service-filter.ts';

/** A filter for plans. All given conditions must hold. */
export interface PlanFilter extends ServiceFilter {
  /** Any of these, up to `issuer`. */
  readonly planType?: readonly string[] | undefined;
  readonly objectId?: readonly string[] | undefined;
  readonly planYear?: readonly number[] | undefined;
  readonly state?: readonly string[] | undefined;
  readonly market?: readonly string[] | undefined;
  readonly metalLevel?: readonly string[] | undefined;
  readonly issuer?: readonly string[] | undefined;
  /** `NAME:VALUE` of attributes, which must all match. */
  readonly attribute?: readonly string[] | undefined;
  /** Only the standard variant of each CMS plan, and all other plans. */
  readonly variant?: 'standard' | undefined;
  /** A day on which the plan is valid, as yyyy-MM-dd. */
  readonly validOn?: string | undefined;
  /** The ids of the plans that are sold at the caller's place, and of those among them that cost no more than wanted. */
  readonly county?: readonly string[] | undefined;
  readonly premiumMax?: readonly string[] | undefined;
  /** Words in the names of the plan and its insurer or of a service, the plan's id, or the beginning of its type. */
  readonly q?: string | undefined;
  /** These apply to the plan's own cost shares. */
  readonly copayMin?: number | undefined;
  readonly copayMax?: number | undefined;
  readonly deductibleMin?: number | undefined;
  readonly deductibleMax?: number | undefined;
  readonly outOfPocketLimitMin?: number | undefined;
  readonly outOfPocketLimitMax?: number | undefined;
  /** Days as yyyy-MM-dd. */
  readonly createdFrom?: string | undefined;
  readonly createdTo?: string | undefined;
}

/** Returns the filter as clauses for plan documents. Clauses for other documents are restricted to the organisation. */
export function planClauses(filter: PlanFilter): Query[] {
  const { org, variant, q, validOn, createdFrom, createdTo } = filter;
  const child = (type: string, clauses: readonly Query[]): Query => {
    return hasChild(type, { bool: { filter: [...clauses, ...ofOrg(org)] } });
  };
  const joined = (type: string, clauses: readonly Query[]) => {
    return clauses.length === 0 ? [] : [child(type, clauses)];
  };
  const shares = [
    ...range('copay', filter.copayMin, filter.copayMax),
    ...range('deductible', filter.deductibleMin, filter.deductibleMax),
    ...range('outOfPocketLimit', filter.outOfPocketLimitMin, filter.outOfPocketLimitMax),
  ];
  const linked = [
    ...joined('linkedService', selectedService(filter)),
    ...joined('planserviceCostShare', selectedShares(filter)),
  ];
  return [
    // One clause, so that Elasticsearch caches it.
    { bool: { filter: [{ term: { relation: 'plan' } }, ...ofOrg(org)] } },
    ...[filter.objectId, filter.county, filter.premiumMax].flatMap((ids) =>
      ids === undefined ? [] : [{ terms: { objectId: [...ids] } }],
    ),
    ...(filter.planYear === undefined ? [] : [{ terms: { planYear: [...filter.planYear] } }]),
    ...labels.flatMap((field): Query[] => {
      const values = filter[field];
      return values === undefined ? [] : [anyOf(values.map((value) => isLabel(field, value)))];
    }),
    ...(filter.attribute ?? []).map((attribute) => isLabel('attributes', attribute)),
    ...(variant === undefined ? [] : [{ bool: { must_not: [isOtherVariant] } }]),
    ...(validOn === undefined
      ? []
      : [{ range: { validFrom: { lte: validOn } } }, inRangeOrAbsent('validTo', { gte: validOn })]),
    ...joined('planCostShare', shares),
    ...(hasService(filter)
      ? [anyOf([child('linkedPlanService', linked), child('benefit', selectedBenefit(filter))])]
      : []),
    ...(q === undefined
      ? []
      : [anyOf([typeBeginsWith(q), planHas(q, org), hasServiceNamed(q, org), hasBenefitNamed(q, org)])]),
    ...range('creationDate', createdFrom, createdTo),
  ];
}

/** Fields of which a filter lists the accepted values. */
const labels = ['planType', 'state', 'market', 'metalLevel', 'issuer'] as const;

/** The maximum length of labels. Elasticsearch cannot ignore the case of a thousand letters. */
const maxFolded = 255;

/** Matches a value whatever the case of its letters from A to Z; that of a long attribute counts. */
const isLabel = (field: string, value: string): Query => {
  return {
    term: { [field]: { value, case_insensitive: value.length <= maxFolded && isCheapPattern(value) } },
  };
};

/**
 * Matches the variants of a CMS plan besides the standard one on the exchange (01): off it (00), and for people with low
 * incomes (02 to 06). Plans of earlier imports have the two digits only at the end of their CMS id.
 */
const isOtherVariant: Query = { regexp: { attributes: '(variant:|hiosPlanId:.*-)0[02-6]' } };
