/** A plan as a quote shows it. */

import { toServiceName } from '../../../src/plan/care/service-words.ts';
import { variantLabels } from '../../../src/plan/id.ts';
import { fromCents } from '../../../src/plan/money.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { type CareCost, findHouseholdLimit, findLimits, sumCareCost } from '../care/care-cost.ts';
import { findWorstCase, yearlyCost } from '../care/yearly-cost.ts';
import { noteDrugs } from '../drugs/api-notes.ts';
import { estimateDrugs } from '../drugs/estimate.ts';
import type { PricedYear } from '../drugs/price-year.ts';
import { noteEstimate } from '../expected/notes.ts';
import type { PlanNote } from '../rating/note-codes.ts';
import type { HouseholdCosts } from './household-costs.ts';
import type { Offer } from './offers.ts';

export const netPremium = ({ premium, credit }: Offer): number => premium - credit;

/** It is a lower bound unless the year is complete. */
export const findYearlyCost = (offer: Offer, { cost }: PricedYear, months: number): number =>
  yearlyCost(netPremium(offer), sumCareCost(cost), months);

export function findExpectedCost(offer: Offer, costs: HouseholdCosts): number | undefined {
  const estimate = costs.estimate(offer.plan);
  return estimate && yearlyCost(netPremium(offer), estimate.average, costs.months);
}

const toAmount = (cents: number | undefined) => (cents === undefined ? undefined : fromCents(cents));

export function toItem(
  offer: Offer,
  costs: HouseholdCosts,
  services: readonly string[] | undefined,
): QuoteItem {
  const { plan } = offer;
  const { variant } = plan.kind;
  const { size, months, drugs, hasCare } = costs;
  const list = drugs.findList(plan);
  const covered = drugs.findIn(plan);
  const year = costs.priceYear(plan);
  const known = year.isComplete && hasCare ? year.cost : undefined;
  const hasLowerBound = !year.isComplete && !drugs.isEmpty;
  const estimatedYear = hasLowerBound ? costs.completeYear(plan) : undefined;
  const estimated = drugs.isEmpty ? [] : estimateDrugs(plan, drugs, size, costs.insulinCap, months);
  const quoted = covered.map((drug, at) => drugs.describe(drug, plan, year.drugCosts[at], estimated[at]));
  const expected = describeExpectedCost(offer, costs);
  const notes = [
    ...(listNotes(offer, year.unknownService) ?? []),
    ...(expected?.notes ?? []),
    ...noteDrugs(quoted),
  ];
  const perPerson = (name: 'deductible' | 'drugDeductible' | 'outOfPocketLimit') =>
    size === 1 ? undefined : findLimits(plan.limits, size, name).perPerson;
  return {
    objectId: plan.objectId,
    planName: plan.planName,
    issuer: plan.issuer,
    metalLevel: plan.metalLevel,
    planType: plan.planType,
    variant,
    variantLabel: variant && variantLabels[variant],
    premium: fromCents(offer.premium),
    credit: fromCents(offer.credit),
    netPremium: fromCents(netPremium(offer)),
    months: months === 12 ? undefined : months,
    careCost: known && fromCents(sumCareCost(known)),
    careCostParts: known && toParts(known),
    yearlyCost: year.isComplete ? fromCents(findYearlyCost(offer, year, months)) : undefined,
    careCostAtLeast: hasLowerBound ? fromCents(sumCareCost(year.cost)) : undefined,
    yearlyCostAtLeast: hasLowerBound ? fromCents(findYearlyCost(offer, year, months)) : undefined,
    estimatedYearlyCost: estimatedYear && Math.round(fromCents(findYearlyCost(offer, estimatedYear, months))),
    expectedCareCost: expected?.expectedCareCost,
    expectedYearlyCost: expected?.expectedYearlyCost,
    badYearCost: expected?.badYearCost,
    drugs: drugs.isEmpty ? undefined : quoted,
    hasDrugList: drugs.isEmpty ? undefined : list !== undefined,
    drugListDate: list?.date,
    worstCase: toAmount(findWorstCase(plan, netPremium(offer), size, months)),
    uncoveredCost: toAmount(costs.findUncovered(plan) || undefined),
    deductible: findHouseholdLimit(plan, size, 'deductible'),
    deductiblePerPerson: perPerson('deductible'),
    drugDeductible: findHouseholdLimit(plan, size, 'drugDeductible'),
    drugDeductiblePerPerson: perPerson('drugDeductible'),
    outOfPocketLimit: findHouseholdLimit(plan, size, 'outOfPocketLimit'),
    outOfPocketLimitPerPerson: perPerson('outOfPocketLimit'),
    isHsaEligible: plan.isHsaEligible,
    isStandardized: plan.isStandardized,
    needsReferral: plan.needsReferral,
    hasChildDental: plan.hasChildDental,
    hasAdultDental: plan.hasAdultDental,
    documents: plan.documents,
    services: listServiceTerms(plan, services),
    notes: notes.length === 0 ? undefined : notes,
  };
}

/** Returns undefined unless the request asks for it. Whole dollars keep an estimate from looking exact. */
export function describeExpectedCost(offer: Offer, costs: HouseholdCosts) {
  const { plan } = offer;
  const { expected } = costs;
  if (expected === undefined) return undefined;
  const estimate = costs.estimate(plan);
  if (estimate === undefined) return { notes: noteEstimate(undefined) };
  const toYear = (careCost: number) =>
    Math.round(fromCents(yearlyCost(netPremium(offer), careCost, costs.months)));
  return {
    expectedCareCost: Math.round(fromCents(estimate.average)),
    expectedYearlyCost: toYear(estimate.average),
    badYearCost: toYear(expected.findBadYear(plan, estimate)),
    notes: noteEstimate(expected.listAssumed(plan)),
  };
}

export const listServiceTerms = ({ benefits }: Offer['plan'], services: readonly string[] | undefined) =>
  services?.map((service) => ({ service, ...benefits[service] }));

const toParts = ({ deductible, copay, coinsurance, notCovered }: CareCost) => ({
  deductible: fromCents(deductible),
  copay: fromCents(copay),
  coinsurance: fromCents(coinsurance),
  notCovered: fromCents(notCovered),
});

export function listNotes(
  { missingVariant, lacksEhbShare, credit }: Offer,
  unknownService: string | undefined,
): PlanNote[] | undefined {
  const notes: PlanNote[] = [];
  if (missingVariant !== undefined) {
    const text = `You qualify for "${variantLabels[missingVariant]}", but we do not have that version of this plan. Your costs for care would be lower than shown.`;
    notes.push({ code: 'missing-variant', text, values: { variant: missingVariant } });
  }
  if (lacksEhbShare) {
    const effect =
      credit > 0 ? 'The credit may pay slightly less than shown.' : 'No credit is applied to it.';
    const text = `This plan does not state the share of its premium that a tax credit can pay. ${effect}`;
    notes.push({ code: 'unknown-ehb-share', text, values: { credit: fromCents(credit) } });
  }
  if (unknownService !== undefined) {
    const text = `This plan states no price for "${toServiceName(unknownService)}", so the cost of your care is unknown.`;
    notes.push({ code: 'unknown-price', text, values: { service: unknownService } });
  }
  return notes.length === 0 ? undefined : notes;
}
