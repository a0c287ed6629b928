import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';

/** The size of the public files of 2026. */
export const federal = { plans: 22_059, benefits: 66 } as const;

/** States with the beginning of their counties' FIPS codes. */
const states = [
  'AL 01',
  'AZ 04',
  'FL 12',
  'GA 13',
  'IN 18',
  'LA 22',
  'MO 29',
  'NC 37',
  'OH 39',
  'SC 45',
  'TN 47',
  'TX 48',
  'UT 49',
  'WI 55',
  'WV 54',
  'WY 56',
];
/** Rating areas of a state, and counties of each. */
const areas = 20;
const countiesOfArea = 5;
/** Plans have 4 variants with the same prices, for 51 ages in 8 or 9 rating areas. */
const variants = 4;
const ages = ['0-14', ...Array.from({ length: 49 }, (_, index) => String(15 + index)), '64 and over'];
const metals = ['Expanded Bronze', 'Silver', 'Gold', 'Bronze', 'Platinum', 'Catastrophic'];
const types = ['HMO', 'PPO', 'EPO', 'POS'];
const groups = ['', ' - Adult', ' - Child'];
const services = [
  'Primary Care Visit to Treat an Injury or Illness',
  'Specialist Visit',
  'Emergency Room Services',
  'Urgent Care Centers or Facilities',
  'Generic Drugs',
  'Preferred Brand Drugs',
  'Specialty Drugs',
  'Laboratory Outpatient and Professional Services',
  'X-rays and Diagnostic Imaging',
  'Imaging (CT/PET Scans, MRIs)',
  'Acupuncture',
  'Chiropractic Care',
  'Hearing Aids',
  'Home Health Care Services',
  'Hospice Services',
  'Durable Medical Equipment',
  'Infertility Treatment',
  'Prenatal and Postnatal Care',
  'Skilled Nursing Facility',
  'Dialysis',
  'Mental/Behavioral Health Outpatient Services',
  'Outpatient Rehabilitation Services',
];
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

const planColumns =
  'BusinessYear,StateCode,IssuerId,IssuerMarketPlaceMarketingName,MarketCoverage,StandardComponentId,' +
  'ServiceAreaId,PlanType,MetalLevel,PlanEffectiveDate,PlanExpirationDate,PlanId,PlanVariantMarketingName,MedicalDrugDeductiblesIntegrated,' +
  'MedicalDrugMaximumOutofPocketIntegrated,TEHBDedInnTier1Individual,TEHBInnTier1IndividualMOOP';
const benefitColumns =
  'PlanId,BenefitName,IsCovered,CopayInnTier1,CoinsInnTier1,CopayOutofNet,CoinsOutofNet,LimitQty,LimitUnit,Explanation';

const pick = <Value>(values: readonly Value[], at: number): Value => values[at % values.length] as Value;

/** Writes files in the layout of the public files of CMS. The same plans each time. Returns their paths. */
export async function writeFederalFiles(folder: string) {
  const write = async (name: string, rows: Generator<string>) => {
    const path = join(folder, `${name}.csv`);
    await pipeline(rows, createWriteStream(path));
    return path;
  };
  return [
    await write('plans', planRows()),
    await write('benefits', benefitRows()),
    await write('rates', rateRows()),
    await write('service-areas', serviceAreaRows()),
    await write('rating-areas', ratingAreaRows()),
  ];
}

/** Returns the state, insurer and id without its variant that a plan has in common with its other variants. */
function identify(plan: number) {
  const first = plan - (plan % variants);
  const state = pick(states, first / variants).slice(0, 2);
  const issuer = 10_000 + ((first / variants) % 300);
  return { state, issuer, standardId: `${issuer}${state}${String(first).padStart(7, '0')}` };
}

const toId = (plan: number) => `${identify(plan).standardId}-0${(plan % variants) + 1}`;

function* planRows(): Generator<string> {
  yield `${planColumns}\n`;
  for (let plan = 0; plan < federal.plans; plan++) {
    const metal = pick(metals, plan >> 1);
    const { state, issuer, standardId } = identify(plan);
    yield [
      '2026',
      state,
      issuer,
      `Insurer ${issuer}`,
      'Individual',
      standardId,
      `${state}S001`,
      pick(types, plan >> 2),
      metal,
      '1/1/2026',
      '12/31/2026',
      toId(plan),
      `Plan ${plan} ${metal}`,
      'Yes',
      'Yes',
      `$${(plan % 19) * 500}`,
      `$${4_000 + (plan % 13) * 500} per person\n`,
    ].join(',');
  }
}

function* benefitRows(): Generator<string> {
  yield `${benefitColumns}\n`;
  for (let plan = 0; plan < federal.plans; plan++) {
    const id = toId(plan);
    let rows = '';
    for (let row = 0; row < federal.benefits; row++) {
      const name = `"${pick(services, row)}${pick(groups, Math.floor(row / services.length))}"`;
      // A fifth is not covered.
      const isCovered = (plan + row) % 5 !== 4;
      const price = isCovered
        ? `Covered,${pick(prices, plan * 7 + row)},Not Applicable,100.00%`
        : 'Not Covered,,,,';
      const limit = row % 9 === 0 ? '30.0,Visit(s) per Year' : ',';
      rows += `${id},${name},${price},${limit},See the policy for details.\n`;
    }
    yield rows;
  }
}

function* rateRows(): Generator<string> {
  yield 'BusinessYear,StateCode,IssuerId,RateEffectiveDate,RateExpirationDate,PlanId,RatingAreaId,Tobacco,Age,IndividualRate,IndividualTobaccoRate\n';
  for (let plan = 0; plan < federal.plans; plan += variants) {
    const { state, issuer, standardId } = identify(plan);
    for (let sold = 0; sold < 8 + ((plan / variants) % 2); sold++) {
      const area = `Rating Area ${((plan + sold) % areas) + 1}`;
      const base = 200 + ((plan * 7 + sold * 13) % 300);
      yield ages
        .map((age, index) => {
          const rate = (base * (0.765 + (index * index) / 1_100)).toFixed(2);
          return `2026,${state},${issuer},2026-01-01,2026-12-31,${standardId},${area},No Preference,${age},${rate},\n`;
        })
        .join('');
    }
  }
}

function* serviceAreaRows(): Generator<string> {
  yield 'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County,PartialCounty,ZipCodes\n';
  const rows = new Set<string>();
  for (let plan = 0; plan < federal.plans; plan += variants) {
    const { state, issuer } = identify(plan);
    rows.add(`2026,${state},${issuer},${state}S001,Yes,,,\n`);
  }
  yield* rows;
}

function* ratingAreaRows(): Generator<string> {
  yield 'State Code,FIPS County Code,Rating Area\n';
  for (const state of states) {
    const [code, beginning] = state.split(' ');
    for (let county = 0; county < areas * countiesOfArea; county++)
      yield `${code},${beginning}${String(2 * county + 1).padStart(3, '0')},Rating Area ${(county % areas) + 1}\n`;
  }
}
