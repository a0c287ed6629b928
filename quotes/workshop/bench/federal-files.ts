/** Writes the market of `federal-market.ts` in the layout of the CMS Public Use Files. */
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { benefitNames, childDental, services, toDesign } from '../../../workshop/bench/federal-benefits.ts';
import { federal, listPlans, type StandardPlan } from '../../../workshop/bench/federal-market.ts';

const { planYear } = federal;
const ages = ['0-14', ...Array.from({ length: 49 }, (_, index) => String(15 + index)), '64 and over'];
const types = ['HMO', 'PPO', 'EPO', 'POS'];
/** Copay and coinsurance, spelled as in the public files. */
const prices = [
  '$30.00,Not Applicable',
  '$45.00,Not Applicable',
  '$500.00 Copay after deductible,Not Applicable',
  'Not Applicable,40.00% Coinsurance after deductible',
  'Not Applicable,25.00% Coinsurance after deductible',
  'No Charge,No Charge',
  '$0.00,0.00%',
  '$250.00 Copay per Day after deductible,Not Applicable',
  'No Charge after deductible,No Charge after deductible',
  '$10.00,0.00%',
];

const pick = <Value>(values: readonly Value[], at: number): Value => values[at % values.length] as Value;

/** Returns the monthly rate in dollars that the files state for an age from 14 to 64. */
export function toRate({ number, isDental }: StandardPlan, area: number, age: number): string {
  const base = (350 + ((number * 7 + area * 13) % 300)) / (isDental ? 20 : 1);
  return (base * (0.765 + (age - 14) ** 2 / 1_100)).toFixed(2);
}

/** Returns the share of a medical plan's premium that is for essential health benefits. */
export const toEhbShare = ({ number }: StandardPlan): number => pick([1, 0.9631, 0.9875], number);

/** Returns the paths of the files of plans, benefits, rates, service areas and rating areas, in this order. */
export async function writeFederalFiles(folder: string, plans: readonly StandardPlan[] = listPlans()) {
  const write = async (name: string, rows: Generator<string>) => {
    const path = join(folder, `${name}.csv`);
    await pipeline(rows, createWriteStream(path));
    return path;
  };
  return [
    await write('plans', planRows(plans)),
    await write('benefits', benefitRows(plans)),
    await write('rates', rateRows(plans)),
    await write('service-areas', serviceAreaRows(plans)),
    await write('rating-areas', ratingAreaRows(plans)),
  ];
}

/** Writes the same files for the following plan year, and returns their paths. */
export function copyToNextYear(paths: readonly string[]): Promise<string[]> {
  const copies = paths.map(async (path) => {
    const copy = path.replace(/\.csv$/, `-${planYear + 1}.csv`);
    const text = await Bun.file(path).text();
    await Bun.write(copy, text.replaceAll(new RegExp(`\\b${planYear}\\b(?!\\.)`, 'g'), `${planYear + 1}`));
    return copy;
  });
  return Promise.all(copies);
}

/** Returns a variant's deductible and out-of-pocket maximum for one person. A family's are twice as high. */
export function toLimits(plan: StandardPlan, variant: string) {
  const design = toDesign(plan, variant);
  return { deductible: (design % 9) * 500, maximum: 4_000 + (design % 13) * 500 };
}

function* planRows(plans: readonly StandardPlan[]): Generator<string> {
  let isFirst = true;
  for (const plan of plans) {
    const { number, id, insurer, metalLevel, isDental } = plan;
    for (const variant of plan.variants) {
      const { deductible, maximum } = toLimits(plan, variant);
      const row = {
        BusinessYear: planYear,
        StateCode: insurer.state.code,
        IssuerId: insurer.id,
        IssuerMarketPlaceMarketingName: `Insurer ${insurer.id}`,
        MarketCoverage: 'Individual',
        DentalOnlyPlan: isDental ? 'Yes' : 'No',
        StandardComponentId: id,
        ServiceAreaId: `${insurer.state.code}S00${isDental ? 2 : 1}`,
        PlanType: pick(types, number),
        MetalLevel: metalLevel,
        EHBPercentTotalPremium: isDental ? '' : toEhbShare(plan),
        EHBPediatricDentalApportionmentQuantity: isDental ? pick(['1', '0.6'], number) : '',
        PlanEffectiveDate: `1/1/${planYear}`,
        PlanExpirationDate: `12/31/${planYear}`,
        PlanId: `${id}-${variant}`,
        PlanVariantMarketingName: `Plan ${number} ${metalLevel}`,
        MedicalDrugDeductiblesIntegrated: 'Yes',
        MedicalDrugMaximumOutofPocketIntegrated: 'Yes',
        TEHBDedInnTier1Individual: `$${deductible}`,
        TEHBDedInnTier1FamilyPerGroup: `$${2 * deductible} per group`,
        TEHBInnTier1IndividualMOOP: `$${maximum}`,
        TEHBInnTier1FamilyPerGroupMOOP: `$${2 * maximum} per group`,
        URLForSummaryofBenefitsCoverage: `https://insurer.example/${planYear}/sbc/${id}-${variant}.pdf`,
        FormularyURL: `https://insurer.example/${planYear}/drug-list.pdf`,
      };
      if (isFirst) yield `${Object.keys(row)}\n`;
      isFirst = false;
      yield `${Object.values(row)}\n`;
    }
  }
}

function* benefitRows(plans: readonly StandardPlan[]): Generator<string> {
  yield 'PlanId,BenefitName,IsCovered,CopayInnTier1,CoinsInnTier1,CopayOutofNet,CoinsOutofNet,LimitQty,LimitUnit,Explanation\n';
  for (const plan of plans) {
    for (const variant of plan.variants) {
      const design = toDesign(plan, variant);
      const rows = benefitNames.map((name, row) => {
        const isCovered = childDental.includes(name)
          ? plan.isDental || plan.number % 3 === 0
          : row < services.length || (plan.number + row) % 3 !== 0;
        const price = isCovered
          ? `Covered,${pick(prices, design + row)},Not Applicable,100.00%`
          : 'Not Covered,,,,';
        const limit = row % 9 === 0 ? '30.0,Visit(s) per Year' : ',';
        return `${plan.id}-${variant},"${name}",${price},${limit},See the policy for details.\n`;
      });
      yield rows.join('');
    }
  }
}

function* rateRows(plans: readonly StandardPlan[]): Generator<string> {
  yield 'BusinessYear,StateCode,IssuerId,RateEffectiveDate,RateExpirationDate,PlanId,RatingAreaId,Tobacco,Age,IndividualRate,IndividualTobaccoRate\n';
  for (const plan of plans) {
    const { id, insurer } = plan;
    const start = `${planYear},${insurer.state.code},${insurer.id},${planYear}-01-01,${planYear}-12-31,${id}`;
    for (const area of insurer.areas) {
      const rows = ages.map(
        (age, index) =>
          `${start},Rating Area ${area},No Preference,${age},${toRate(plan, area, 14 + index)},\n`,
      );
      yield rows.join('');
    }
  }
}

function* serviceAreaRows(plans: readonly StandardPlan[]): Generator<string> {
  yield 'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County,PartialCounty,ZipCodes,MarketCoverage,DentalOnlyPlan\n';
  for (const { id, state, areas } of new Set(plans.map(({ insurer }) => insurer))) {
    for (const county of areas.flatMap((area) => state.areas[area - 1] ?? [])) {
      yield `${planYear},${state.code},${id},${state.code}S001,No,${county},No,,Individual,No\n`;
      yield `${planYear},${state.code},${id},${state.code}S002,No,${county},No,,Individual,Yes\n`;
    }
  }
}

function* ratingAreaRows(plans: readonly StandardPlan[]): Generator<string> {
  yield 'State Code,FIPS County Code,Rating Area\n';
  for (const { code, areas } of new Set(plans.map(({ insurer }) => insurer.state))) {
    for (const [index, area] of areas.entries())
      yield* area.map((county) => `${code},${county},Rating Area ${index + 1}\n`);
  }
}
