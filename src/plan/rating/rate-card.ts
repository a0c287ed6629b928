/**
 * What quotes and lists need from a plan, at about a tenth of its size. A `PlanCard` is made once for each plan; the
 * `RateCard`s of all its counties share it.
 */
import { nameIssuer } from '../id.ts';
import { findKind, isYes, type PlanKind } from '../kind.ts';
import type { Benefit, CostShares, Plan, Sparse } from '../types.ts';
import { isHsaEligibleByLaw } from './hsa-eligibility.ts';
import { coversPartOf, type Rates, toRates } from './premium.ts';

/** What a member pays for a service in the first network tier. In dollars, as stored. */
export type BenefitTerms = Sparse<Pick<Benefit, QuotedTerm>>;

/** Named one by one, so that a property that is added to the contract needs no change here. */
type QuotedTerm =
  | 'covered'
  | 'copay'
  | 'coinsurance'
  | 'per'
  | 'deductibleApplies'
  | 'limit'
  | 'freeVisits'
  | 'copayVisits'
  | 'maxCopayDays'
  | 'maxCoinsurance'
  | 'isExcludedFromOutOfPocketLimit'
  | 'text';

/** Deductibles and out-of-pocket maximums in the first network tier. In dollars, as stored. */
export type Limits = Sparse<Pick<CostShares, Limit | `family${Capitalize<Limit>}${'' | 'PerPerson'}`>>;
export type Limit = 'deductible' | 'drugDeductible' | 'outOfPocketLimit';

/** Objects that all have every property, if only as undefined, are read several times as fast as those of many shapes. */
type Uniform<Value> = Record<keyof Value, unknown>;

type Copied =
  | 'planName'
  | 'issuer'
  | 'planYear'
  | 'state'
  | 'metalLevel'
  | 'validFrom'
  | 'validTo'
  | 'documents'
  | 'ehbShare'
  | 'offeredTo'
  | 'diabetesCost';

export type PlanCard = Readonly<Pick<Plan, 'objectId' | '_org' | 'planType' | 'creationDate'>> & {
  readonly [Name in Copied]: Plan[Name] | undefined;
} & {
  readonly kind: PlanKind;
  /** These three are undefined if the plan does not say. */
  readonly isHsaEligible: boolean | undefined;
  readonly needsReferral: boolean | undefined;
  /** Undefined also if the plan has no benefits, as after an import without the benefits file. */
  readonly hasChildDental: boolean | undefined;
  readonly hasAdultDental: boolean;
  /** Whether the plan follows one of the standardized designs of CMS (45 CFR 156.201). */
  readonly isStandardized: boolean;
  /** Whether it is a made-up example. */
  readonly isFictional: boolean;
  /** Whether an import estimated the EHB share, and nobody has corrected it since. */
  readonly isEhbShareEstimated: boolean;
  readonly limits: Limits;
  /** By service code. The object has no prototype, so any text is a safe key. */
  readonly benefits: Readonly<Record<string, BenefitTerms>>;
  readonly rates: readonly Rates[];
};

/** A plan in one county. */
export interface RateCard {
  readonly plan: PlanCard;
  /** The plan's rates for this county or a part of it. */
  readonly rates: readonly Rates[];
}

export const byPlanId = (a: { readonly plan: PlanCard }, b: { readonly plan: PlanCard }): number =>
  a.plan.objectId < b.plan.objectId ? -1 : 1;

/** Remembers what depends only on a plan, and every quote needs. A card never changes. */
export function oncePerPlan<Result extends object>(
  derive: (plan: PlanCard) => Result,
): (plan: PlanCard) => Result {
  const known = new WeakMap<PlanCard, Result>();
  return (plan) => {
    let result = known.get(plan);
    if (result === undefined) {
      result = derive(plan);
      known.set(plan, result);
    }
    return result;
  };
}

const childDental = ['dental-checkup-child', 'basic-dental-child', 'major-dental-child'];
const adultDental = ['routine-dental-adult', 'basic-dental-adult', 'major-dental-adult'];

export const noCharge = toQuotedTerms({ covered: true, copay: 0, deductibleApplies: 'no' });

export function toPlanCard(plan: Plan): PlanCard {
  const {
    fictional,
    estimatedEhbShare,
    hsaEligible,
    referralRequired,
    designType = '',
  } = plan.attributes ?? {};
  const benefits: Record<string, BenefitTerms> = Object.create(null);
  for (const benefit of plan.benefits ?? [])
    if (benefit.code !== undefined) benefits[benefit.code] = toQuotedTerms(benefit);
  const kind = findKind(plan);
  // Preventive care is free by law, whatever a plan has filed (45 CFR 147.130).
  if (!kind.isDental) benefits['preventive-care'] = noCharge;
  const isCovered = (code: string) => benefits[code]?.covered === true;
  return {
    objectId: plan.objectId,
    _org: plan._org,
    planType: plan.planType,
    creationDate: plan.creationDate,
    planName: plan.planName,
    issuer: nameIssuer(plan),
    planYear: plan.planYear,
    state: plan.state,
    metalLevel: plan.metalLevel,
    validFrom: plan.validFrom,
    validTo: plan.validTo,
    documents: plan.documents,
    ehbShare: plan.ehbShare,
    offeredTo: plan.offeredTo,
    diabetesCost: plan.diabetesCost,
    kind,
    isFictional: isYes(fictional),
    isEhbShareEstimated: Number(estimatedEhbShare) === plan.ehbShare,
    isHsaEligible:
      isHsaEligibleByLaw(kind, plan.planYear) || (hsaEligible === undefined ? undefined : isYes(hsaEligible)),
    needsReferral: referralRequired === undefined ? undefined : isYes(referralRequired),
    hasChildDental: plan.benefits?.length ? childDental.every(isCovered) : undefined,
    hasAdultDental: adultDental.every(isCovered),
    isStandardized: /^design/i.test(designType),
    limits: toLimits(plan.planCostShares),
    benefits,
    rates: toRates(plan.premiums),
  };
}

const toLimits = (shares: CostShares): Limits =>
  ({
    deductible: shares.deductible,
    familyDeductible: shares.familyDeductible,
    familyDeductiblePerPerson: shares.familyDeductiblePerPerson,
    drugDeductible: shares.drugDeductible,
    familyDrugDeductible: shares.familyDrugDeductible,
    familyDrugDeductiblePerPerson: shares.familyDrugDeductiblePerPerson,
    outOfPocketLimit: shares.outOfPocketLimit,
    familyOutOfPocketLimit: shares.familyOutOfPocketLimit,
    familyOutOfPocketLimitPerPerson: shares.familyOutOfPocketLimitPerPerson,
  }) satisfies Uniform<Limits>;

/** Returns what quotes read of a benefit. Its text counts only where it has no amounts. */
export function toQuotedTerms(benefit: BenefitTerms): BenefitTerms {
  const { copay, coinsurance } = benefit;
  return {
    covered: benefit.covered,
    copay,
    coinsurance,
    per: benefit.per,
    deductibleApplies: benefit.deductibleApplies,
    limit: benefit.limit,
    freeVisits: benefit.freeVisits,
    copayVisits: benefit.copayVisits,
    maxCopayDays: benefit.maxCopayDays,
    maxCoinsurance: benefit.maxCoinsurance,
    isExcludedFromOutOfPocketLimit: benefit.isExcludedFromOutOfPocketLimit,
    text: copay === undefined && coinsurance === undefined ? benefit.text : undefined,
  } satisfies Uniform<BenefitTerms>;
}

/** Returns the rates for a county or a part of it. */
export const listRatesIn = (rates: readonly Rates[], county: string): Rates[] =>
  rates.filter((each) => each.counties.includes(county) || coversPartOf(each, county));

/** Returns undefined if the plan is sold nowhere in the county. */
export function toRateCard(plan: PlanCard, county: string, all = plan.rates): RateCard | undefined {
  const rates = listRatesIn(all, county);
  return rates.length === 0 ? undefined : { plan, rates };
}
