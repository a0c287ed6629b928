import { expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const { object, plan, headers } = await makeOrg();
const benefit = (name: string, covered: boolean) => ({ ...object(name, 'benefit'), name, covered });
const low = { issuer: 'A', planName: 'A', planYear: 1900, birthCost: 0, validFrom: '1969-12-31' };
const high = { issuer: 'B', planName: 'B', planYear: 2999, birthCost: 9.5, validFrom: '2999-01-01' };
await createPlans(
  [
    plan('high', { ...high, benefits: [benefit('yes', true)] }),
    plan('low', { ...low, benefits: [benefit('no', false)] }),
    plan('none'),
  ],
  headers,
);

/** Returns the sort value of each hit, from pages of one. */
async function readValues(sort: object) {
  const query = { bool: { should: [{ term: { relation: 'plan' } }, { term: { relation: 'benefit' } }] } };
  const values = [];
  let cursor: string | undefined;
  do {
    const body = { query, size: 1, paged: true, sort: [sort], cursor };
    const answer = await call('POST', '/v1/search', { headers, body });
    expect(answer.status).toBe(200);
    const page = await answer.json();
    values.push(...page.hits.map((hit) => hit.sort[0]));
    cursor = page.cursor;
  } while (cursor !== undefined && values.length < 10);
  return values;
}

test.each([
  ['issuer', ['A', 'B']],
  ['planName.keyword', ['A', 'B']],
  ['planYear', [1900, 2999]],
  ['birthCost', [0, 9.5]],
  ['validFrom', [Date.parse(low.validFrom), Date.parse(high.validFrom)]],
  ['covered', [0, 1]],
])(
  'pages sorted by %s reach the end in both directions, with missing values first or last',
  async (field, values) => {
    const absent = [null, null, null];
    for (const order of ['asc', 'desc']) {
      const present = order === 'asc' ? values : values.toReversed();
      expect(await readValues({ [field]: order })).toEqual([...present, ...absent]);
      expect(await readValues({ [field]: { order, missing: '_first' } })).toEqual([...absent, ...present]);
    }
  },
);

test.each(['revision', '_score'])('pages sorted by %s, which no hit lacks, reach the end', async (field) => {
  for (const order of ['asc', 'desc'])
    expect(await readValues({ [field]: order })).toEqual(Array(5).fill(expect.any(Number)));
});

test('a list by name goes on after the longest names', async () => {
  const own = await makeOrg();
  const names = ['ß'.repeat(1000), '健'.repeat(1000), '😀'.repeat(500)];
  await createPlans(
    names.map((planName, index) => own.plan(`long-${index}`, { planName })),
    own.headers,
  );
  const found = [];
  for (let cursor = ''; cursor !== undefined;) {
    const path = `/v1/plans?sort=planName&limit=1${cursor && `&cursor=${cursor}`}`;
    const page = await (await call('GET', path, { headers: own.headers })).json();
    found.push(page.items[0].planName);
    cursor = page.cursor;
  }
  expect(found).toEqual(names);
});
