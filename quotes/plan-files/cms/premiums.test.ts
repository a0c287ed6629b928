import { expect, test } from 'bun:test';
import { convertFiles, readStated } from '../../../files/plans/convert.fixture.ts';
import { writeWorkbook } from '../../../files/sheets/write-workbook.ts';

const planHeader =
  'BusinessYear,PlanId,ServiceAreaId,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual,ChildOnlyOffering';
const rateHeader =
  'BusinessYear,PlanId,RatingAreaId,RateEffectiveDate,RateExpirationDate,Age,IndividualRate,IndividualTobaccoRate,Couple';
const areaHeader =
  'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County,PartialCounty,ZipCodes,MarketCoverage,DentalOnlyPlan';
const wholeYear = '2026-01-01,2026-12-31';

interface Market {
  readonly state?: string;
  readonly offering?: string;
  /** Rows of the rate file, with the cells from the rating area on. */
  readonly rates?: readonly string[];
  /** Rows of the service area file, with the cells from `CoverEntireState` on. */
  readonly areas?: readonly string[];
  readonly tables?: readonly string[];
}

/** Writes the files of one plan. */
function toFiles(market: Market) {
  const { state = 'WY', offering = '', areas = ['Yes'] } = market;
  const { rates = [`1,${wholeYear},0 and over,100`] } = market;
  const { tables = ['State Code,FIPS County Code,Rating Area\nWY,56001,Rating Area 1\nWY,56003,1'] } = market;
  const id = `11111${state}0010001`;
  return {
    'plans.csv': `${planHeader}\n2026,${id}-01,S1,PPO,1/1/2026,$500,${offering}`,
    'rates.csv': [rateHeader, ...rates.map((row) => `2026,${id},${row}`), ''].join('\n'),
    'areas.csv': [areaHeader, ...areas.map((row) => `2026,${state},11111,S1,${row}`), ''].join('\n'),
    ...Object.fromEntries(tables.map((table, at) => [`table${at + 1}.csv`, table])),
  };
}

async function convert(market: Market) {
  const { plans, said } = await convertFiles(toFiles(market));
  return { premiums: plans[0]?.premiums ?? [], said };
}

/** @param rows rows of the rate file, with the cells from the age on */
async function convertRates(rows: readonly string[], offering = '') {
  const { premiums, said } = await convert({ offering, rates: rows.map((row) => `1,${wholeYear},${row}`) });
  const { ratingArea, counties, ...rates } = premiums[0] ?? {};
  return { rates, said };
}

/** Returns the counties and ZIP codes of each rating area. */
async function convertPlaces(market: Market, ratingAreas: readonly number[] = [1]) {
  const rates = ratingAreas.map((area) => `${area},${wholeYear},0 and over,100`);
  const { premiums, said } = await convert({ ...market, rates });
  return { places: premiums.map(({ prices, ...place }) => place), said };
}

test.each([
  [
    'only where they change',
    ['0-14,100,100', '15-63,100,100', '64 and over,300.5,300.5'],
    { prices: { 0: 100, 64: 300.5 } },
  ],
  [
    'for tobacco, if they differ',
    ['0-20,100,', '21+,200,250'],
    { prices: { 0: 100, 21: 200 }, tobaccoPrices: { 21: 250 } },
  ],
  ['up to a placeholder', ['0-18,30', '19-40,0', '41+,9999.99'], { prices: { 0: 30 }, lastAge: 18 }],
  ['from a placeholder on', ['0-20,999999', '21+,40'], { prices: { 21: 40 } }],
  ['up to 64', ['0-64,30', '65 and over,0'], { prices: { 0: 30 }, lastAge: 64 }],
  ['with three decimals', ['0+,400.125'], { prices: { 0: 400.125 } }],
  ['with decimal commas', ['0-20,"300,50"', '21+,1.200'], { prices: { 0: 300.5, 21: 1200 } }],
  ['that are repeated', ['0+,100', '40.0,100'], { prices: { 0: 100 } }],
  ['by family tier', ['Family Option,20,,40'], { familyPrices: { adult: 20, couple: 40 } }],
  ['by family tier, without an age', [',20,,40'], { familyPrices: { adult: 20, couple: 40 } }],
  [
    'by tier and for children',
    [',20,,40', '0-20,9'],
    { prices: { 0: 9 }, lastAge: 20, familyPrices: { adult: 20, couple: 40 } },
  ],
])('stores rates %s', async (_, rows, rates) => {
  expect(await convertRates(rows)).toEqual({ rates, said: [] });
});

test('a few ages from the youngest to the oldest begin age bands', async () => {
  const withRateAt40 = (rate) => convertRates(['0-14,100', '21,200', `40,${rate}`, '64 and over,600']);
  expect(await withRateAt40(300)).toEqual({
    rates: { prices: { 0: 100, 21: 200, 40: 300, 64: 600 } },
    said: [expect.stringContaining('Each rate holds until the next listed age')],
  });
  for (const rate of ['', '#N/A']) expect((await withRateAt40(rate)).rates.unknownAges).toContain(63);
  expect((await convertRates(['0-14,100', '21,200'])).rates.unknownAges).toContain(22);
});

test('a child-only plan needs no rates for adults', async () => {
  expect(await convertRates(['0-20,30'], 'Allows Child-Only')).toEqual({
    rates: { prices: { 0: 30 }, lastAge: 20 },
    said: [],
  });
});

test.each([
  [['40,4OO'], 'row 4, IndividualRate: "4OO"'],
  [['40,#N/A'], 'row 4, IndividualRate: "#N/A"'],
  [['40,51120'], 'row 4, IndividualRate: "51120"'],
  [['40,511.2', '40,599'], 'row 5, IndividualRate: "599" contradicts 511.20 in row 4'],
  [['N/A,500'], 'row 4, Age: "N/A"'],
  [['40,'], 'rating area 1, age 40.'],
  [['40,0'], 'rating area 1, age 40.'],
  [[], 'Rates missing from rates.csv, which are not quoted (1): 11111WY0010001, rating area 1, age 40.'],
])('the rate at age 40 is unknown and reported, given the rows %j', async (rows, message) => {
  const { rates, said } = await convertRates(['0-39,100', '41+,200', ...rows]);
  expect(rates).toEqual({ prices: { 0: 100, 41: 200 }, unknownAges: [40] });
  expect(said[0]).toContain(message);
});

test.each([
  ['1440.00*', 'IndividualTobaccoRate: "1440.00*"'],
  ['', 'tobacco at age 64.'],
])('the tobacco rate %j is unknown and named', async (cell, message) => {
  const { rates, said } = await convertRates(['0-63,100,120', `64 and over,300,${cell}`]);
  expect(rates).toMatchObject({ tobaccoPrices: { 0: 120 }, unknownTobaccoAges: [64] });
  expect(said).toEqual([expect.stringContaining(message)]);
});

test('reads each family tier from its column', async () => {
  const dependents = ['OneDependent', 'TwoDependents', 'ThreeOrMoreDependents'];
  const columns = ['PrimarySubscriberAnd', 'CoupleAnd'].flatMap((who) =>
    dependents.map((count) => who + count),
  );
  const files = toFiles({ rates: [`1,${wholeYear},Family Option,,,,1,2,3,4,5,6`] });
  const { plans } = await convertFiles({
    ...files,
    'rates.csv': files['rates.csv'].replace('\n', `,${columns}\n`),
  });
  expect(plans[0]?.premiums?.[0]?.familyPrices).toEqual({
    adultAndOneChild: 1,
    adultAndTwoChildren: 2,
    adultAndThreeOrMoreChildren: 3,
    coupleAndOneChild: 4,
    coupleAndTwoChildren: 5,
    coupleAndThreeOrMoreChildren: 6,
  });
});

test('of overlapping periods the later one applies, and the import says so', async () => {
  const { premiums, said } = await convert({
    rates: ['1,2026-07-01,2026-12-31,0+,120', `1,${wholeYear},0+,100`],
  });
  expect(premiums).toMatchObject([
    { validTo: '2026-06-30', prices: { 0: 100 } },
    { validFrom: '2026-07-01', prices: { 0: 120 } },
  ]);
  expect(said).toEqual([
    'Overlapping rate periods in rates.csv, where the one that starts later applies (1): 11111WY0010001, rating area 1, until 2026-12-31 and from 2026-07-01.',
  ]);
  for (const end of ['2026-06-30', ''])
    expect((await convert({ rates: [`1,2026-01-01,${end},0+,100`, '1,2026-07-01,,0+,120'] })).said).toEqual(
      [],
    );
});

test('a single quarter keeps its dates, and rates with an unreadable date are not used', async () => {
  const { premiums, said } = await convert({ rates: ['1,1/7/2026,30/9/2026,0+,100', '1,soon,,0+,200'] });
  expect(premiums).toMatchObject([{ validFrom: '2026-07-01', validTo: '2026-09-30' }]);
  expect(said).toEqual([expect.stringContaining('row 3, RateEffectiveDate: "soon"')]);
});

test.each([
  [['true'], { counties: ['56001', '56003'] }],
  [['false,Albany - 56001,false'], { counties: ['56001'] }],
  [
    ['No,56001.0,true,"82001, 82007"', 'No,56001,Yes,82009'],
    { zipCodes: { 56001: ['82001', '82007', '82009'] } },
  ],
  [
    ['No,56001,No,,Individual,No', 'Yes,,,,SHOP (Small Group),No', 'Yes,,,,Individual,Yes'],
    { counties: ['56001'] },
  ],
])('reads the service area %j', async (areas, place) => {
  expect(await convertPlaces({ areas })).toEqual({ places: [{ ratingArea: 1, ...place }], said: [] });
});

test.each([
  ['No,N/A,No', 'County: "N/A"'],
  ['No,48201,No', 'County: "48201" is not a county in WY'],
  ['Mostly,56003,No', 'CoverEntireState: "Mostly"'],
  ['No,56003,Some,82001', 'PartialCounty: "Some"'],
  ['No,56003,Yes,', 'ZipCodes: is empty'],
  ['No,56003,Yes,8200182007', 'ZipCodes: "8200182007"'],
  ['No,56005,No', 'Counties without a rating area in table1.csv (1): 56005.'],
])('reports and leaves out the service area row %s', async (row, message) => {
  expect(await convertPlaces({ areas: ['No,56001,No', row] })).toEqual({
    places: [{ ratingArea: 1, counties: ['56001'] }],
    said: [expect.stringContaining(message)],
  });
});

test('gives a renamed county its current code', async () => {
  const market = { state: 'SD', areas: ['No,46113,No'], tables: ['state,countyfip,ratingarea\nsd,46102,1'] };
  expect(await convertPlaces(market)).toEqual({
    places: [{ ratingArea: 1, counties: ['46102'] }],
    said: ['areas.csv: county 46113 is now 46102.'],
  });
});

test('divides Los Angeles, and no other county, by a table of ZIP prefixes', async () => {
  const tables = [
    'statefip,state,countyfip,county,ratingarea\n6,California,6029,Kern,14\n6,California,6037,Los Angeles,15\n6,California,6037,Los Angeles,16',
    'statefip,state,ratingarea,zip3\n6,California,15,935\n6,California,16,900.0',
  ];
  expect(await convertPlaces({ state: 'CA', tables }, [14, 15, 16])).toEqual({
    places: [
      { ratingArea: 14, counties: ['06029'] },
      { ratingArea: 15, zipCodes: { '06037': ['935'] } },
      { ratingArea: 16, zipCodes: { '06037': ['900'] } },
    ],
    said: [],
  });
});

test('rates Alaska by ZIP code, although the landscape file does not', async () => {
  const tables = [
    'Landscape\nState Code,FIPS County Code,Plan ID (Standard Component),Rating Area\nAK,2170,P,Rating Area 2',
  ];
  const market = { state: 'AK', areas: ['No,02170,Yes,"99567, 99645"'], tables };
  expect((await convertPlaces(market, [1, 2])).places).toEqual([
    { ratingArea: 1, zipCodes: { '02170': ['99567'] } },
    { ratingArea: 2, zipCodes: { '02170': ['99645'] } },
  ]);
});

test('finds the columns of a landscape workbook in any order, and names its unreadable cells', async () => {
  const titles = ['Rating Area', 'Plan ID (Standard Component)', 'State Code', 'FIPS County Code', 'Source'];
  const rows = [
    ['Rating Area 1', 'P', 'WY', 56001, 'HIOS'],
    ['Rating Area 1', 'P', 'WY', 'Albany', 'HIOS'],
  ];
  const workbook = await writeWorkbook([
    { name: 'Medical', columns: titles.map((title) => ({ title })), rows },
  ]);
  const { plans, said } = await convertFiles({
    ...toFiles({ tables: [] }),
    'landscape.xlsx': await workbook.bytes(),
  });
  expect(plans[0]?.premiums).toMatchObject([{ ratingArea: 1, counties: ['56001'] }]);
  expect(said).toEqual([
    expect.stringContaining('landscape.xlsx, sheet Medical, row 3, FIPS County Code: "Albany"'),
  ]);
});

test('reads a table of ZIP codes that has lost its zeros', async () => {
  const tables = [
    'zipcode,state,county_code,name,rate_number\n1701,MA,25017,M,3\n2139,MA,25017,M,5\n2108,MA,25025,S,5',
  ];
  expect(await convertPlaces({ state: 'MA', tables }, [3, 5])).toEqual({
    places: [
      { ratingArea: 3, zipCodes: { 25017: ['01701'] } },
      { ratingArea: 5, counties: ['25025'], zipCodes: { 25017: ['02139'] } },
    ],
    said: [],
  });
});

test('names a county with two rating areas, but only in a state with service areas', async () => {
  const tables = ['state,countyfip,ratingarea\nWY,56001,1\nWY,56003,1\nWY,56003,2\nTX,48001,1\nTX,48001,2'];
  expect(await convertPlaces({ tables })).toEqual({
    places: [{ ratingArea: 1, counties: ['56001'] }],
    said: [
      'table1.csv row 4, Rating Area: "2" is a second rating area for county 56003.',
      'Counties without a rating area in table1.csv (1): 56003.',
    ],
  });
});

test.each([
  [{ rates: [] }, 'Plans without rates in rates.csv (1): 11111WY0010001.'],
  [{ rates: [`1,${wholeYear},0+,9999`] }, 'Plans without rates in rates.csv (1): 11111WY0010001.'],
  [{ rates: [`N/A,${wholeYear},0+,100`] }, 'RatingAreaId: "N/A"'],
  [
    { rates: [`2,${wholeYear},0+,100`] },
    'for a rating area that they serve (1): 11111WY0010001, rating area 1.',
  ],
  [{ areas: ['Yes,,,,SHOP (Small Group),No'] }, 'Plans without a service area in areas.csv (1)'],
  [
    {
      tables: ['state,countyfip,ratingarea\nTX,48201,10'],
      rates: [1, 2].map((area) => `${area},${wholeYear},0+,100`),
    },
    'States without rating areas in table1.csv (1): WY.',
  ],
])('the import says why the CMS market %j gives no premium', async (market, message) => {
  const { premiums, said } = await convert(market);
  expect([premiums, said[0]]).toEqual([[], expect.stringContaining(message)]);
});

test('names rates of another year instead of using them', async () => {
  const files = toFiles({});
  const { plans, said } = await convertFiles({
    ...files,
    'rates.csv': `${files['rates.csv']}2025,11111WY0010001,1,,,0+,90\n`,
  });
  expect(plans).toEqual((await convertFiles(files)).plans);
  expect(said).toEqual(['Rates in rates.csv whose plan is not in plans.csv (1): 11111WY0010001 in 2025.']);
});

test('stored plans get their rates in an order that does not change, so that an import can continue', async () => {
  const { 'plans.csv': _, ...rates } = toFiles({});
  const files = Object.entries(rates).map(([name, content]) => new File([content], name));
  // The last plan has no rates in the files, and keeps its stored ones.
  const stored = ['11111WY0010001-00', '11111WY0010001-01', '11111WY0010002-01'].map((hiosPlanId) => ({
    objectId: hiosPlanId,
    planYear: 2026,
    state: 'WY',
    attributes: { hiosPlanId, serviceAreaId: 'S1' },
  }));
  for (const exported of [stored, stored.toReversed()]) {
    const stated = await readStated(files, exported);
    expect(stated.map(({ objectId }) => objectId)).toEqual(['11111WY0010001-00', '11111WY0010001-01']);
  }
  await expect(convertFiles(rates)).rejects.toThrow('These files only have rates.');
});

test('a variant gets its rates although other plans come between it and the first', async () => {
  const files = toFiles({});
  const others = ['11111WY0010002-01', '11111WY0010001-02'].map((id) => `2026,${id},S1,PPO,1/1/2026,$500,`);
  const { plans } = await convertFiles({ ...files, 'plans.csv': [files['plans.csv'], ...others].join('\n') });
  expect(plans.map(({ premiums }) => premiums?.length ?? 0)).toEqual([1, 0, 1]);
});
