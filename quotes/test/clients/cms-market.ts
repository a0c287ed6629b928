import { join } from 'node:path';

const ids = Array.from({ length: 43 }, (_, at) => `11111TX001${String(at).padStart(4, '0')}`);
const variants = ids.flatMap((id) => Array.from({ length: 7 }, (_, at) => `${id}-0${at}`));
export const planCount = variants.length;

const toCsv = (header: string, rows: string[], toRow: (id: string, at: number) => string) =>
  [header, ...rows.map(toRow)].join('\n');

/** CMS files of a made-up market, by the names under which CMS publishes them. */
export const marketFiles = {
  'plan-attributes-puf': toCsv(
    'BusinessYear,StateCode,IssuerId,MarketCoverage,DentalOnlyPlan,StandardComponentId,PlanId,ServiceAreaId,PlanType,MetalLevel,PlanEffectiveDate,TEHBDedInnTier1Individual,EHBPercentTotalPremium',
    variants,
    (id) => `2027,TX,11111,Individual,No,${id.slice(0, -3)},${id},S1,HMO,Silver,1/1/2027,$500,1`,
  ),
  'benefits-and-cost-sharing-puf': toCsv(
    'PlanId,BenefitName,IsCovered,CopayInnTier1,CoinsInnTier1',
    variants,
    (id) => `${id},Specialist Visit,Covered,$30.00,Not Applicable`,
  ),
  'rate-puf': toCsv(
    'BusinessYear,StateCode,PlanId,RatingAreaId,Age,IndividualRate',
    ids,
    (id, at) => `2027,TX,${id},Rating Area 1,0 and over,${400 + at}`,
  ),
  'service-area-puf':
    'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County,PartialCounty\n2027,TX,11111,S1,No,48201,No',
  individual_market_medical: toCsv(
    'State Code,FIPS County Code,Plan ID (Standard Component),Rating Area',
    ids,
    (id) => `TX,48201,${id},Rating Area 1`,
  ),
};

/** Returns the paths of the files. */
export function writeMarket(folder: string): Promise<string[]> {
  return Promise.all(
    Object.entries(marketFiles).map(async ([name, text]) => {
      const path = join(folder, `${name}.csv`);
      await Bun.write(path, text);
      return path;
    }),
  );
}
