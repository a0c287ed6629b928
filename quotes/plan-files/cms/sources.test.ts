import { expect, test } from 'bun:test';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { toRow, writeLandscape } from '../landscape/landscape.fixture.ts';
import { writeMarket } from './market.fixture.ts';

const plans = [{ number: 1 }, { number: 2 }];
const raised = plans.map((plan) => ({ ...plan, rate: 420 }));
const landscape = { 'landscape.csv': writeLandscape(plans.map((plan) => toRow(plan))) };
const findSource = (store) => store.markets['TX 2027'].sources[0]?.source;

/** Adds a column with these dates to the rows of each file. Any further rows get the last date. */
function withDates(files, dates) {
  const dated = Object.entries(dates).map(([name, days]) => {
    const lines = files[name].split('\n');
    return [
      name,
      lines.map((line, at) => `${line},${['ImportDate', ...days][at] ?? days.at(-1)}`).join('\n'),
    ];
  });
  return { ...files, ...Object.fromEntries(dated) };
}

async function open() {
  const store = new MemoryStore();
  await store.import({ ...withDates(writeMarket(plans), { 'rates.csv': ['2026-10-15'] }), ...landscape });
  return store;
}

const checked = { publisher: 'CMS', date: '2026-10-15', landscape: 'agrees' };

test.each([
  [{}, undefined],
  [{ 'plans.csv': ['11/2/2026 1:01', '9/30/2026 1:00'], 'rates.csv': ['2026-10-15 20:01:38'] }, '2026-11-02'],
  [{ 'plans.csv': ['2026-10-15'], 'service-areas.csv': ['01-13-2027'] }, '2027-01-13'],
  [{ 'service-areas.csv': ['02/11/2026', '30/09/2026'] }, '2026-11-02'],
  [{ 'plans.csv': ['30/09/2026'], 'rates.csv': ['9/30/2026', '11/2/2026'] }, '2026-11-02'],
])('files with the dates %j give their market the source date %s', async (dates, date) => {
  const store = new MemoryStore();
  await store.import(withDates(writeMarket(plans), dates));
  expect(store.markets['TX 2027'].sources).toEqual([
    { source: { publisher: 'CMS', date, landscape: 'unchecked' } },
  ]);
});

test('the dates of other states and years do not count, and an unreadable one is reported', async () => {
  const store = new MemoryStore();
  const files = withDates(writeMarket(plans), { 'plans.csv': ['soon'], 'service-areas.csv': ['2026-10-15'] });
  files['service-areas.csv'] += '\n2028,TX,11111,S1,Yes,,,,2027-10-15\n2027,OK,11111,S1,Yes,,,,2026-12-01';
  expect((await store.import(files)).said).toEqual([
    expect.stringContaining('plans.csv row 2, ImportDate: "soon"'),
  ]);
  expect(findSource(store).date).toBe('2026-10-15');
});

test('next to a file with the day first, a date that can be read both ways is reported', async () => {
  const store = new MemoryStore();
  const dates = { 'plans.csv': ['30/09/2026'], 'service-areas.csv': ['12/09/2026 01:01'] };
  expect((await store.import(withDates(writeMarket(plans), dates))).said).toEqual([
    expect.stringContaining('row 2, ImportDate: "12/09/2026" could be month/day or day/month'),
  ]);
  expect(findSource(store).date).toBe('2026-09-30');
});

test('a market keeps the result of its landscape check until a plan changes', async () => {
  const store = await open();
  await store.import(writeMarket(plans));
  expect(findSource(store)).toEqual(checked);
  await store.import(writeMarket(raised));
  expect(findSource(store)).toEqual({ publisher: 'CMS', landscape: 'unchecked' });
});

test("files whose plans are not stored do not change the market's source date", async () => {
  const store = await open();
  await store.import(withDates(writeMarket(raised), { 'rates.csv': ['2026-12-01'] }), { replaces: false });
  expect(findSource(store)).toEqual(checked);
});

test('an interrupted import leaves no source', async () => {
  const store = await open();
  await store.import({ ...writeMarket(raised), ...landscape }, { maxWrites: 1 });
  expect(findSource(store)).toBeUndefined();
});

test('a table withdraws the source of a market only if it changes a plan, and there was no check', async () => {
  const store = new MemoryStore();
  await store.import(writeMarket(plans));
  const toTable = (year: number) => ({
    'own.csv': `plan,planYear,planType,state,validFrom,deductible,benefit,covered\nP,${year},PPO,TX,${year}-01-01,0,X-ray,yes`,
  });
  await store.import(toTable(2028), { replaces: false });
  expect(findSource(store)).toHaveProperty('publisher');
  await store.import(toTable(2027), { replaces: false });
  expect(findSource(store)).toBeUndefined();
  await store.import(landscape);
  const edited = { 'own.csv': toTable(2027)['own.csv'].replace('PPO', 'HMO') };
  expect((await store.import(edited)).kinds).toEqual(['changed']);
  expect(findSource(store)).toEqual({ landscape: 'agrees' });
});
