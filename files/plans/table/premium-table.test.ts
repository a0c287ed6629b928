import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { familyTiers } from '../../../src/plan/rating/household.ts';
import { ageBands } from '../../../src/plan/rating/premium.ts';
import { checkPlan } from '../../../src/routes/generated/validators.js';
import { describe } from '../../sheets/unreadable.ts';
import { convertFiles, readStated } from '../convert.fixture.ts';
import { mergeStated } from '../stated-plan.ts';
import { PlanTable } from './plan-table.ts';

const planTable =
  'plan,planYear,planName,planType,state,validFrom,deductible,benefit,covered\nP,2026,Oak,PPO,AL,2026-01-01,0,X-ray,yes';
const [plan] = (await convertFiles({ 'plans.csv': planTable })).plans;

async function read(rates) {
  const { plans, said } = await convertFiles({ 'plans.csv': planTable, 'rates.csv': rates });
  return { premiums: plans[0].premiums, said };
}

async function exportRates(stored) {
  const table = new PlanTable();
  expect(table.add({ plan: stored })).toBeUndefined();
  const text = (await Array.fromAsync(table.toCsv('premiums', () => [{ plan: stored }]))).join('');
  return text
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
}

async function importRates(rows, stored) {
  const [stated] = await readStated([new File([rows.map((row) => row.join(',')).join('\n')], 'rates.csv')]);
  return mergeStated(stated, stored);
}

const header = 'plan,planYear,ratingArea,counties,age 0,age 62,age 64';
const area = { ratingArea: 1, counties: ['01001'] };

test.each([
  'Rates 2026\n\nPlan,Plan Year,Rating Area,County,Valid From,Valid To,Age 0-14,Age 64+\nP,2026,Rating Area 1,01001,4/1/2026,6/30/2026,300.50,"$1,200"',
  'plan;planYear;ratingArea;counties;validFrom;validTo;age 0;age 64\nP;2.026;1;1001;1/4/2026;30/6/2026;300,50;1.200',
  'plan,planYear,ratingArea,counties,validFrom,validTo,age 0,age 64\nP,2026.0,1.0,1001.0,2026-04-01,2026-06-30,300.5,1200.0',
])('reads rates however they are saved: %#', async (rates) => {
  expect(await read(rates)).toEqual({
    premiums: [{ ...area, validFrom: '2026-04-01', validTo: '2026-06-30', prices: { 0: 300.5, 64: 1200 } }],
    said: [],
  });
});

test.each(['N/A', '-', 'None', '#N/A', '1100*', '0', '9999'])(
  'reports a rate of %p, and does not quote its ages',
  async (cell) => {
    expect(await read(`${header}\nP,2026,1,01001,300,${cell},1200`)).toEqual({
      premiums: [{ ...area, prices: { 0: 300, 64: 1200 }, unknownAges: [62, 63] }],
      said: [expect.stringContaining(`rates.csv row 2, age 62: "${cell}"`)],
    });
  },
);

test('the counties of a rating area may have rows and rates of their own', async () => {
  const rows = [header, 'P,2026,1,01001,300,,', 'P,2026,1,01003,350,,'];
  const premiums = [
    { ...area, prices: { 0: 300 } },
    { ...area, counties: ['01003'], prices: { 0: 350 } },
  ];
  expect(await read(rows.join('\n'))).toEqual({ premiums, said: [] });
  const change = (lines, stored) =>
    importRates(
      lines.map((line) => [line]),
      { ...plan, premiums: stored },
    );
  const changed = await change([header, 'P,2026,1,01001,310,,'], premiums);
  expect(changed.plan.premiums).toEqual([{ ...area, prices: { 0: 310 } }, premiums[1]]);
  const joined = [{ ...premiums[0], counties: ['01001', '01003'] }];
  expect(await change(rows, joined)).toMatchObject({
    plan: { premiums: joined },
    cells: [{ row: 3, problem: expect.stringContaining('another part of rating area 1 in 01001, 01003') }],
  });
});

test('two rates for one age are a contradiction', async () => {
  const { premiums, said } = await read(
    `${header}\nP,2026,1,01001,300,900,1200\nP,2026,1,01001,300,950,1200`,
  );
  expect([premiums[0].unknownAges, said]).toEqual([
    [62, 63],
    [expect.stringContaining('"900" contradicts "950" in row 3'), expect.stringContaining('row 3, age 62')],
  ]);
});

test.each([
  ['P,2026,1,01001,300,900,1,200', 'Put numbers such as "1,500" in quotes'],
  ['P,2026,1,48201,300,900,1200', 'counties: "48201" is not in AL'],
  ['P,2026,1,Autauga,300,900,1200', 'counties: "Autauga" is not in a recognized format'],
  [',2026,1,01001,300,900,1200', 'row 2, plan: is empty'],
  ['Q,2026,1,01001,300,900,1200', 'Plan P has no rates'],
  ['', 'rates.csv has a header, but no rates'],
])('stores no rates of %p, and says why', async (row, problem) => {
  const { premiums, said } = await read(`${header}\n${row}`);
  expect([premiums, said.join('\n')]).toEqual([undefined, expect.stringContaining(problem)]);
});

test('reports rates that have no counties', async () => {
  expect((await read(`${header}\nP,2026,1,,300,900,1200`)).said).toEqual([
    'rates.csv row 2, counties: is missing, so these rates apply nowhere (plan P).',
  ]);
});

test('exported rates can be multiplied by a factor and imported, even where a plan has no rates', async () => {
  const stored = {
    ...plan,
    premiums: [
      { ...area, prices: { 0: 600 } },
      { ...area, ratingArea: 2, prices: { 21: 400 }, tobaccoPrices: { 21: 480 }, unknownAges: [40] },
      { ...area, ratingArea: 3, familyPrices: { adult: 800 } },
    ],
  };
  const [names, ...rows] = await exportRates(stored);
  expect(rows.map((row) => row[names.indexOf('planName')])).toEqual(['Oak', 'Oak', 'Oak']);
  // As in a spreadsheet, a blank cell counts as 0 and text stays as it is.
  const isAmount = (cell, at) => at >= names.indexOf('age 0') && !Number.isNaN(Number(cell));
  const raised = rows.map((row) => row.map((cell, at) => (isAmount(cell, at) ? cell * 1.25 : cell)));
  const { plan: changed, cells, missing } = await importRates([names, ...raised], stored);
  expect([changed.premiums, cells.map(describe), missing]).toEqual([
    [
      { ...area, prices: { 0: 750 } },
      { ...area, ratingArea: 2, prices: { 21: 500 }, tobaccoPrices: { 21: 600 }, unknownAges: [40] },
      { ...area, ratingArea: 3, familyPrices: { adult: 1000 } },
    ],
    [],
    [],
  ]);
});

const rate = fc.constantFrom(0, 9.125, 300, 300, 412.37, 1250, 9999);
const prices = fc.dictionary(fc.constantFrom(...ageBands.map(String)), rate, { noNullPrototype: true });
const ages = fc.uniqueArray(fc.constantFrom(0, 7, 15, 21, 40, 41, 64));
const premium = fc.record(
  {
    ratingArea: fc.constantFrom(0, 1),
    counties: fc.shuffledSubarray(['01001', '01003', '48201']),
    zipCodes: fc.constantFrom({ '01003': ['365'] }, { '01005': ['36016', '360'], '01007': ['35'] }),
    validFrom: fc.constantFrom('2026-01-01', '2026-04-01'),
    validTo: fc.constantFrom('2026-06-30', '2026-12-31'),
    prices,
    tobaccoPrices: prices,
    unknownAges: ages,
    unknownTobaccoAges: ages,
    lastAge: fc.constantFrom(0, 20, 64),
    familyPrices: fc.dictionary(fc.constantFrom(...familyTiers), rate, { noNullPrototype: true }),
  },
  { requiredKeys: ['ratingArea'], noNullPrototype: true },
);
const premiums = fc.uniqueArray(premium, {
  minLength: 1,
  maxLength: 4,
  selector: ({ ratingArea, validFrom, validTo }) => [ratingArea, validFrom, validTo].join(),
});

test('any rows and columns of an export change nothing', async () => {
  const required = ['plan', 'planYear', 'ratingArea'];
  await fc.assert(
    fc.asyncProperty(premiums, fc.infiniteStream(fc.boolean()), async (some, choices) => {
      const stored = { ...plan, premiums: some };
      expect(checkPlan(stored)).toEqual([]);
      const [names, ...rows] = await exportRates(stored);
      expect(await importRates([names, ...rows], stored)).toMatchObject({ cells: [], missing: [] });
      const isChosen = names.map((name) => required.includes(name) || choices.next().value);
      const chosen = rows.filter(() => choices.next().value);
      for (const table of [
        [names, ...rows],
        [names, ...(chosen.length > 0 ? chosen : rows)].map((row) => row.filter((_, at) => isChosen[at])),
      ])
        expect((await importRates(table, stored)).plan).toEqual(stored);
    }),
    { seed: 56, numRuns: 200 },
  );
});
