/** Reads a row of the Plan Attributes file. */

import type { ListedPlan } from '../../../files/plans/market-facts.ts';
import {
  readAddress,
  readAmount,
  readDay,
  readShare,
  readWhole,
  readYear,
  readYesNo,
} from '../../../files/sheets/cells.ts';
import { squash } from '../../../files/sheets/header.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { splitVariant } from '../../../src/plan/id.ts';
import { countsTowardBenchmark, findKind, toMetal } from '../../../src/plan/kind.ts';
import { type PlanDraft, present } from '../../../src/plan/rates/make.ts';
import { stateOfPlan } from '../../../src/plan/states.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { addAll, readOwnAmounts, readTierAmounts } from './amounts.ts';
import type { Caps } from './benefits.ts';
import { readDentalShare, readMedicalShare } from './ehb-share.ts';
import type { RatedPlan } from './premiums.ts';
import { readName, readState } from './values.ts';

export interface CmsPlan {
  readonly id: string;
  readonly planYear: number | undefined;
  readonly state: string | undefined;
  /** Undefined if the row lacks a year, plan type, effective date, or deductible. */
  readonly draft: Omit<PlanDraft, 'benefits'> | undefined;
  /** The keys for looking up the plan's premiums. Undefined if the row lacks a year or state. */
  readonly rated: RatedPlan | undefined;
  readonly benchmark: ListedPlan['benchmark'];
  readonly caps: Caps;
}

/** The other network tiers, each with the abbreviation that CMS uses in column names. */
const otherTiers = [
  ['in-network-2', 'InnTier2'],
  ['out-of-network', 'OutOfNet'],
  ['combined', 'CombInnOon'],
] as const;

/** The documents that a row can supply. A stored plan loses any of these that its row no longer has. */
export const documentNames = ['sbc', 'brochure', 'formulary'] as const;
const statedAttributes = [
  'source',
  'variant',
  'hiosPlanId',
  'variation',
  'designType',
  'dentalOnly',
  'hsaEligible',
  'nationalNetwork',
  'referralRequired',
  'firstTierUse',
  'networkId',
  'serviceAreaId',
  'formularyId',
  'actuarialValue',
] as const;
export const attributeNames = [...statedAttributes, 'estimatedEhbShare'];

const metalLevels = ['catastrophic', 'bronze', 'silver', 'gold', 'platinum', 'high', 'low', 'dental'];
const readMetalLevel = (text: string) => (metalLevels.includes(toMetal(text)) ? text : undefined);
const readMarket = (text: string) =>
  findKind({ objectId: '', market: text }).market === 'other'
    ? undefined
    : text.replace(/^SHOP \((.*)\)$/, '$1');

export function readPlan(row: Row, id: string): CmsPlan {
  const planYear = row.require('BusinessYear', readYear);
  const planType = row.require('PlanType', readName);
  const validFrom = row.require('PlanEffectiveDate', readDay);
  const amounts = readOwnAmounts(row);
  const validTo = row.read('PlanExpirationDate', readDay);
  const state = row.read('StateCode', readState) ?? stateOfPlan(id);
  const name = row.read('PlanMarketingName', readName);
  const texts = present({
    planName: row.read('PlanVariantMarketingName', readName) ?? name,
    issuer: row.read('IssuerMarketPlaceMarketingName', readName),
    state,
    market: row.read('MarketCoverage', readMarket),
    metalLevel: row.read('MetalLevel', readMetalLevel),
  });
  const attributes = readAttributes(row, id);
  // Assumes silver if the metal level is unknown. Tax credits are based on silver plans, so none may be overlooked.
  const kind = findKind({ objectId: id, metalLevel: 'Silver', ...texts, attributes });
  const offeredTo = row.read('ChildOnlyOffering', (text) => offerings.get(squash(text)));
  const ehb = kind.isDental ? readDentalShare(row, planYear) : readMedicalShare(row);
  const others = {
    texts,
    validTo,
    attributes: ehb.isEstimate ? { ...attributes, estimatedEhbShare: `${ehb.share}` } : attributes,
    otherTiers: otherTiers.map(([tier, part]) => ({ tier, ...readTierAmounts(row, part) })),
    documents: present({
      sbc: row.read('URLForSummaryofBenefitsCoverage', readAddress),
      brochure: row.read('PlanBrochure', readAddress),
      formulary: row.read('FormularyURL', readAddress),
    } satisfies Record<(typeof documentNames)[number], unknown>),
    costs: present({
      ehbShare: ehb.share,
      offeredTo: offeredTo === 'both' ? undefined : offeredTo,
      birthCost: readExample(row, 'SBCHavingaBaby'),
      diabetesCost: readExample(row, 'SBCHavingDiabetes'),
      fractureCost: readExample(row, 'SBCHavingSimplefracture'),
    }),
  };
  const isComplete =
    planYear !== undefined && planType !== undefined && validFrom !== undefined && amounts !== undefined;
  const rated = toRatedPlan(id, {
    objectId: id,
    ...present({ planYear, planName: name }),
    ...texts,
    ...others.costs,
    attributes,
  });
  const benchmark = kind.isDental ? 'dental' : 'silver';
  return {
    id,
    planYear,
    state,
    draft: isComplete ? { id, planYear, planType, validFrom, amounts, ...others } : undefined,
    rated: rated && { ...rated, name: name ?? rated.name },
    benchmark: countsTowardBenchmark(kind) ? benchmark : undefined,
    caps: readCaps(row),
  };
}

type Described = Pick<
  Plan,
  'objectId' | 'planYear' | 'planName' | 'state' | 'market' | 'metalLevel' | 'offeredTo' | 'attributes'
>;

/** Returns the keys for looking up a plan's premiums, whether the plan comes from a file or the store. */
export function toRatedPlan(hiosPlanId: string, plan: Described): RatedPlan | undefined {
  const { planYear, state, planName, offeredTo, attributes } = plan;
  if (planYear === undefined || state === undefined) return undefined;
  const { market, isDental } = findKind(plan);
  return {
    planYear,
    state,
    market,
    isDental,
    issuer: Number(hiosPlanId.slice(0, 5)),
    standardId: splitVariant(hiosPlanId).standardId,
    name: planName,
    serviceAreaId: attributes?.['serviceAreaId'],
    isChildOnly: offeredTo === 'children',
  };
}

const offerings = new Map<string, Plan['offeredTo'] | 'both'>([
  ['allowsadultandchildonly', 'both'],
  ['allowsadultonly', 'adults'],
  ['allowschildonly', 'children'],
]);

function readAttributes(row: Row, id: string): Record<string, string> {
  const readAnswer = (column: string) => {
    const answer = row.read(column, readYesNo);
    if (answer === undefined) return undefined;
    return answer ? 'Yes' : 'No';
  };
  return present({
    source: 'cms-puf',
    variant: splitVariant(id).variant,
    hiosPlanId: id,
    variation: row.read('CSRVariationType', readName),
    designType: row.read('DesignType', readName),
    dentalOnly: readAnswer('DentalOnlyPlan'),
    hsaEligible: readAnswer('IsHSAEligible'),
    nationalNetwork: readAnswer('NationalNetwork'),
    referralRequired: readAnswer('IsReferralRequiredForSpecialist'),
    firstTierUse: row.read('FirstTierUtilization', readName),
    networkId: row.read('NetworkId', readName),
    serviceAreaId: row.read('ServiceAreaId', readName),
    formularyId: row.read('FormularyId', readName),
    actuarialValue: readActuarialValue(row),
  } satisfies Record<(typeof statedAttributes)[number], unknown>);
}

/**
 * Reads the actuarial value, the share of costs that the plan pays. An insurer files its own value if the government's
 * calculator does not fit the plan. No quote depends on it, so an unreadable value does not fail the import. It is
 * stored as filed, and the actuarial value check reports it.
 */
function readActuarialValue(row: Row): string | undefined {
  const text = ['IssuerActuarialValue', 'AVCalculatorOutputNumber']
    .map((column) => row.read(column, readName))
    .find((each) => each !== undefined);
  return text && ((readShare(text) ?? readShare(`${text}%`))?.toFixed(4) ?? text);
}

/** Adds up what a member pays in a coverage example. Returns undefined unless all parts are stated. */
function readExample(row: Row, column: string): number | undefined {
  const parts = ['Deductible', 'Copayment', 'Coinsurance', 'Limit'];
  return addAll(parts.map((part) => row.read(`${column}${part}`, readAmount)));
}

function readCount(text: string): number | undefined {
  const count = readWhole(text);
  return count !== undefined && count <= 1_000 ? count : undefined;
}

/** Reads limits such as the number of free visits. In these columns, 0 means that the plan has no such rule. */
function readCaps(row: Row): Caps {
  return present({
    freeVisits: row.read('BeginPrimaryCareCostSharingAfterNumberOfVisits', readCount) || undefined,
    copayVisits: row.read('BeginPrimaryCareDeductibleCoinsuranceAfterNumberOfCopays', readCount) || undefined,
    maxCopayDays: row.read('InpatientCopaymentMaximumDays', readCount) || undefined,
    maxCoinsurance: row.read('SpecialtyDrugMaximumCoinsurance', readAmount) || undefined,
  });
}
