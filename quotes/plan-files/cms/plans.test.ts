import { expect, test } from 'bun:test';
import { convertFiles, readStated } from '../../../files/plans/convert.fixture.ts';
import { mergeStated } from '../../../files/plans/stated-plan.ts';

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
      objectId: 'example.com:99990WY0010001-01:2026',
      planName: 'Example Peak',
      market: 'Small Group',
      creationDate: '2026-04-01',
      planCostShares: {
        deductible: 6000,
        familyDeductible: 12000,
        drugDeductible: 500,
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
    {
      objectId: 'example.com:99990WY0010002-04:2026',
      attributes: { variant: '04' },
      benefits: [{ code: 'acupuncture', covered: false }],
    },
  ]);
  expect(said).toEqual([
    'benefits.csv row 4, IsCovered: "Maybe" is not in a recognized format (plan 99990WY0010001-01).',
    'attributes.csv row 3, PlanExpirationDate: "2/30/2027" is not a valid date: write dates as 2026-01-31 (plan 99990WY0010002-04).',
    'attributes.csv row 3, URLForSummaryofBenefitsCoverage: "www.example.com" is not in a recognized format (plan 99990WY0010002-04).',
  ]);
});

test('puts each column in its place', async () => {
  const attributes = {
    variation: 'CSRVariationType',
    designType: 'PlanDesignType',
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
      DentalOnlyPlan: 'false',
      IsHSAEligible: 'TRUE',
      NationalNetwork: 'No',
      IsReferralRequiredForSpecialist: 'y',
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
      attributes: {
        ...attributes,
        dentalOnly: 'No',
        hsaEligible: 'Yes',
        nationalNetwork: 'No',
        referralRequired: 'Yes',
      },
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
    expect.stringContaining('benefits.csv has no copays or coinsurance'),
    'benefits.csv row 2, LimitQty: "40" is not in a recognized format (plan 99990WY0010001-01).',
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
      DentalOnlyPlan: 'Yes',
      MedicalDrugMaximumOutofPocketIntegrated: '',
      TEHBInnTier1IndividualMOOP: '',
      MEHBInnTier1IndividualMOOP: '$450',
    },
    { deductible: 6000, familyDeductible: 12000, outOfPocketLimit: 450 },
  ],
])('the import of CMS files reads %s', async (_, changes, amounts) => {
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
  expect(plans[0]).toMatchObject({ metalLevel: 'Gold', benefits: [{ code: 'primary-care' }] });
  expect(said).toEqual([
    'attributes.csv row 3, PlanId: "99990WY0010001-01" is also in an earlier row, which is used.',
    'Benefits in benefits.csv whose plan is not in the Plan Attributes file (1): 99990WY0010009-01.',
    'Plans without benefits in benefits.csv (3): 99990WY0010002-01; 99990WY0010003-01; 99990WY0010004-01.',
  ]);
});

test('keeps the years of a file apart', async () => {
  const years = ['2025', '2026'].map((BusinessYear) => ({ BusinessYear }));
  const { plans, said } = await convert(
    toTable(...years.map((year) => ({ ...plan, ...year }))),
    toTable(...years.map((year) => ({ ...benefit, ...year, CopayInnTier1: `$${year.BusinessYear}` }))),
  );
  expect(plans.map(({ planYear, benefits }) => [planYear, benefits[0].copay])).toEqual([
    [2025, 2025],
    [2026, 2026],
  ]);
  expect(said).toEqual([]);
});

test('names files that do not make plans, and missing or repeated columns', async () => {
  const others = {
    Rate: 'BusinessYear,PlanId,RatingAreaId,Age,IndividualRate',
    Network: 'BusinessYear,NetworkName,NetworkId',
    'Business Rules': 'IssuerId,StandardComponentId,AgeDeterminationRule',
    landscape: 'State Code,FIPS County Code,Plan ID (Standard Component),Rating Area',
    'Plan Attributes': toTable(plan),
  };
  for (const [name, text] of Object.entries(others))
    await expect(convert(text)).rejects.toThrow(`attributes.csv is the ${name} file.`);
  await expect(convert(toTable(plan), toTable(benefit), others.Rate)).rejects.toThrow('three files together');
  await expect(convert(toTable(benefit))).rejects.toThrow('Plans need two files together');
  await expect(convert(toTable(plan), toTable(benefit), toTable(plan))).rejects.toThrow(
    'one file of each kind',
  );
  const { IsCovered, ...uncertain } = benefit;
  await expect(convert(toTable(plan), toTable(uncertain))).rejects.toThrow(
    'benefits.csv is missing the column IsCovered.',
  );
  await expect(convert(toTable(plan), toTable({ ...benefit, 'IS COVERED': 'No' }))).rejects.toThrow(
    'benefits.csv has two columns named IS COVERED.',
  );
});

test.each(['N/A', '-', 'None'])('names %s where a benefit must be covered or not', async (IsCovered) => {
  const { said } = await convert(toTable(plan), toTable(benefit, { ...acupuncture, IsCovered }));
  expect(said).toEqual([expect.stringContaining(`row 3, IsCovered: "${IsCovered}"`)]);
});

test('does not take a blank deductible for 0', async () => {
  const { plans, said } = await convert(
    toTable({ ...plan, MEHBDedInnTier1Individual: '' }),
    toTable(benefit),
  );
  expect([plans, said]).toEqual([[], [expect.stringContaining('MEHBDedInnTier1Individual: is empty')]]);
});

test('reads day-first dates and decimal commas', async () => {
  const european = {
    PlanEffectiveDate: '1/4/2026',
    PlanExpirationDate: '31/12/2026',
    DEHBDedInnTier1Individual: '500,00',
  };
  const amounts = { MEHBDedInnTier1Individual: '6.000', TEHBInnTier1IndividualMOOP: '9.200' };
  const saved = await convert(
    toTable({ ...plan, ...european, ...amounts, BusinessYear: '2026.0', StateCode: 'wy' }),
    toTable(benefit),
  );
  expect(saved).toEqual(await convert(toTable(plan), toTable(benefit)));
});

test.each([
  ['swapped', '$2,000', '$1600 per person | $3200 per group'],
  ['right', '$1600 per person | $3200 per group', '$2,000'],
])('adds the drug maximums of a state-based exchange whose headers are %s', async (_, family, secondTier) => {
  const maximums = {
    TEHBInnTier1IndividualMOOP: '',
    'MEHB INN TIER 1 INDIVIDUAL MOOP': '$5,000',
    'MEHB INN TIER 1 FAMILY MOOP': '$5000 per person | $10000 per group',
    'MEHB INN TIER 2 INDIVIDUAL MOOP': '$7,000',
    'DEHB INN TIER 1 INDIVIDUAL MOOP': '$1,600',
    'DEHB INN TIER 2 INDIVIDUAL MOOP': secondTier,
    'DEHB INN TIER 1 FAMILY MOOP': family,
  };
  const { plans } = await convert(toTable({ ...plan, ...maximums }), toTable(benefit));
  expect(plans[0].planCostShares).toMatchObject({ outOfPocketLimit: 6600, familyOutOfPocketLimit: 13_200 });
  expect(JSON.stringify(plans[0])).toContain('"outOfPocketLimit":9000');
});

const dentalShare = (year: string, share: string) => ({
  BusinessYear: year,
  DentalOnlyPlan: 'Yes',
  EHBPediatricDentalApportionmentQuantity: share,
});
test.each([
  [{ EHBPercentTotalPremium: '0.9631' }, 0.9631],
  [{ 'EHB PERCENT PREMIUM': '100%' }, 1],
  [{ 'EHB PERCENT PREMIUM': '99.12%' }, 0.9912],
  [{ EHBPercentTotalPremium: '0.9900' }, 0.99],
  [dentalShare('2026', '0.6'), 0.6],
  [dentalShare('2026', '$1.00'), undefined],
  [dentalShare('2015', '0.95'), undefined],
])('the EHB share of %j is %p', async (columns, share) => {
  const { plans, said } = await convert(toTable({ ...plan, ...columns }), toTable(benefit));
  expect([plans.map(({ ehbShare }) => ehbShare), said]).toEqual([[share], []]);
});

test.each([
  [{ MEHBDedInnTier1FamilyPerPerson: '$6000 per person' }, undefined],
  [{ MEHBDedInnTier1FamilyPerPerson: '$7000 per person' }, 7000],
  [{ MEHBDedInnTier1FamilyPerPerson: 'per person not applicable' }, 12000],
  [{ MEHBDedInnTier1FamilyPerGroup: '', MEHBDedInnTier1Family: '$7000 per person | $9000 per group' }, 7000],
  [{ MEHBDedInnTier1FamilyPerGroup: '', MEHBDedInnTier1Family: '$9,000' }, undefined],
])('the family deductible per person of %j is %p', async (columns, amount) => {
  const { plans } = await convert(toTable({ ...plan, ...columns }), toTable(benefit));
  expect(plans.map(({ planCostShares }) => planCostShares.familyDeductiblePerPerson)).toEqual([amount]);
});

test('gives caps to their benefits, and not to the same benefits of other plans', async () => {
  const capped = {
    ...plan,
    ChildOnlyOffering: 'Allows Child-Only',
    BeginPrimaryCareCostSharingAfterNumberOfVisits: '2',
    BeginPrimaryCareDeductibleCoinsuranceAfterNumberOfCopays: '3.0',
    InpatientCopaymentMaximumDays: '5',
    'SPECIALITY DRUG MAXIMUM COINSURANCE': '$250',
  };
  const other = { ...plan, PlanId: '99990WY0010002-01', InpatientCopaymentMaximumDays: '0' };
  const names = ['Inpatient Hospital Services (e.g., Hospital Stay)', benefit.BenefitName, 'Specialty Drugs'];
  const rows = [plan, other].flatMap(({ PlanId }) =>
    names.map((BenefitName, at) => ({
      ...benefit,
      PlanId,
      BenefitName,
      IsExclFromInnMOOP: at === 2 ? 'Yes' : 'No',
    })),
  );
  const { plans, said } = await convert(toTable(capped, other), toTable(...rows));
  expect(said).toEqual([]);
  expect(plans[0]).toMatchObject({
    offeredTo: 'children',
    benefits: [
      { maxCopayDays: 5 },
      { freeVisits: 2, copayVisits: 3 },
      { maxCoinsurance: 250, isExcludedFromOutOfPocketLimit: true },
    ],
  });
  expect(JSON.stringify(plans[1])).not.toMatch(/offeredTo|Visits|maxCo/);
});

test('links the provider directory of the right market, and keeps it without the Network file', async () => {
  const files = [toTable({ ...plan, NetworkId: 'WYN001' }), toTable(benefit)];
  const network = {
    BusinessYear: '2026',
    StateCode: 'WY',
    IssuerId: '99990',
    NetworkName: 'Peak',
    NetworkId: 'WYN001',
  };
  const networks = toTable(
    { ...network, MarketCoverage: 'Individual', NetworkURL: 'https://a.example/individual' },
    { ...network, MarketCoverage: 'SHOP (Small Group)', NetworkURL: 'https://a.example/group' },
  );
  const [stored] = (await convert(...files, networks)).plans;
  expect(stored?.documents).toEqual({ providerDirectory: 'https://a.example/group' });
  const [stated] = await readStated(files.map((text) => new File([text], 'file.csv')));
  expect(mergeStated(stated, stored).plan?.documents).toEqual(stored?.documents);
});

test('keeps properties and children that the files know nothing about, but not what they leave out', async () => {
  const files = [toTable(plan), toTable(benefit)];
  const [imported] = (await convert(...files)).plans;
  const own = { starRating: 4, riders: [{ objectId: 'dental', monthlyFee: 12 }] };
  const [stated] = await readStated(files.map((text) => new File([text], 'file.csv')));
  const stored = { ...imported, ...own, offeredTo: 'children' };
  expect(mergeStated(stated, stored).plan).toEqual({ ...imported, ...own });
});
