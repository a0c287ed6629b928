import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const levels = ['Bronze', 'Silver', 'Gold', 'Platinum'];
const years = [2025, 2026, 2027, 2028];
const deductibles = [250, 1500, 3000, 7000];
const types = ['HMO', 'PPO', 'EPO'];
const insurers = ['Juniper', 'Marten', 'Osprey'];
const states = { Texas: 'TX', Utah: 'UT', 'New Mexico': 'NM' };

const fixed = makeRandom(1);
const rows = Array.from({ length: 36 }, () => ({
  level: fixed.pick(levels),
  year: fixed.pick(years),
  deductible: fixed.pick(deductibles),
  type: fixed.pick(types),
  insurer: fixed.pick(insurers),
  state: fixed.pick(Object.keys(states)),
}));
const { object, plan, headers } = await makeOrg();
const plans = rows.map((row, at) =>
  plan(`${at}`, {
    planName: at === 0 ? 'No Frills + Vision' : `${row.insurer} ${row.level} Saver`,
    issuer: `${row.insurer} Health`,
    metalLevel: row.level === 'Bronze' && at % 2 === 0 ? 'Expanded Bronze' : row.level,
    planType: row.type,
    planYear: row.year,
    state: states[row.state],
    planCostShares: { ...object(`${at}:shares`, 'membercostshare'), copay: 0, deductible: row.deductible },
    benefits: [
      { ...object(`${at}:benefit`, 'benefit'), name: 'Non-Preferred Brand Drugs', covered: at === 1 },
    ],
  }),
);
await createPlans(plans, headers);

async function list(q) {
  const path = `/v1/plans?include=meant&include=reading&limit=100&${new URLSearchParams({ q })}`;
  const { items, reading } = await (await call('GET', path, { headers })).json();
  const found = items.map((item) => plans.findIndex(({ objectId }) => objectId === item.objectId));
  return { found: found.sort((a, b) => a - b), reading };
}

/** Each part of a phrase is a text, and a test for the rows that it means. */
function makeNegation(random, name, values) {
  const [one, other] = random.shuffled(values);
  const [meant, ...texts] = random.pick([
    [(value) => value === one, one],
    [(value) => value !== one, `-${one}`, `!${one}`, `non-${one}`, `not ${one}`, `no ${one}`],
    [(value) => value !== one, `except ${one}`, `anything but ${one}`, `other than ${one}`, `but not ${one}`],
    [
      (value) => value !== one && value !== other,
      `-${one} -${other}`,
      `not ${one} or ${other}`,
      `neither ${one} nor ${other}`,
    ],
  ]);
  return { text: random.pick(texts), holds: (row) => meant(row[name]) };
}

function makeRange(random, name, values, write = String) {
  const from = random.integer(0, values.length - 2);
  const to = random.integer(from + 1, values.length - 1);
  const [low, high] = [write(values[from]), write(values[to])];
  const [meant, ...texts] = random.pick([
    [
      (rank) => from <= rank && rank <= to,
      `${low}-${high}`,
      `${low} – ${high}`,
      `${low}..${high}`,
      `from ${low} to ${high}`,
      `between ${low} and ${high}`,
      `${low} thru ${high}`,
    ],
    [
      (rank) => rank >= to,
      `≥ ${high}`,
      `>=${high}`,
      `${high}+`,
      `${high} and up`,
      `at least ${high}`,
      `not below ${high}`,
    ],
    [
      (rank) => rank <= from,
      `≤${low}`,
      `<= ${low}`,
      `up to ${low}`,
      `${low} or lower`,
      `no higher than ${low}`,
      `not over ${low}`,
    ],
  ]);
  return { text: random.pick(texts), holds: (row) => meant(values.indexOf(row[name])) };
}

function makePhrase(random) {
  const amount = makeRange(
    random,
    'deductible',
    deductibles,
    (dollars) => `$${dollars.toLocaleString('en-US')}`,
  );
  const parts = random
    .shuffled([
      makeNegation(random, 'type', types),
      makeNegation(random, 'insurer', insurers),
      makeNegation(random, 'state', Object.keys(states)),
      random.pick([makeNegation, makeRange])(random, 'level', levels),
      makeRange(random, 'year', years),
      { ...amount, text: random.pick([`deductible ${amount.text}`, `${amount.text} deductible`]) },
      { text: random.pick(['cheap', 'plans', 'health insurance']), holds: () => true },
    ])
    .slice(0, random.integer(1, 3));
  return {
    q: parts.map(({ text }) => text.toLowerCase()).join(random.pick([' ', ', '])),
    right: [...rows.keys()].filter((at) => parts.every(({ holds }) => holds(rows[at]))),
  };
}

test('negations, spans, and bounds list the right plans or none, and at least 90% the right ones', async () => {
  const random = makeRandom(Number(process.env['PLANBASE_TEST_SEED'] ?? 1));
  const phrases = Array.from({ length: 80 }, () => makePhrase(random)).filter(
    ({ right }) => right.length > 0,
  );
  const missed = [];
  for (const { q, right } of phrases) {
    const { found } = await list(q);
    if (found.length === 0) missed.push(q);
    else expect(found, q).toEqual(right);
  }
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(phrases.length / 10);
});

test.each(['-saver', 'no vision', 'not in houston'])(
  'the negation "%s" finds nothing, and is reported as not understood',
  async (words) => {
    expect(await list(`cheap ${words}`)).toEqual({
      found: [],
      reading: {
        conditions: { q: words },
        filters: [{ label: `Not understood: “${words}”`, without: 'cheap' }],
        ignored: ['cheap'],
      },
    });
  },
);

test.each([
  ['no frills', [0]],
  ['non-preferred brand drugs', [1]],
  ['hmo -hmo', []],
])('the phrase "%s", which looks like a negation, finds the plans %j', async (q, found) => {
  expect(await list(q)).toMatchObject({ found });
});
