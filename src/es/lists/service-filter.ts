import type { Query } from '../client.ts';
import { anyOf, hasChild, nameIs, ofOrg } from './clauses.ts';

/** The part of a filter for plans that selects one of their services. */
export interface ServiceFilter {
  readonly org?: string | undefined;
  /** objectId of a service that the plan covers, or code of a benefit. */
  readonly service?: string | undefined;
  /** Words in the name of a service that the plan covers. */
  readonly serviceName?: string | undefined;
  /** These bounds apply to the cost shares of one service. */
  readonly serviceCopayMin?: number | undefined;
  readonly serviceCopayMax?: number | undefined;
  readonly serviceDeductibleMin?: number | undefined;
  readonly serviceDeductibleMax?: number | undefined;
}

export interface ServiceKind {
  /** Whether `service` is known to be no object's ID. The filter then finds the same plans with fewer joins. */
  readonly isServiceCode?: boolean;
}

/**
 * Matches benefits that are drugs, to which the separate deductible of a plan applies: their codes have the word `drugs`,
 * as in `generic-drugs`. A `medical-service-drug` is given by a doctor, and paid like the visit.
 */
const drugCode = /^(.*-)?drugs(-.*)?$/s;
/** `drugCode` as a query, without `^` and `$`, because Lucene always matches the whole value. */
export const isDrug: Query = { regexp: { code: drugCode.source.slice(1, -1) } };

/** Whether the filter has conditions on a service. */
export function hasService(filter: ServiceFilter): boolean {
  return [...selectedService(filter), ...selectedShares(filter)].length > 0;
}

/**
 * Returns the conditions on one benefit. A filter on the copay excludes benefits that have coinsurance (a percentage of
 * the bill), because their price is not a fixed amount.
 */
export function selectedBenefit(filter: ServiceFilter & ServiceKind): Query[] {
  const { serviceName, serviceCopayMin, serviceCopayMax } = filter;
  const copay = range('copay', serviceCopayMin, serviceCopayMax);
  return [
    { term: { covered: true } },
    ...copay,
    ...(copay.length === 0 ? [] : [{ bool: { must_not: [{ exists: { field: 'coinsurance' } }] } }]),
    ...benefitIdentity(filter),
    ...(serviceName === undefined ? [] : [nameIs(serviceName)]),
    ...benefitDeductible(filter),
  ];
}

/** Returns the conditions on a benefit that `service` sets. */
function benefitIdentity({ service, isServiceCode }: ServiceFilter & ServiceKind): Query[] {
  if (service === undefined) return [];
  const hasCode = { term: { code: service.toLowerCase() } };
  return [isServiceCode ? hasCode : anyOf([hasCode, { term: { objectId: service } }])];
}

/**
 * Returns the conditions on the deductible of a benefit: 0 if none applies, otherwise that of the plan. If a benefit
 * does not say whether the deductible applies, it is assumed to apply, so that the service does not look cheaper than
 * it is.
 */
function benefitDeductible({
  org,
  service = '',
  isServiceCode,
  serviceDeductibleMin: least,
  serviceDeductibleMax: most,
}: ServiceFilter & ServiceKind): Query[] {
  const [deductible] = range('deductible', least, most);
  const [drugDeductible] = range('drugDeductible', least, most);
  if (deductible === undefined || drugDeductible === undefined) return [];
  const noSeparate: Query = {
    bool: { filter: [deductible], must_not: [{ exists: { field: 'drugDeductible' } }] },
  };
  const inPlanWith = (shares: Query): Query => {
    const plan = hasChild('planCostShare', { bool: { filter: [shares, ...ofOrg(org)] } });
    return { has_parent: { parent_type: 'plan', query: { bool: { filter: [plan, ...ofOrg(org)] } } } };
  };
  const forCare = inPlanWith(deductible);
  const forDrug = inPlanWith(anyOf([drugDeductible, noSeparate]));
  const forCode = drugCode.test(service.toLowerCase()) ? forDrug : forCare;
  const applies = isServiceCode
    ? forCode
    : anyOf([{ bool: { filter: [forCare], must_not: [isDrug] } }, { bool: { filter: [isDrug, forDrug] } }]);
  const none: Query = { term: { deductibleApplies: 'no' } };
  const isFree = (least ?? 0) <= 0;
  return [anyOf([{ bool: { filter: [applies], must_not: [none] } }, ...(isFree ? [none] : [])])];
}

/** Returns the conditions that `service` and `serviceName` set on a service in `linkedPlanServices`. */
export function selectedService({ service, serviceName }: ServiceFilter): Query[] {
  return [
    ...(service === undefined ? [] : [{ term: { objectId: service } }]),
    ...(serviceName === undefined ? [] : [nameIs(serviceName)]),
  ];
}

/** Returns the conditions on the cost shares of a service in `linkedPlanServices`. */
export function selectedShares(filter: ServiceFilter): Query[] {
  return [
    ...range('copay', filter.serviceCopayMin, filter.serviceCopayMax),
    ...range('deductible', filter.serviceDeductibleMin, filter.serviceDeductibleMax),
  ];
}

/** Returns a clause for values within the bounds; none without bounds. */
export function range<Value extends number | string>(
  field: string,
  gte: Value | undefined,
  lte: Value | undefined,
): Query[] {
  if (gte === undefined && lte === undefined) return [];
  const bounds = { ...(gte !== undefined && { gte }), ...(lte !== undefined && { lte }) };
  return [{ range: { [field]: bounds } } as Query];
}
