import { describe, expect, test } from 'bun:test';
import { encodeCursor } from '../../src/handlers/cursor.ts';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';
import { createPlans } from '../support/searchable.ts';
import { seed } from '../support/seed.ts';
import { list, listToEnd, toNames } from './list-pages.ts';
import { makeOrg } from './own-org.ts';
import { searchAs } from './plain-index.ts';

/** Each value in the order of a sort, with what it is as a number or as a day. */
const values = [
  { value: -3, number: -3 },
  { value: '4', number: 4 },
  { value: 4.5, number: 4.5 },
  { value: 20, number: 20 },
  { value: '004100' },
  { value: 5000, number: 5000 },
  { value: '2026-08-14', day: '2026-08-14' },
  { value: '2026-08-14T23:30:00-05:00', day: '2026-08-15' },
  { value: '2027-01-01', day: '2027-01-01' },
  { value: 'Active' },
  { value: 'a:b, c>=d' },
  { value: 'active' },
  // UTF-16 would order these the other way around.
  { value: 'ｚ'.repeat(900) },
  { value: '😀'.repeat(450) },
  { value: false },
  { value: true },
];
const random = makeRandom(seed);
const some = (counts, make) => Array.from({ length: random.pick(counts) }, make);
const pickValues = () => some([0, 1, 1, 2], () => random.pick(values));
const rows = Array.from({ length: 40 }, (_, at) => ({ id: `p${at + 10}`, a: pickValues(), b: pickValues() }));
rows.push({ id: 'p90', a: values.slice(12, 14), b: [] });
const toStored = (held) => (held.length === 1 ? held[0].value : held.map(({ value }) => value));

const [mixed, worded, long] = [await makeOrg(), await makeOrg(), await makeOrg()];
const create = (owner, plans) =>
  createPlans(
    plans.map(([id, properties]) => owner.plan(id, properties)),
    owner.headers,
  );
await Promise.all([
  create(
    mixed,
    rows.map(({ id, a, b }) => [id, { custom: { a: toStored(a), ...(b.length > 0 && { b: toStored(b) }) } }]),
  ),
  create(worded, [
    [
      'ash',
      {
        planName: 'Choice',
        custom: { carrier: 'Granite Mutual', states: ['MN'], notes: 'Telehealth at no charge, as in a PPO' },
      },
    ],
    [
      'elm',
      {
        planName: 'Value',
        planType: 'HMO',
        custom: { group: '75001', employer: 'Harris County Schools', stars: 4.5 },
      },
    ],
    ['oak', { planName: 'Granita', state: 'MN', custom: { owner: "O'Brien", code: '45' } }],
    ['yew', { planName: 'Virtual', state: 'TX' }],
  ]),
  create(
    long,
    ['x', 'y'].map((id) => [id, { custom: { a: id + 'é'.repeat(999) } }]),
  ),
]);

function makeCondition() {
  const [name, sign] = [random.pick(['a', 'b']), random.pick([':', ':', '>=', '<='])];
  const operands =
    sign === ':'
      ? values
          .slice(0, 12)
          .map(({ value }) => value)
          .concat(true, 4100)
      : [4, 20, '2026-08-14', '2026-08-15'];
  return { name, sign, operand: random.pick(operands) };
}

const holds = (row, { name, sign, operand }) =>
  row[name].some(({ value, number, day }) => {
    const compared = typeof operand === 'number' ? number : day;
    return { ':': `${value}` === `${operand}`, '>=': compared >= operand, '<=': compared <= operand }[sign];
  });

const toClause = ({ name, sign, operand }) =>
  sign === ':'
    ? { term: { [`custom.${name}`]: `${operand}` } }
    : { range: { [`custom.${name}`]: { [sign === '>=' ? 'gte' : 'lte']: operand } } };

async function expectAgreement(conditions, order, limit) {
  const groups = [...Map.groupBy(conditions, ({ name, sign }) => name + sign).values()];
  const rank = ({ a }) =>
    Math.min(values.length, ...a.map((each) => values.indexOf(each) * (order === 'asc' ? 1 : -1)));
  const expected = rows
    .filter((row) => groups.every((group) => group.some((condition) => holds(row, condition))))
    .sort((one, other) => rank(one) - rank(other))
    .map(({ id }) => id);
  const listed = await listToEnd(mixed, [
    ...conditions.map(({ name, sign, operand }) => ['custom', name + sign + operand]),
    ['customSort', order === 'asc' ? 'a' : '-a'],
    ['limit', limit],
  ]);
  const filter = groups.map((group) => ({ bool: { should: group.map(toClause) } }));
  const { hits } = await searchAs(mixed.headers)({
    query: { bool: { filter } },
    sort: { 'custom.a': order },
    size: 100,
    _source: false,
  });
  const searched = hits.hits.map(({ _id }) => _id.split(':')[1]);
  expect({ conditions, listed, searched }).toEqual({ conditions, listed: expected, searched: expected });
}

describe('a list agrees with a search and with a plain calculation', () => {
  test.each(['asc', 'desc'])('with a cursor at every plan, in the order %s', (order) =>
    expectAgreement([], order, 1),
  );

  test('with random conditions', async () => {
    for (let round = 0; round < 40; round++)
      await expectAgreement(some([1, 1, 2, 3], makeCondition), random.pick(['asc', 'desc']), 4);
  });
});

test('a cursor does not show the value at which it stands', async () => {
  const { cursor } = await list(mixed, 'customSort=a&limit=1');
  expect(JSON.parse(Buffer.from(cursor, 'base64url').subarray(6).toString())).toEqual([
    expect.any(Number),
    expect.stringMatching(/:p\d+$/),
  ]);
});

test("a cursor outlasts a change of its plan, and reads no other organization's", async () => {
  const { cursor } = await list(long, 'customSort=a&limit=1');
  const next = { customSort: 'a', cursor };
  expect((await list(mixed, next)).status).toBe(400);
  const headers = { ...long.headers, 'if-match': '*' };
  expect(
    (await call('PUT', `/v1/plans/${long.org}:x`, { headers, body: long.plan('x', { custom: { a: 'z' } }) }))
      .ok,
  ).toBe(true);
  expect(toNames(await list(long, next))[0]).toBe('y');
  expect((await list(mixed, next)).status).toBe(400);
});

test('a cursor of another order, or a forged one, gets 400', async () => {
  const { cursor } = await list(mixed, 'customSort=a&limit=1');
  for (const order of [{ customSort: 'b' }, { customSort: '-a' }, { sort: 'planName' }])
    expect((await list(mixed, { ...order, cursor })).status).toBe(400);
  for (const position of [
    '[1.5,"x"]',
    '[{},"x"]',
    '["a"]',
    '["a",1]',
    '[1,1]',
    '[1,"\\ud800"]',
    '[9007199254740991,"/ ?"]',
    '[,]',
  ]) {
    const forged = encodeCursor('plans by custom.a asc', position);
    expect((await list(mixed, { customSort: 'a', cursor: forged })).status, position).toBe(400);
  }
});

test.each([
  ['custom=a>%3Dsoon', 'needs a number'],
  ['custom=a', 'NAME:VALUE'],
  ['customSort=custom.a', 'name of a custom field'],
  ['customSort=a&sort=planName', 'either sort or customSort'],
])('a list with %s is refused with advice', async (query, advice) => {
  const answer = await list(mixed, query);
  expect(answer.status).toBe(400);
  expect(JSON.stringify(answer)).toContain(advice);
});

const understood = 'include=reading&include=meant&customWords=true';

test.each([
  ['Granite Mutual', ['ash']],
  ['choice granite mut', ['ash']],
  ['choise mutual', ['ash']],
  ['telehealth', ['ash', 'yew']],
  ['telehealth deductible under 500', ['ash', 'yew']],
  ['plans in MN', ['ash', 'oak']],
  ['75001', ['elm']],
  ['hmo 75001', ['elm']],
  ['Harris County Schools', ['elm']],
  ['4.5', ['elm']],
  ["O'Brien", ['oak']],
  ['no charge', ['ash']],
  ['no ppo', ['elm']],
  ['-ppo', ['elm']],
  ['active', []],
])('a list that searches custom fields for "%s" finds %j', async (q, names) => {
  expect(toNames(await list(worded, `q=${q}&${understood}`))).toEqual(names);
});

test('custom words are found only on request', async () => {
  for (const query of ['q=mutual', 'q=mutual&customWords=false'])
    expect(await list(worded, query)).toMatchObject({ items: [], unmatched: ['q'] });
  expect(toNames(await list(worded, 'q=mutual&customWords=true'))).toEqual(['ash']);
});

test.each(['granite', 'telehealth', '75001'])(
  'the custom word "%s" is neither unmatched nor a typo',
  async (q) => {
    const { unmatched, meant } = await list(worded, `q=${q}&custom=a:Active&customSort=a&${understood}`);
    expect({ unmatched, meant }).toEqual({ unmatched: ['custom'], meant: undefined });
  },
);

test.each([' ', '"', 'ab '.repeat(66), 'boxes '.repeat(32), 'x-ray '.repeat(16)])(
  'the largest list is answered for the text %#',
  async (q) => {
    const conditions = Array.from({ length: 20 }, (_, at) => `custom=n${at}:1.0`).join('&');
    expect(await list(worded, `q=${q}&${conditions}&${understood}`)).toMatchObject({ status: 200 });
  },
);

test('custom, customSort, and customWords need a token, even where plans are public', async () => {
  const { url } = await startApi({ PUBLIC_ORG: worded.org });
  for (const query of ['custom=a:1', 'customSort=a', 'customWords=true'])
    expect((await fetch(`${url}/v1/plans?${query}`)).status).toBe(401);
  expect(await (await fetch(`${url}/v1/plans?q=mutual&include=reading`)).json()).toMatchObject({ items: [] });
});
