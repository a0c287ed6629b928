import { expect, test } from 'bun:test';
import { convertFiles } from '../convert.fixture.ts';

/** Converts the files, and returns what the command prints about them. */
async function convert(...contents: readonly (string | Uint8Array)[]) {
  const names = ['attributes.csv', 'benefits.csv', 'other.csv'];
  return await convertFiles(Object.fromEntries(contents.map((content, at) => [names[at] ?? '', content])));
}

/** Writes rows as CSV. The first one has all columns. */
function toTable(...rows: readonly Readonly<Record<string, string>>[]): string {
  const header = Object.keys(rows[0] ?? {});
  return [header, ...rows.map((row) => header.map((name) => row[name] ?? ''))]
    .map((cells) => `${cells.map((cell) => (/[",\n]/.test(cell) ? `"${cell}"` : cell)).join(',')}\n`)
    .join('');
}

const plan = {
  BusinessYear: '2026',
  StateCode: 'WY',
  PlanId: '99990WY0010001-01',
  PlanType: 'POS',
  PlanMarketingName: 'Example Peak',
  IssuerMarketPlaceMarketingName: 'Example Health',
  MarketCoverage: 'SHOP (Small Group)',
  MetalLevel: 'Gold',
  PlanEffectiveDate: '4/1/2026',
  PlanExpirationDate: '12/31/2026',
  MedicalDrugDeductiblesIntegrated: 'No',
  MedicalDrugMaximumOutofPocketIntegrated: 'Yes',
  MEHBDedInnTier1Individual: '$6,000 ',
  MEHBDedInnTier1FamilyPerGroup: '$12000 per group',
  DEHBDedInnTier1Individual: '$500',
  TEHBInnTier1IndividualMOOP: '$9,200',
  MEHBDedOutOfNetIndividual: 'Not Applicable',
  URLForSummaryofBenefitsCoverage: '',
};
const benefit = {
  PlanId: plan.PlanId,
  BenefitName: 'Primary Care Visit to Treat an Injury or Illness',
  CopayInnTier1: '$20.00',
  CoinsInnTier1: 'Not Applicable',
  CopayOutofNet: '',
  CoinsOutofNet: '100.00%',
  IsCovered: 'Covered',
  LimitQty: '20.0',
  LimitUnit: 'Visit(s) per Year',
  Explanation: 'One\ntwo',
};
const acupuncture = { PlanId: plan.PlanId, BenefitName: 'Acupuncture' };

test('joins the two files, whose rows may have any order', async () => {
  const other = { ...plan, PlanId: '99990WY0010002-04', PlanExpirationDate: '2/30/2027' };
  const { plans, said } = await convert(
    toTable(plan, { ...other, URLForSummaryofBenefitsCoverage: 'www.example.com' }),
    toTable(
      benefit,
      { ...acupuncture, PlanId: other.PlanId },
      { ...benefit, BenefitName: 'Well Baby Visits and Care', IsCovered: 'Maybe' },
      { ...acupuncture, BenefitName: 'Austism Spectrum Disorders' },
    ),
  );
  expect(plans).toMatchObject([
    {
      objectId: 'example.com:99990WY0010002-04:2026',
      attributes: { variant: '04' },
      benefits: [{ code: 'acupuncture', covered: false }],
    },
    {
      objectId: 'example.com:99990WY0010001-01:2026',
      planName: 'Example Peak',
      market: 'Small Group',
      creationDate: '2026-04-01',
      planCostShares: {
        deductible: 6000,
        familyDeductible: 12000,
        drugDeductible: 500,
        copay: 20,
        outOfPocketLimit: 9200,
      },
      benefits: [
        { code: 'autism-spectrum-disorders', covered: false },
        {
          code: 'primary-care',
          copay: 20,
          notes: 'One\ntwo',
          limit: { quantity: 20 },
          otherTiers: [{ tier: 'out-of-network', coinsurance: 1 }],
        },
      ],
      attributes: { source: 'cms-puf', hiosPlanId: '99990WY0010001-01', variant: '01' },
    },
  ]);
  expect(said).toEqual([
    'attributes.csv row 3, PlanExpirationDate: "2/30/2027" is no day: write days as 2026-01-31 (plan 99990WY0010002-04).',
    'attributes.csv row 3, URLForSummaryofBenefitsCoverage: "www.example.com" is not a known form (plan 99990WY0010002-04).',
    'benefits.csv row 4, IsCovered: "Maybe" is not a known form (plan 99990WY0010001-01).',
  ]);
});

test('puts each column in its place', async () => {
  const attributes = {
    variation: 'CSRVariationType',
    designType: 'PlanDesignType',
    dentalOnly: 'DentalOnlyPlan',
    hsaEligible: 'IsHSAEligible',
    nationalNetwork: 'NationalNetwork',
    referralRequired: 'IsReferralRequiredForSpecialist',
    firstTierUse: 'FirstTierUtilization',
    networkId: 'NetworkId',
    serviceAreaId: 'ServiceAreaId',
    formularyId: 'FormularyId',
  };
  const documents = {
    sbc: 'https://a.example/s',
    brochure: 'https://a.example/b',
    formulary: 'https://a.example/f',
  };
  const toCase = (name: string, amount: string) =>
    ['Deductible', 'Copayment', 'Coinsurance', 'Limit'].map((part) => [`SBCHaving${name}${part}`, amount]);
  const { plans, said } = await convert(
    toTable({
      ...plan,
      ...Object.fromEntries(Object.values(attributes).map((column) => [column, column])),
      ...Object.fromEntries([...toCase('aBaby', '$1'), ...toCase('Simplefracture', '$2')]),
      URLForSummaryofBenefitsCoverage: documents.sbc,
      PlanBrochure: documents.brochure,
      FormularyURL: documents.formulary,
      PlanVariantMarketingName: 'Example Peak 73',
      TEHBDedInnTier1Individual: '$1',
      DEHBDedInnTier1FamilyPerGroup: '$900',
      TEHBInnTier1FamilyPerGroupMOOP: '$18,400',
      MEHBInnTier1IndividualMOOP: '$2',
      MEHBDedInnTier2Individual: '$7,000',
      MEHBDedOutOfNetIndividual: '$8,000',
      MEHBDedCombInnOonIndividual: '$9,000',
    }),
    toTable({ ...benefit, Exclusions: 'Three\\nfour' }),
  );
  expect(said).toEqual([]);
  expect(plans).toMatchObject([
    {
      planName: 'Example Peak 73',
      issuer: 'Example Health',
      state: 'WY',
      planType: 'POS',
      validFrom: '2026-04-01',
      validTo: '2026-12-31',
      birthCost: 4,
      fractureCost: 8,
      attributes,
      documents,
      planCostShares: {
        deductible: 6000,
        familyDrugDeductible: 900,
        outOfPocketLimit: 9200,
        familyOutOfPocketLimit: 18400,
        otherTiers: [
          { tier: 'in-network-2', deductible: 7000 },
          { tier: 'out-of-network', deductible: 8000 },
          { tier: 'combined', deductible: 9000 },
        ],
      },
      benefits: [{ exclusions: 'Three\nfour' }],
    },
  ]);
});

test('guesses no deductible, and names each damaged or contradicting benefit', async () => {
  const other = { ...plan, PlanId: '99990WY0010002-01', MEHBDedInnTier1Individual: 'ask' };
  const { plans, said } = await convert(
    toTable(plan, other),
    toTable(
      benefit,
      benefit,
      { ...benefit, CopayInnTier1: '$25' },
      ...['A', 'B'].map((BenefitName) => ({ ...benefit, BenefitName, CopayInnTier1: 'ask' })),
      { ...benefit, BenefitName: 'C', IsCovered: 'Not Covered' },
      { ...benefit, PlanId: other.PlanId },
    ),
  );
  expect(plans.map(({ benefits = [] }) => benefits.map(({ copay }) => copay))).toEqual([
    [undefined, undefined, undefined, 20],
  ]);
  expect(said).toEqual([
    expect.stringMatching(/row 4, BenefitName: .* contradicts an earlier row/),
    expect.stringContaining('row 5, CopayInnTier1: "ask"'),
    expect.stringContaining('row 6, CopayInnTier1: "ask"'),
    expect.stringContaining('row 3, MEHBDedInnTier1Individual: "ask"'),
  ]);
});

test('gives the same plans however the files are saved', async () => {
  const files = [toTable(plan), toTable(benefit, acupuncture)];
  const expected = await convert(...files);
  expect(expected).toMatchObject({ plans: [{ benefits: [{}, {}] }], said: [] });
  const onHeader = (change: (header: string) => string) => (text: string) => text.replace(/^.*/, change);
  const forms: Readonly<Record<string, (text: string) => Content>> = {
    capitals: onHeader((header) => header.toUpperCase()),
    spaces: onHeader((header) => header.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, ' ')),
    underscores: onHeader((header) => header.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_').toLowerCase()),
    names: onHeader((header) => header.replace(',PlanMarketing', ',PlanVariantMarketing')),
    quotes: onHeader((header) => `"${header.replaceAll(',', '","')}"`),
    title: (text) => `Plans, 2026\n\n${text}`,
    semicolons: (text) =>
      text
        .replaceAll(/,(?!\d{3} ?")/g, ';')
        .replaceAll('\n', '\r\n')
        .replace('One\r\n', 'One\n'),
    gzip: (text) => Bun.gzipSync(text),
  };
  for (const [name, toForm] of Object.entries(forms)) {
    expect([name, await convert(...files.map(toForm))]).toEqual([name, expected]);
  }
});

test('reads the files of 2014 and 2015', async () => {
  const { PlanEffectiveDate, MEHBDedInnTier1FamilyPerGroup, ...same } = plan;
  const old = { ...same, PlanEffictiveDate: PlanEffectiveDate, MEHBDedInnTier1Family: '$4,000' };
  const rules = { IsSubjToDedTier1: 'Yes', IsSubjToDedTier2: 'No' };
  const prices = { CopayInnTier2: '$50', CopayOutofNet: '$75 Copay before deductible', CoinsOutofNet: '' };
  const { plans } = await convert(toTable(old), toTable({ ...benefit, ...prices, ...rules }));
  expect(plans).toMatchObject([
    {
      planCostShares: { familyDeductible: 4000 },
      benefits: [
        {
          copay: 20,
          deductibleApplies: 'first',
          otherTiers: [
            { tier: 'in-network-2', deductibleApplies: 'no' },
            { tier: 'out-of-network', deductibleApplies: 'also' },
          ],
        },
      ],
    },
  ]);
});

test('reads the files of state exchanges, which have no prices', async () => {
  const { MEHBDedInnTier1FamilyPerGroup, ...same } = plan;
  const { plans, said } = await convert(
    toTable({ ...same, 'MEHB DED INN TIER1 FAMILY': '$3000 per person | $6000 per group' }),
    toTable({
      'PLAN ID': plan.PlanId,
      'BENEFIT NAME': 'Acupuncture',
      'IS COVERED': 'Yes',
      'LIMIT QUANTITY': '40',
    }),
  );
  expect(plans).toMatchObject([
    { planCostShares: { familyDeductible: 6000 }, benefits: [{ code: 'acupuncture', covered: true }] },
  ]);
  expect(said).toEqual([
    'benefits.csv row 1, CopayInnTier1 or CoinsInnTier1: is missing, so benefits have no prices.',
    'benefits.csv row 2, LimitQty: "40" is not a known form (plan 99990WY0010001-01).',
  ]);
});

const notApplicable = 'Not Applicable';
test.each([
  [
    'amounts for all networks together, if the first tier has none',
    {
      MEHBDedInnTier1Individual: notApplicable,
      MEHBDedCombInnOonIndividual: '$50',
      MEHBDedInnTier1FamilyPerGroup: 'per group not applicable',
      MEHBDedCombInnOonFamilyPerGroup: '$150 per group',
      TEHBInnTier1IndividualMOOP: notApplicable,
      TEHBCombInnOonIndividualMOOP: '$450',
    },
    { deductible: 50, familyDeductible: 150, outOfPocketLimit: 450 },
  ],
  [
    'the sum of separate limits',
    {
      MedicalDrugMaximumOutofPocketIntegrated: 'No',
      TEHBInnTier1IndividualMOOP: '',
      MEHBInnTier1IndividualMOOP: '$5,000',
      DEHBInnTier1IndividualMOOP: '$1,350',
      MEHBInnTier1FamilyPerGroupMOOP: '$9000 per group',
      DEHBInnTier1FamilyPerGroupMOOP: 'per group not applicable',
    },
    { deductible: 6000, familyDeductible: 12000, outOfPocketLimit: 6350 },
  ],
  [
    'the limit of a dental plan',
    {
      MedicalDrugMaximumOutofPocketIntegrated: '',
      TEHBInnTier1IndividualMOOP: '',
      MEHBInnTier1IndividualMOOP: '$450',
    },
    { deductible: 6000, familyDeductible: 12000, outOfPocketLimit: 450 },
  ],
])('reads %s', async (_, changes, amounts) => {
  const { plans } = await convert(toTable({ ...plan, ...changes }), toTable(benefit));
  const { _org, objectId, objectType, copay, drugDeductible, otherTiers, ...found } =
    plans[0]?.planCostShares ?? {};
  expect(found).toEqual(amounts);
});

test('says once which plans and benefits do not fit together', async () => {
  const ids = ['2', '3', '4'].map((digit) => ({ PlanId: `99990WY001000${digit}-01` }));
  const { plans, said } = await convert(
    toTable(plan, { ...plan, MetalLevel: 'Silver' }, ...ids.map((id) => ({ ...plan, ...id }))),
    toTable(benefit, { ...benefit, PlanId: '99990WY0010009-01' }),
  );
  expect(plans).toHaveLength(4);
  expect(plans.at(-1)).toMatchObject({ metalLevel: 'Gold', benefits: [{ code: 'primary-care' }] });
  expect(said).toEqual([
    'attributes.csv row 3, PlanId: "99990WY0010001-01" has several rows, of which the first is used (plans: 1).',
    'attributes.csv row 4, PlanId: "99990WY0010002-01" has no benefits in benefits.csv (plans: 3).',
    'benefits.csv row 3, PlanId: "99990WY0010009-01" is not in attributes.csv, so its benefits are left out (plans: 1).',
  ]);
});

test('keeps the years of a file apart', async () => {
  const years = ['2025', '2026'].map((BusinessYear) => ({ BusinessYear }));
  const { plans, said } = await convert(
    toTable(...years.map((year) => ({ ...plan, ...year }))),
    toTable(...years.map((year) => ({ ...benefit, ...year, CopayInnTier1: `$${year.BusinessYear}` }))),
  );
  expect(plans.map(({ planYear, planCostShares }) => [planYear, planCostShares.copay])).toEqual([
    [2025, 2025],
    [2026, 2026],
  ]);
  expect(said).toEqual([]);
});

test('names files of CMS that do not make plans, and missing columns', async () => {
  const others = {
    Rate: 'BusinessYear,PlanId,RatingAreaId,Age,IndividualRate',
    Network: 'BusinessYear,NetworkName,NetworkId',
    'Business Rules': 'IssuerId,StandardComponentId,AgeDeterminationRule',
    'Plan ID Crosswalk': 'State,PlanID_2025,CrosswalkLevel,ReasonForCrosswalk,PlanID_2026',
    'Plan Attributes': toTable(plan),
  };
  for (const [name, text] of Object.entries(others)) {
    await expect(convert(text)).rejects.toThrow(`attributes.csv is the ${name} file of CMS.`);
  }
  await expect(convert(toTable(plan), toTable(benefit), others.Rate)).rejects.toThrow(
    'other.csv is the Rate',
  );
  await expect(convert(toTable(benefit))).rejects.toThrow('Plans need two files together');
  await expect(convert(toTable(plan), toTable(benefit), toTable(plan))).rejects.toThrow(
    'one file of each kind',
  );
  await expect(convert(toTable(plan), toTable(benefit), others.Network)).rejects.toThrow(
    'An import takes these',
  );
  const { IsCovered, ...uncertain } = benefit;
  await expect(convert(toTable(plan), toTable(uncertain))).rejects.toThrow(
    'benefits.csv lacks the column IsCovered.',
  );
});
