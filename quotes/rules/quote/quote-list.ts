/** Filters and counts the offers of a quote. */

import { withoutVariant } from '../../../src/plan/id.ts';
import { toMetal } from '../../../src/plan/kind.ts';
import { toCents } from '../../../src/plan/money.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { findHouseholdLimit } from '../care/care-cost.ts';
import type { HouseholdDrugs } from '../drugs/household-drugs.ts';
import type { Offer } from './offers.ts';
import { netPremium } from './quote-item.ts';

type Filter = NonNullable<QuoteRequest['filter']>;
/** For each property of a filter, whether an offer meets it. */
export type Conditions = ReadonlyMap<keyof Filter, (offer: Offer) => boolean>;

const features = ['isHsaEligible', 'isStandardized', 'hasChildDental', 'hasAdultDental'] as const;

export function toConditions(filter: Filter, householdSize: number, drugs?: HouseholdDrugs): Conditions {
  const { metalLevel, planType, issuer, objectId, deductibleMax, netPremiumMax } = filter;
  const conditions = new Map<keyof Filter, (offer: Offer) => boolean>();
  const addList = (
    name: keyof Filter,
    values: readonly string[] = [],
    read: (plan: PlanCard) => string | undefined,
  ) => {
    const wanted = new Set(values.map((value) => value.toLowerCase()));
    if (wanted.size > 0) conditions.set(name, ({ plan }) => wanted.has(read(plan)?.toLowerCase() ?? ''));
  };
  addList('metalLevel', metalLevel?.map(toMetal), (plan) => plan.kind.metal);
  addList('planType', planType, (plan) => plan.planType);
  addList('issuer', issuer, (plan) => plan.issuer);
  if (objectId?.length) {
    // An id of any variant finds the plan, because the variant changes with the income.
    const wanted = new Set(objectId.map(withoutVariant));
    conditions.set('objectId', ({ plan }) =>
      plan.kind.variant === undefined
        ? objectId.includes(plan.objectId)
        : wanted.has(withoutVariant(plan.objectId)),
    );
  }
  if (deductibleMax !== undefined) {
    conditions.set(
      'deductibleMax',
      ({ plan }) => (findHouseholdLimit(plan, householdSize, 'deductible') ?? Infinity) <= deductibleMax,
    );
  }
  if (netPremiumMax !== undefined)
    conditions.set('netPremiumMax', (offer) => netPremium(offer) <= toCents(netPremiumMax));
  for (const name of features) {
    if (filter[name] !== undefined)
      conditions.set(name, ({ plan }) => (plan[name] ?? false) === filter[name]);
  }
  if (filter.coversDrugs !== undefined)
    conditions.set('coversDrugs', ({ plan }) => (drugs?.areCoveredBy(plan) ?? true) === filter.coversDrugs);
  return conditions;
}

export function filterOffers(
  offers: readonly Offer[],
  conditions: Conditions,
  ignored?: keyof Filter,
): readonly Offer[] {
  if (conditions.size === 0) return offers;
  const tests = [...conditions].filter(([name]) => name !== ignored).map(([, test]) => test);
  return offers.filter((offer) => tests.every((test) => test(offer)));
}

const maxFacetValues = 50;

/** Each facet ignores its own filter, so that it shows what another choice would find. */
export function countFacets(
  offers: readonly Offer[],
  conditions: Conditions,
  drugs: HouseholdDrugs,
): Quote['facets'] {
  const count = (name: keyof Filter, read: (plan: PlanCard) => string | undefined) => {
    const counts = new Map<string, { value: string; count: number }>();
    for (const { plan } of filterOffers(offers, conditions, name)) {
      const value = read(plan);
      if (value === undefined) continue;
      const known = counts.get(value);
      if (known === undefined) counts.set(value, { value, count: 1 });
      else known.count += 1;
    }
    return [...counts.values()]
      .sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1))
      .slice(0, maxFacetValues);
  };
  const countFeature = (name: keyof Filter, has: (offer: Offer) => boolean | undefined) => ({
    value: name,
    count: filterOffers(offers, conditions, name).filter(has).length,
  });
  return {
    metalLevel: count('metalLevel', ({ kind }) => kind.metal).map(({ value, count }) => ({
      value: value.replace(/^./, (first) => first.toUpperCase()),
      count,
    })),
    planType: count('planType', (plan) => plan.planType),
    issuer: count('issuer', (plan) => plan.issuer),
    features: [
      ...features.map((name) => countFeature(name, ({ plan }) => plan[name])),
      ...(drugs.isEmpty ? [] : [countFeature('coversDrugs', ({ plan }) => drugs.areCoveredBy(plan))]),
    ].filter(({ count }) => count > 0),
  };
}
