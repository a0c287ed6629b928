import { expect, test } from 'bun:test';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { writeWorkbook } from '../../../files/sheets/write-workbook.ts';
import { writeMarket } from '../cms/market.fixture.ts';
import { toRow, writeLandscape } from './landscape.fixture.ts';

const [harris, dallas] = ['48201', '48113'];
const one = { number: 1, places: [harris, dallas] };
const two = { number: 2, insurer: 22222, rate: 500 };
const rows = [toRow(one), toRow(two), toRow(one, dallas, 8)];
const changeFirst = (cells) => [{ ...rows[0], ...cells }, ...rows.slice(1)];
const share = 'EHB Percent of Total Premium';
const has = (text: string) => expect.stringContaining(text);

async function check(
  plans,
  listed = rows,
  { store = new MemoryStore(), edit = (files) => files, ...options } = {},
) {
  const files = edit({ ...writeMarket(plans), 'landscape.csv': writeLandscape(listed) });
  const { said } = await store.import(files, options);
  return { said, ...listResults(store) };
}

const listResults = (store, market = 'TX 2027') =>
  Object.fromEntries(
    store.markets[market].sources.flatMap(({ source, counties }) =>
      counties ? [[source.landscape, counties]] : [],
    ),
  );

const agreement = { said: [has('None differs')], agrees: [dallas, harris] };

test('the landscape check counts the values that agree', async () => {
  expect(await check([one, two])).toEqual({
    said: [
      'Landscape check: 24 values agree (3 plan listings, 15 premiums, and 6 deductibles and maximums). None differs.',
    ],
    agrees: [dallas, harris],
  });
});

test('names the insurer, the plan, both amounts and the row, and still stores the plan', async () => {
  const store = new MemoryStore();
  expect(await check([one, { ...two, rate: 450 }], rows, { store })).toEqual({
    said: [
      has('5 values differ, for 1 plan in 1 county'),
      'Insurer 22222, TX 2027: 1 plan differs from the landscape file.',
      '22222TX0010002: "Premium Child Age 0-14": Planbase has $460.00, CMS has $510.00 in rating area 10 (landscape.csv, row 4). In all, 5 values in 1 county.',
    ],
    differs: [harris],
    agrees: [dallas],
  });
  expect(Object.keys(store.plans)).toHaveLength(2);
});

test.each([
  ['a missing plan', [one], rows, `CMS lists it in county ${harris}, but Planbase does not have it`],
  [
    'an extra plan',
    [one, two, { number: 3 }],
    rows,
    `quotes it in county ${harris}, but landscape.csv has no row`,
  ],
  ['a smaller service area', [{ ...one, places: [dallas] }, two], rows, 'Planbase has no rates for it there'],
  ['a larger service area', [one, two], rows.slice(1), 'landscape.csv has no row for it there'],
  ['a cent', [one, two], changeFirst({ 'Premium Couple 21  ': '840.01' }), 'has $840.00, CMS has $840.01'],
  [
    'a missing rate',
    [one, { ...two, lacksAges: ['64 and over', '40'] }],
    rows,
    'Planbase has none, CMS has $530.00',
  ],
  ['an EHB share', [one, two], changeFirst({ [share]: '96.31%' }), 'Planbase has 100%, CMS has 96.31%'],
  [
    'a missing EHB share',
    [{ ...one, ehbShare: '' }, two],
    changeFirst({ [share]: '1' }),
    'has none, CMS has 100%',
  ],
  ['a deductible', [one, { ...two, deductible: 0 }], rows, 'Planbase has $0.00, CMS has $900.00'],
  [
    'a drug deductible',
    [one, two],
    changeFirst({ 'Drug Deductible - Individual - Standard': '$250' }),
    'Planbase has none, CMS has $250.00',
  ],
  [
    'the deductible of a variant',
    [{ ...one, variants: ['01', '05'] }, two],
    changeFirst({ 'Medical Deductible - Individual - 87 Percent': '$100' }),
    '87 Percent": Planbase has $900.00, CMS has $100.00',
  ],
  [
    'a missing variant',
    [one, two],
    changeFirst({ 'Medical Deductible - Individual - 94 Percent': '$0' }),
    'lacks the variant Silver 94',
  ],
])('the landscape check reports %s as a difference', async (_, plans, listed, text) => {
  expect(await check(plans, listed)).toEqual({
    said: expect.arrayContaining([has(text)]),
    differs: [harris],
    agrees: [dallas],
  });
});

test('separate maximums for drugs are added, as in quotes', async () => {
  const edit = (files) => ({
    ...files,
    'plans.csv': files['plans.csv']
      .split('\n')
      .map(
        (line, at) =>
          `${line},${at === 0 ? 'MEHBInnTier1IndividualMOOP,DEHBInnTier1IndividualMOOP' : '5000,1000'}`,
      )
      .join('\n'),
  });
  const withMaximum = (drugs: string) =>
    changeFirst({
      'Medical Maximum Out Of Pocket - Individual - Standard': '$5,000',
      'Drug Maximum Out Of Pocket - Individual - Standard': drugs,
    });
  expect(await check([one, two], withMaximum('$1,000'), { edit })).toEqual(agreement);
  expect(await check([one, two], withMaximum('Included in Medical'), { edit })).toMatchObject({
    differs: [harris],
  });
});

test.each(['96.31%', '96.3%', '96.31', '0.9631'])('an EHB share of 0.9631 agrees with %s', async (text) => {
  expect(await check([{ ...one, ehbShare: 0.9631 }, two], changeFirst({ [share]: text }))).toEqual({
    ...agreement,
    said: [has('15 premiums, 1 EHB share, and')],
  });
});

test('sums of unrounded rates may be rounded later than in quotes', async () => {
  const plan = { ...two, rate: 500.004 };
  expect(await check([one, plan], [rows[0], toRow(plan), rows[2]])).toEqual(agreement);
});

test('plans that the file cannot list are no difference', async () => {
  const others = [
    { number: 3, variants: ['00'] },
    { number: 4, metal: 'Low' },
    { number: 5, market: 'SHOP (Small Group)' },
  ];
  const inPart = { ...two, places: [harris, `${dallas} 75201`] };
  const elsewhere = { ...toRow({ number: 6 }), 'State Code': 'OK', 'FIPS County Code': '40001' };
  expect(await check([one, inPart, ...others], [...rows, elsewhere])).toEqual(agreement);
});

test('a child-only plan need not be listed, and is not priced for adults unless CMS offers it to them', async () => {
  const store = new MemoryStore();
  await store.import(writeMarket([one, two]));
  store.edit('22222TX0010002-01', (plan) => Object.assign(plan, { offeredTo: 'children' }));
  const checkAgainst = async (...row) => {
    await store.import({ 'landscape.csv': writeLandscape([rows[0], rows[2], ...row]) });
    return listResults(store).differs;
  };
  expect(await checkAgainst()).toBeUndefined();
  expect(await checkAgainst({ ...rows[1], 'Child Only Offering': 'Allows Child-Only' })).toBeUndefined();
  expect(await checkAgainst({ ...rows[1], 'Child Only Offering': 'Allows Adult and Child-Only' })).toEqual([
    harris,
  ]);
});

test('a stored plan that CMS does not list is a difference, unless it is an example', async () => {
  const store = new MemoryStore();
  await store.import(writeMarket([one, two]));
  const own = { ...store.plans['22222TX0010002-01'], objectId: 'a:OWN:2027', attributes: {} };
  store.write(own.objectId, own);
  expect(await check([one, two], rows, { store })).toMatchObject({ differs: [harris] });
  store.write(own.objectId, { ...own, attributes: { fictional: 'yes' } });
  expect(await check([one, two], rows, { store })).toEqual(agreement);
});

test('a county that is rated by ZIP code is priced in the rating area of its row', async () => {
  const edit = (files) => ({
    ...files,
    'zip.csv': `state,countyfip,zip3,ratingarea\nTX,${harris},770,8\nTX,${harris},773,10`,
  });
  expect(await check([one, two], rows, { edit })).toEqual(agreement);
  expect(await check([one, two], rows.slice(1), { edit })).toMatchObject({ differs: [harris] });
});

test('an extract may lack plans, but not have other values', async () => {
  expect(await check([one], rows, { scope: 'extract' })).toEqual(agreement);
  expect(await check([two], rows, { scope: 'extract' })).toEqual({ ...agreement, agrees: [harris] });
  expect(await check([{ ...two, rate: 1 }], rows, { scope: 'extract' })).toMatchObject({ differs: [harris] });
});

test('a file of small-group plans is not compared with individual ones', async () => {
  const group = { number: 3, market: 'SHOP (Small Group)' };
  expect(await check([one, two, group], [toRow(group)])).toEqual({
    said: [has('lists none of the individual medical plans of TX')],
  });
});

test('a file that names another plan year is not compared', async () => {
  const earlier = rows.map((row) => ({ ...row, 'Plan Year': '2026' }));
  expect(await check([one, two], earlier)).toEqual({ said: [has('Is it for another plan year')] });
});

test.each([
  ['Premium Child Age 0-14', 'ask'],
  ['Medical Deductible - Individual - Standard', '#N/A'],
  ['Plan ID (Standard Component)', ''],
  ['FIPS County Code', 'Harris'],
  ['Rating Area', 'South'],
  [share, 'most'],
])(
  'an unreadable %s in the landscape file is reported, and does not count as agreement',
  async (column, value) => {
    const { said, ...results } = await check([one, two], changeFirst({ [column]: value }));
    expect(said).toEqual([has(`landscape.csv row 3, ${column}`), has('None differs')]);
    expect(results).toEqual({ agrees: [dallas] });
  },
);

test('a workbook with fewer columns is checked for those', async () => {
  const titles = Object.keys(rows[0]).slice(0, 6);
  const cells = rows.map((row) => titles.map((title) => Number(row[title].replace('$', '')) || row[title]));
  const other = ['OK', 40001, '', '', '', 'ask'];
  const workbook = await writeWorkbook([
    { name: 'Medical', columns: titles.map((title) => ({ title })), rows: [other, ...cells] },
  ]);
  const edit = ({ 'landscape.csv': _, ...files }) => ({ ...files, 'landscape.xlsx': workbook });
  expect(await check([one, two], rows, { edit })).toEqual({
    ...agreement,
    said: [has('3 plan listings, 3 premiums, and 0 deductibles')],
  });
});

test('without amounts, plan lists are checked, unless only a row for each county is left', async () => {
  const cut = rows.map((row) => Object.fromEntries(Object.entries(row).slice(0, 5)));
  expect(await check([one], cut)).toMatchObject({ differs: [harris] });
  expect(await check([one, two], cut.slice(1))).toEqual({ said: [has('nothing is checked against it')] });
});

test('without premiums, no county agrees, because that would confirm any rates', async () => {
  const cut = rows.map((row) => Object.fromEntries(Object.entries(row).toSpliced(5, 5)));
  expect(await check([one, two], cut)).toEqual({ said: [has('3 plan listings, 0 premiums')] });
});

test('the landscape check shortens a long list of differences', async () => {
  const plans = Array.from({ length: 30 * 8 }, (_, at) => ({
    insurer: 30_000 + Math.floor(at / 8),
    number: at % 8,
  }));
  const { said } = await check(
    plans.map((plan) => ({ ...plan, deductible: 1 })),
    plans.map((plan) => toRow(plan)),
  );
  expect(said).toHaveLength(1 + 20 * 7 + 2);
  expect(said).toContain('3 more plans: 30000TX0010005, 30000TX0010006, 30000TX0010007.');
  expect(said.at(-2)).toStartWith('Plans of 10 more insurers differ');
});

test('checks what stays stored, not what the files say', async () => {
  const store = new MemoryStore();
  const stale = [one, { ...two, rate: 450 }];
  await check(stale, rows, { store });
  expect(await check([one, two], rows, { store, replaces: false })).toMatchObject({ differs: [harris] });
  expect(await check([one, two], rows, { store })).toEqual(agreement);
  expect(await check(stale, rows, { store, replaces: false })).toEqual(agreement);
  store.edit('22222TX0010002-01', (plan) => Object.assign(plan.planCostShares, { deductible: 5 }), {
    actor: 'ann',
  });
  expect(await check([one, two], rows, { store })).toMatchObject({ differs: [harris] });
});

test('rates for some stored plans are checked together with the others', async () => {
  const store = new MemoryStore();
  await store.import(writeMarket([{ ...one, rate: 390 }, two]));
  const edit = ({ 'plans.csv': _plans, 'benefits.csv': _benefits, ...files }) => files;
  expect(await check([one], rows, { store, edit })).toEqual(agreement);
});

test('the landscape check covers a variant that has rates of its own', async () => {
  const store = new MemoryStore();
  await store.import(writeMarket([one, { ...two, variants: ['01', '06'] }]));
  store.edit('22222TX0010002-06', (plan) => Object.assign(plan.premiums[0].prices, { 40: 1 }));
  const { said } = await store.import({ 'landscape.csv': writeLandscape(rows) });
  expect(said.at(-1)).toContain('Silver 94, "Premium Adult Individual Age 40": Planbase has $1.00');
});

test('a landscape file by itself checks the stored year that it fits best', async () => {
  const store = new MemoryStore();
  const files = { 'landscape.csv': writeLandscape(rows) };
  await expect(store.import(files)).rejects.toThrow('import it with the CMS Public Use Files');
  await store.import(writeMarket([one, two], { year: 2026 }));
  await store.import(writeMarket([one, two].map((plan) => ({ ...plan, rate: 600 }))));
  expect((await store.import(files, { replaces: false })).said).toEqual(agreement.said);
  expect([listResults(store, 'TX 2026'), listResults(store)]).toEqual([{ agrees: [dallas, harris] }, {}]);
});
