import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makePhrase } from './everyday-phrases.ts';
import { makeOrg } from './own-org.ts';

const { object, plan, headers } = await makeOrg();
const rows = [
  ['Red Mesa Mutual', 'Basic', 'HMO', 'Silver', 'TX', '48201', 2026, 4000],
  ['Red Mesa Mutual', 'Heronsgate Gold Plan', 'PPO', 'Gold', 'TX', '48113', 2027, 1500],
  ['Green Heron Health, Inc.', 'Saver 7000', 'EPO', 'Expanded Bronze', 'TX', '48201', 2027, 7000],
  ['University of Utah Plans', 'Heron Gold 2026 + Vision', 'EPO', 'Gold', 'UT', '49049', 2027, 0],
  ['University of Utah Plans', 'Heron Gold 2026', 'HMO', 'Gold', 'UT', '49053', 2027, 1500],
  ['BlueCross of New Hampshire', 'Heron', 'HMO', 'Bronze', 'NH', '33011', 2026, 7000],
  ['BlueCross of New Hampshire', 'The Plan', 'PPO', 'Silver', 'NH', '33013', 2027, 4000],
] as const;
const plans = rows.map(([issuer, planName, planType, metalLevel, state, county, planYear, deductible], row) =>
  plan(row === 6 ? 'heron' : `a-${row}`, {
    ...{ issuer, planName, planType, metalLevel, state, planYear },
    attributes: { hsaEligible: deductible === 7000 ? 'Yes' : 'No' },
    planCostShares: { ...object(`${row}:shares`, 'membercostshare'), copay: 0, deductible },
    premiums: [{ ratingArea: 1, counties: [county], prices: { 0: 400 - row } }],
    benefits: [{ ...object(`${row}:benefit`, 'benefit'), name: 'Heron therapy', covered: row === 0 }],
  }),
);
await createPlans(plans, headers);

async function list(query: Record<string, string>) {
  const path = `/v1/plans?include=meant&include=reading&${new URLSearchParams(query)}`;
  const page = await (await call('GET', path, { headers })).json();
  const found = page.items?.map((item) => plans.findIndex(({ objectId }) => objectId === item.objectId));
  return { ...page, rows: found };
}

test('at least 95 percent of phrases list exactly the plans of the same filters', async () => {
  const random = makeRandom(1);
  const wrong = [];
  for (let count = 0; count < 40; count += 1) {
    const { q, filters } = makePhrase(random.pick(plans), random);
    const [found, expected] = await Promise.all([list({ q }), list(filters)]);
    expect(expected.rows).not.toBeEmpty();
    if (`${found.rows}` !== `${expected.rows}`) wrong.push(q);
  }
  expect(wrong.length, wrong.join('\n')).toBeLessThanOrEqual(2);
});

test('an insurer that is not there finds nothing, whatever surrounds it', async () => {
  const random = makeRandom(2);
  for (const issuer of ['Zephyr Insurance', 'Humana', 'Providence Health Plan', 'Blue Cross of Idaho']) {
    const { q } = makePhrase({ ...random.pick(plans), issuer }, random);
    for (const text of [`${issuer} plans`, `${issuer} ${q}`])
      expect((await list({ q: text })).rows, text).toEqual([]);
  }
});

test.each([
  [{ q: 'rmm plans that cover therapy' }, { rows: [0] }],
  [{ q: 'bcbs hsa' }, { rows: [5] }],
  [{ q: 'plans in St. George' }, { rows: [4] }],
  [{ q: 'in anchorage' }, { reading: { conditions: { county: '02020', zipCode: '99501' } } }],
  [{ q: 'in anchorage 99508' }, { reading: { conditions: { county: '02020', zipCode: '99508' } } }],
  [
    { q: 'in anchorage', county: '02020', zipCode: '99508' },
    { reading: { conditions: { county: '02020' } } },
  ],
  [{ q: 'bcbs hsa or non-hsa' }, { rows: expect.arrayContaining([5]) }],
  [{ q: 'hsa 77004' }, { rows: [2] }],
  [{ q: 'savr plans for 2027' }, { rows: [2], meant: 'saver' }],
  [{ q: 'gold or silver', metalLevel: 'Silver,Bronze' }, { rows: [0, 6] }],
  [{ q: 'houston plans', county: '48201', age: '40', sort: 'premium' }, { rows: [2, 0] }],
  [{ q: 'hmo plans', county: '48201', age: '40', sort: 'premium' }, { rows: [0] }],
  [{ q: 'dallas county', county: '48201' }, { rows: [] }],
  [{ q: 'platinum in cook county' }, { rows: [], unmatched: ['q'] }],
  [{ q: 'a1 '.repeat(85), sort: 'relevance' }, { rows: [] }],
  [{ sort: 'relevance' }, { status: 400 }],
])('a list with the parameters %j gives %j', async (query, expected) => {
  expect(await list(query)).toMatchObject(expected);
});

test('a whole name or ID puts its plan first', async () => {
  for (const [row, { objectId, planName }] of plans.entries()) {
    // "Heron" is also the ID of another plan, so that name is not searched.
    for (const q of planName === 'Heron' ? [objectId] : [objectId, planName.toUpperCase()])
      expect((await list({ q, sort: 'relevance' })).rows[0], q).toBe(row);
  }
});

test('relevance ranks by ID, name, words of the name, other words, beginnings, and services, on all pages', async () => {
  const query = { q: 'heron', sort: 'relevance', limit: '3' };
  const first = await list(query);
  const rest = await list({ ...query, limit: '9', cursor: first.cursor });
  expect([...first.rows, ...rest.rows]).toEqual([6, 5, 3, 4, 2, 1, 0]);
});

test('plans of another organization change neither a reading nor an order', async () => {
  const texts = ['heron', 'gold plans in texas', 'rmm', 'dallas', 'washington county', 'zephyr'];
  const ask = () => Promise.all(texts.map((q) => list({ q, sort: 'relevance', limit: '4' })));
  const before = await ask();
  const theirs = await makeOrg();
  await createPlans(
    texts.map((text, at) => theirs.plan(`${at}`, { planName: text, issuer: `${text} Mutual`, state: 'PA' })),
    theirs.headers,
  );
  expect(await ask()).toEqual(before);
});
