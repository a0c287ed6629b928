import { expect, test } from 'bun:test';
import { convertFiles } from './convert.fixture.ts';
import { MemoryStore } from './store.fixture.ts';

const toTable = (deductible = '0', copay = '5', coinsurance = '', delimiter = ',') =>
  `plan|planYear|planType|state|validFrom|deductible|benefit|covered|copay|coinsurance
P|2027|PPO|SD|2027-01-01|"${deductible}"|X-ray|yes|"${copay}"|"${coinsurance}"`.replaceAll('|', delimiter);

test('a short last row that also lacks its line end refuses a file of plans', async () => {
  const cut = toTable().replace(/,""$/, '');
  await expect(convertFiles({ 'a.csv': cut })).rejects.toThrow('row 2, after 9 of 10 cells');
  expect((await convertFiles({ 'a.csv': `${cut}\n` })).said).toEqual([]);
});

test.each(['$2,0000', '$2,0002500', '1,2345', '1500,000', '0,500'])(
  'the amount %s is reported for its misplaced comma',
  async (typo) => {
    for (const [column, table] of [
      ['deductible', toTable(typo)],
      ['copay', toTable('1,500', typo)],
    ]) {
      const { said } = await convertFiles({ 'a.csv': table });
      expect(said).toEqual([expect.stringContaining(`row 2, ${column}: "${typo}" has a misplaced comma`)]);
    }
  },
);

test.each([
  [['412,50'], 412.5],
  [['412,3456', '30,50'], 412.3456],
  [['412,3456', '30,1234'], 412.3456],
  [['412,5000', '5', '', ';'], 412.5],
  [['1.500', '5', '0,125'], 1500],
  [['1.500', '5', '12,5000%'], 1500],
])('a table with the cells %j is read with decimal commas', async (cells, deductible) => {
  const read = await convertFiles({ 'a.csv': toTable(...cells) });
  expect(read).toMatchObject({ said: [], plans: [{ planCostShares: { deductible } }] });
});

const withCounties = (places: string) => ({
  'plans.csv': toTable(),
  'rates.csv': `plan,planYear,ratingArea,counties,zipCodes,age 0\nP,2027,1,${places},300`,
});

test.each([
  ['46113,', { counties: ['46102'] }, 'county 46113 is now 46102'],
  ['46113 46102,', { counties: ['46102'] }, 'county 46113 is now 46102'],
  ['46103,46113: 57770', { zipCodes: { 46102: ['57770'] } }, 'county 46113 is now 46102'],
])('a rate table names the county in %s', async (places, premium, remark) => {
  expect(await convertFiles(withCounties(places))).toMatchObject({
    plans: [{ premiums: [premium] }],
    said: [expect.stringContaining(`rates.csv row 2: ${remark}`)],
  });
});

test.each(['46103 46130,', '46103,46130: 57770'])(
  'the unknown county in %s holds up its rates until it is confirmed, and then no longer',
  async (places) => {
    const store = new MemoryStore();
    await store.import(withCounties('46103,'));
    const doubts = [];
    const onDecision = ({ cells }) => doubts.push(...cells);
    expect((await store.import(withCounties(places), { onDecision })).kinds).toEqual(['kept']);
    expect((await store.import(withCounties(places), { isConfirmed: true })).kinds).toEqual(['changed']);
    expect((await store.import(withCounties(places), { onDecision })).kinds).toEqual(['unchanged']);
    expect(doubts).toMatchObject([{ row: 2, value: '46130', isImplausible: true }]);
  },
);

test('rates that are stored with a former code get the current one from the same table', async () => {
  const store = new MemoryStore();
  // Only a release that wrote no records has stored such a code.
  store.writesRecords = false;
  await store.import(withCounties('46113,'));
  store.edit('P', (plan) => Object.assign(plan.premiums[0], { counties: ['46113'] }), {
    marks: ['imported'],
  });
  expect((await store.import(withCounties('46113,'))).kinds).toEqual(['changed']);
  expect(store.plans.P.premiums).toMatchObject([{ counties: expect.arrayContaining(['46102']) }]);
});
