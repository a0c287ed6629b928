/**
 * What quotes and lists need from a plan, at about a tenth of its size. A `PlanCard` is made once for each plan; the
 * `RateCard`s of all its counties share it.
 */
import { nameIssuer } from '../id.ts';
import { findKind, isYes, type PlanKind } from '../kind.ts';
import type { Benefit, CostShares, Plan } from '../types.ts';
import { coversPartOf, type Rates, toRates } from './premium.ts';

/** What a member pays for a service in the first network tier. In dollars, as stored. */
export type BenefitTerms = Omit<
  Benefit,
  '_org' | 'objectId' | 'objectType' | 'code' | 'name' | 'otherTiers' | 'exclusions' | 'notes'
>;

/** Deductibles and out-of-pocket maximums in the first network tier. In dollars, as stored. */
export type Limits = Omit<CostShares, '_org' | 'objectId' | 'objectType' | 'copay' | 'otherTiers'>;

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
  readonly limits: Limits;
  /** By service code. The object has no prototype, so any text is a safe key. */
  readonly benefits: Readonly<Record<string, BenefitTerms>>;
  readonly rates: readonly Rates[];
  /** An estimate of the memory that the card holds. */
  readonly bytes: number;
};

/** A plan in one county. */
export interface RateCard {
  readonly plan: PlanCard;
  /** The plan's rates for this county or a part of it. */
  readonly rates: readonly Rates[];
}

const childDental = ['dental-checkup-child', 'basic-dental-child', 'major-dental-child'];
const adultDental = ['routine-dental-adult', 'basic-dental-adult', 'major-dental-adult'];

export function toPlanCard(plan: Plan): PlanCard {
  const { _org, objectId, objectType, copay, otherTiers, ...limits } = plan.planCostShares;
  const { fictional, hsaEligible, referralRequired, designType = '' } = plan.attributes ?? {};
  const { benefits, benefitBytes } = toBenefits(plan.benefits ?? []);
  const isCovered = (code: string) => benefits[code]?.covered === true;
  const rates = toRates(plan.premiums);
  const texts = [plan.objectId, plan.planName, plan.issuer, plan.documents];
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
    kind: findKind(plan),
    isFictional: isYes(fictional),
    isHsaEligible: hsaEligible === undefined ? undefined : isYes(hsaEligible),
    needsReferral: referralRequired === undefined ? undefined : isYes(referralRequired),
    hasChildDental: plan.benefits?.length ? childDental.every(isCovered) : undefined,
    hasAdultDental: adultDental.every(isCovered),
    isStandardized: /^design/i.test(designType),
    limits,
    benefits,
    rates,
    bytes:
      800 +
      2 * JSON.stringify(texts).length +
      benefitBytes +
      rates.reduce((sum, each) => sum + measureRates(each), 0),
  };
}

/** Most of a plan's 70 or so benefits have the same terms as another, and share one object. */
function toBenefits(stored: readonly Benefit[]): {
  benefits: Record<string, BenefitTerms>;
  benefitBytes: number;
} {
  const benefits: Record<string, BenefitTerms> = Object.create(null);
  const distinct = new Map<string, BenefitTerms>();
  let benefitBytes = 0;
  for (const benefit of stored) {
    const { code } = benefit;
    if (code === undefined) continue;
    const terms = toQuotedTerms(benefit);
    const key = JSON.stringify(terms);
    if (!distinct.has(key)) {
      distinct.set(key, terms);
      benefitBytes += 64 + key.length;
    }
    benefits[code] = distinct.get(key) ?? terms;
    benefitBytes += 40 + code.length;
  }
  return { benefits, benefitBytes };
}

/** Returns what quotes read of a benefit. Its text counts only where it has no amounts. */
export function toQuotedTerms(
  benefit: Omit<Benefit, 'objectId'> & { readonly objectId: unknown },
): BenefitTerms {
  const { _org, objectId, objectType, code, name, otherTiers, exclusions, notes, text, ...price } = benefit;
  const isOnlyText = text !== undefined && price.copay === undefined && price.coinsurance === undefined;
  return isOnlyText ? { ...price, text } : price;
}

function measureRates({ counties, zipCodes = {}, byAge, tobaccoByAge, byTier }: Rates): number {
  const places = Object.values(zipCodes).reduce((sum, codes) => sum + 4 + codes.length, counties.length);
  const tables = [byAge, tobaccoByAge, byTier].filter((table) => table !== undefined).length;
  return 160 + 32 * places + 300 * tables;
}

/** Returns undefined if the plan is sold nowhere in the county. */
export function toRateCard(plan: PlanCard, county: string, all = plan.rates): RateCard | undefined {
  const rates = all.filter((each) => each.counties.includes(county) || coversPartOf(each, county));
  return rates.length === 0 ? undefined : { plan, rates };
}

/** An estimate of the memory that a rate card holds, in bytes, without its plan card. */
export const measureRateCard = ({ rates }: RateCard): number => 96 + 8 * rates.length;
