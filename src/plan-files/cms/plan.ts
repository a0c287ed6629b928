import { splitVariant } from '../../plan/id.ts';
import { type Amounts, type BenefitDraft, type PlanDraft, present } from '../../plan/make.ts';
import { readAddress, readAmount, readCovered, readDay, readLimit, saysNothing } from '../sheets/cells.ts';
import { type Price, readPrice } from '../sheets/price.ts';
import type { Row } from '../sheets/row.ts';
import type { PremiumKeys } from './premiums.ts';

/** Returns the columns with the price of a benefit in a network tier. */
const toPriceColumns = (tier: string) => ({
  copay: `Copay${tier}`,
  coinsurance: `Coins${tier}`,
  /** Until 2015, a column of its own said whether a price in network applies after the deductible. */
  isAfter: `IsSubjToDed${tier.replace('Inn', '')}`,
});

const firstTier = toPriceColumns('InnTier1');
/** Further network tiers, with the parts of the names of their columns in the first file, and the columns of the other. */
const otherTiers = [
  { tier: 'in-network-2', amounts: 'InnTier2', prices: toPriceColumns('InnTier2') },
  { tier: 'out-of-network', amounts: 'OutOfNet', prices: toPriceColumns('OutofNet') },
  { tier: 'combined', amounts: 'CombInnOon', prices: undefined },
] as const;

/** Reads a row of the Plan Attributes file. Returns undefined for a plan without a year, type, first day or deductible. */
export function readPlan(row: Row): Omit<PlanDraft, 'benefits'> | undefined {
  const id = row.text('PlanId');
  const planYear = row.require('BusinessYear', (text) => (/^\d{4}$/.test(text) ? Number(text) : undefined));
  const planType = row.require('PlanType', (text) => text);
  const validFrom = row.require('PlanEffectiveDate', readDay);
  const own = readAmounts(row, ['InnTier1', 'CombInnOon']);
  if (planYear === undefined || planType === undefined) return undefined;
  if (validFrom === undefined || own === undefined) return undefined;
  const validTo = row.read('PlanExpirationDate', readDay);
  const readText = (column: string) => (saysNothing(row.text(column)) ? undefined : row.text(column));
  return {
    id,
    planYear,
    planType,
    validFrom,
    validTo,
    texts: {
      planName: row.text('PlanVariantMarketingName') || row.text('PlanMarketingName'),
      issuer: row.text('IssuerMarketPlaceMarketingName'),
      state: row.text('StateCode'),
      market: row.text('MarketCoverage').replace(/^SHOP \((.*)\)$/, '$1'),
      metalLevel: row.text('MetalLevel'),
    },
    amounts: own,
    otherTiers: otherTiers.map(({ tier, amounts }) => ({ tier, ...readAmounts(row, [amounts]) })),
    documents: present({
      sbc: row.read('URLForSummaryofBenefitsCoverage', readAddress),
      brochure: row.read('PlanBrochure', readAddress),
      formulary: row.read('FormularyURL', readAddress),
    }),
    attributes: present({
      source: 'cms-puf',
      variant: splitVariant(id).variant,
      hiosPlanId: readText('PlanId'),
      variation: readText('CSRVariationType'),
      designType: readText('DesignType'),
      dentalOnly: readText('DentalOnlyPlan'),
      hsaEligible: readText('IsHSAEligible'),
      nationalNetwork: readText('NationalNetwork'),
      referralRequired: readText('IsReferralRequiredForSpecialist'),
      firstTierUse: readText('FirstTierUtilization'),
      networkId: readText('NetworkId'),
      serviceAreaId: readText('ServiceAreaId'),
      formularyId: readText('FormularyId'),
    }),
    costs: present({
      birthCost: readCase(row, 'SBCHavingaBaby'),
      diabetesCost: readCase(row, 'SBCHavingDiabetes'),
      fractureCost: readCase(row, 'SBCHavingSimplefracture'),
    }),
  };
}

/** Adds what a member pays in an example that all insurers calculate. Returns undefined unless all parts are stated. */
function readCase(row: Row, column: string): number | undefined {
  const parts = ['Deductible', 'Copayment', 'Coinsurance', 'Limit'].map((part) => `${column}${part}`);
  if (parts.some((part) => saysNothing(row.text(part)))) return undefined;
  const amounts = parts.map((part) => row.read(part, readAmount));
  return amounts.includes(undefined) ? undefined : amounts.reduce<number>((sum, each = 0) => sum + each, 0);
}

/** Returns what finds the premiums of the plan. */
export const toPremiumKeys = (row: Row): PremiumKeys => ({
  year: row.text('BusinessYear'),
  state: row.text('StateCode'),
  issuer: row.text('IssuerId'),
  standardId: row.text('StandardComponentId') || splitVariant(row.text('PlanId')).standardId,
  serviceArea: row.text('ServiceAreaId'),
});

/** Amounts are for medical care and drugs together (`TEHB`), or separate (`MEHB`, `DEHB`). */
const [together, separate] = [['TEHB'], ['MEHB', 'DEHB']] as const;

type ToColumn = (insurance: string, tier: string, whom: string) => string;
const toDeductible: ToColumn = (insurance, tier, whom) => `${insurance}Ded${tier}${whom}`;
const toLimit: ToColumn = (insurance, tier, whom) => `${insurance}${tier}${whom}MOOP`;

const individual = ['Individual'];
/** The second was the name until 2015. State exchanges still use it, for `$9100 per person | $18200 per group`. */
const family = ['FamilyPerGroup', 'Family'];
const toGroup = (text: string): string => text.replace(/^.*\|\s*/, '');

/**
 * Reads each deductible and limit from the first tier that states it. Returns undefined if the individual deductible in
 * network is unreadable.
 */
function readAmounts(row: Row, tiers: readonly string[]): Amounts | undefined {
  const isStated = (column = '') => !saysNothing(toGroup(row.text(column)));
  const read = (column = '') =>
    isStated(column) ? row.read(column, (text) => readAmount(toGroup(text))) : undefined;
  /** Returns undefined if all columns are blank. */
  const find = (toColumn: ToColumn, insurance: string, whom: readonly string[]) => {
    const columns = tiers.flatMap((tier) => whom.map((each) => toColumn(insurance, tier, each)));
    return columns.find(isStated) ?? columns.find((column) => row.text(column) !== '');
  };
  const choose = (toColumn: ToColumn, isIntegrated: boolean) => {
    const order = isIntegrated ? [together, separate] : [separate, together];
    const isFilled = (insurance: string) =>
      find(toColumn, insurance, [...individual, ...family]) !== undefined;
    return order.find(([first]) => isFilled(first)) ?? together;
  };
  const [medical, drugs = ''] = choose(toDeductible, row.text('MedicalDrugDeductiblesIntegrated') === 'Yes');
  const own = find(toDeductible, medical, individual);
  const deductible = read(own);
  if (tiers.includes('InnTier1') && isStated(own) && deductible === undefined) return undefined;
  const limited = choose(toLimit, row.text('MedicalDrugMaximumOutofPocketIntegrated') === 'Yes');
  /** The most that a member pays is the sum. There is no such amount if one of the two has no limit. */
  const readLimits = (whom: readonly string[]) => {
    const columns = limited.flatMap((insurance) => find(toLimit, insurance, whom) ?? []);
    const limits = columns.map(read);
    return limits.length === 0 || limits.includes(undefined)
      ? undefined
      : limits.reduce<number>((sum, limit = 0) => sum + limit, 0);
  };
  return present({
    deductible,
    familyDeductible: read(find(toDeductible, medical, family)),
    drugDeductible: read(find(toDeductible, drugs, individual)),
    familyDrugDeductible: read(find(toDeductible, drugs, family)),
    outOfPocketLimit: readLimits(individual),
    familyOutOfPocketLimit: readLimits(family),
  });
}

/** Reads a row of the Benefits and Cost Sharing file. Returns nothing if it does not say whether the plan covers it. */
export function readBenefit(row: Row): BenefitDraft[] {
  const name = row.text('BenefitName');
  if (name === '') row.unreadable('BenefitName');
  const covered = row.text('IsCovered') === '' ? false : row.read('IsCovered', readCovered);
  if (name === '' || covered === undefined) return [];
  return [{ name, covered, ...(covered && toPrices(row)), ...toNotes(row) }];
}

/** The files of a year have millions of prices, but few different ones. */
const maxKnownPrices = 10_000;
const knownPrices = new Map<string, Price | undefined>();

/** Like `readPrice`, but reads the same cells only once. */
function readKnownPrice(
  copay: string,
  coinsurance: string,
  unreadable: (cell: 'copay' | 'coinsurance') => void,
) {
  const cells = `${copay}\n${coinsurance}`;
  if (knownPrices.has(cells)) return knownPrices.get(cells);
  let isReadable = true;
  const price = readPrice(copay, coinsurance, (cell) => {
    isReadable = false;
    unreadable(cell);
  });
  if (isReadable && knownPrices.size < maxKnownPrices) knownPrices.set(cells, price);
  return price;
}

function toPrices(row: Row): Price & Pick<BenefitDraft, 'otherTiers'> {
  const read = (columns: typeof firstTier) => {
    const price = readKnownPrice(row.text(columns.copay), row.text(columns.coinsurance), (cell) =>
      row.unreadable(columns[cell]),
    );
    const isAfter = price?.deductibleApplies === 'no' && row.text(columns.isAfter).toLowerCase() === 'yes';
    return isAfter ? { ...price, deductibleApplies: 'first' as const } : price;
  };
  const tiers = otherTiers.flatMap(({ tier, prices }) => {
    const price = prices && read(prices);
    return price === undefined ? [] : [{ tier, ...price }];
  });
  return { ...read(firstTier), ...(tiers.length > 0 && { otherTiers: tiers }) };
}

function toNotes(row: Row): Pick<BenefitDraft, 'limit' | 'exclusions' | 'notes'> {
  const [quantity, unit] = [row.text('LimitQty'), row.text('LimitUnit')];
  const hasLimit = !saysNothing(quantity) || !saysNothing(unit);
  const limit = hasLimit ? readLimit(quantity, unit) : undefined;
  if (hasLimit && limit === undefined) row.unreadable('LimitQty');
  const text = (column: string) => row.text(column).replaceAll('\\n', '\n') || undefined;
  return present({ limit, exclusions: text('Exclusions'), notes: text('Explanation') });
}
