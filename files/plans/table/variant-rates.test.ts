import { expect, test } from 'bun:test';
import { describe } from '../../sheets/unreadable.ts';
import { convertFiles } from '../convert.fixture.ts';
import { openFiles } from '../layouts.ts';
import { mergeStated } from '../stated-plan.ts';

const planTable = [
  'plan,planYear,planType,validFrom,deductible,benefit,covered',
  ...['01', '04', '06'].map((variant) => `S-${variant},2026,HMO,2026-01-01,0,X-ray,yes`),
].join('\n');
const toRateTable = (rates) =>
  [
    'plan,planYear,ratingArea,counties,age 0',
    ...rates.map(([variant, rate]) => `S-${variant},2026,1,48201,${rate}`),
  ].join('\n');

const { plans: stored, said } = await convertFiles({
  'plans.csv': planTable,
  'rates.csv': toRateTable([['01', 400]]),
});

/** Returns the resulting rate of each plan, in the order of the import, and what is said about them. */
async function change(...rates) {
  const readPlan = async (objectId) => stored.find((plan) => plan.objectId === objectId);
  const preview = async (stated) => {
    const { plan, cells } = mergeStated(stated, await readPlan(stated.objectId));
    return cells.length === 0 ? plan : undefined;
  };
  const files = await openFiles([new File([toRateTable(rates)], 'rates.csv')]);
  const result = { rates: [], said: [] };
  for await (const { plan: stated } of files.read({ org: 'example.com', readPlan, preview })) {
    const { plan, cells, notes } = mergeStated(stated, await readPlan(stated.objectId));
    result.rates.push(`${stated.id} ${plan.premiums[0].prices[0]}`);
    result.said.push(...cells.map(describe), ...notes);
  }
  return result;
}

test('new variants get the rates of variant 01', () => {
  expect([stored.map(({ premiums }) => premiums[0].prices[0]), said]).toEqual([[400, 400, 400], []]);
});

test('stored variants follow variant 01, unless their rows say something new', async () => {
  const followed = {
    rates: ['S-04 420', 'S-06 420', 'S-01 420'],
    said: ['gets the rates of its variant S-01', 'gets the rates of its variant S-01'],
  };
  expect(await change(['01', 420])).toEqual(followed);
  expect(await change(['01', 420], ['04', 400])).toEqual(followed);
  expect(await change(['01', 420], ['04', 430])).toEqual({
    rates: ['S-04 400', 'S-01 400'],
    said: [
      expect.stringContaining('row 3, plan: "S-04" has different rates than S-01 in row 2'),
      expect.stringContaining('row 2, plan: "S-01" has different rates than S-04 in row 3'),
    ],
  });
});

test("no variant's rates change if the new rate is equal, implausible, or for one variant alone", async () => {
  expect(await change(['01', 400])).toEqual({ rates: ['S-01 400'], said: [] });
  expect((await change(['01', 4200])).rates).toEqual(['S-01 400']);
  expect((await change(['01', 400], ['04', 430])).rates).toEqual(['S-04 400', 'S-01 400']);
});
