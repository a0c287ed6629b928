import { expect, test } from 'bun:test';
import { listPossible } from '../../src/handlers/compiler/possible-relations.ts';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { amounts, days, derive, texts, toAmerican } from './contract-searches.ts';
import { makeOrg } from './own-org.ts';
import { aggregate, findsPlans, listObjects, matches, sortObjects } from './plain-search.ts';
import { repeatIfLate } from './repeat-if-late.ts';
import { runCases } from './run-cases.ts';

const isComplete = process.env['PLANBASE_TEST_EVERYTHING'] === '1';
const searches = isComplete ? 4_000 : 250;
const random = makeRandom(isComplete ? Number(process.env['PLANBASE_TEST_SEED'] ?? 1) : 1);

const { object, plan, headers } = await makeOrg();
const some = (values, ...names) =>
  Object.fromEntries(names.filter(() => random.chance(0.8)).map((name) => [name, random.pick(values)]));
const shares = (name) => ({
  ...object(name, 'membercostshare'),
  copay: random.pick(amounts),
  deductible: random.pick(amounts),
});
const plans = days.map((day, at) =>
  plan(`p${at}`, {
    creationDate: at % 2 ? day : toAmerican(day),
    validFrom: day,
    ...some(days.slice(at), 'validTo'),
    ...some([2026, 2027], 'planYear'),
    ...some(texts, 'planName', 'planType', 'issuer', 'metalLevel'),
    ...some(amounts, 'birthCost', 'diabetesCost', 'fractureCost'),
    attributes: some([...texts, '1'], 'tier'),
    planCostShares: {
      ...shares(`p${at}:shares`),
      ...some(amounts, 'familyDeductible', 'drugDeductible', 'outOfPocketLimit'),
    },
    linkedPlanServices: Array.from({ length: at % 3 }, (_, i) => ({
      ...object(`p${at}:${i}`, 'planservice'),
      linkedService: { ...object(`p${at}:${i}:service`, 'service'), name: random.pick(texts) },
      planserviceCostShares: shares(`p${at}:${i}:shares`),
    })),
    benefits: ['gold', 'bold'].map((code, i) => ({
      ...object(`p${at}:${code}`, 'benefit'),
      code,
      name: random.pick(texts),
      ...some(texts, 'notes', 'exclusions'),
      covered: i === 0 || random.chance(0.5),
      ...(i === 0 && { coinsurance: amounts[at % 5], ...some(amounts, 'copay') }),
    })),
  }),
);
await createPlans(plans, headers);
const { items } = await (await call('GET', '/v1/plans', { headers })).json();
const objects = plans.flatMap((each, at) => listObjects(each, items[at].revision));
const ids = objects.map(({ objectId }) => objectId);

const isMisplacedClause = ({ pointer, detail }) =>
  detail.startsWith('applies only to') && pointer.startsWith('/query') && !pointer.includes('/inner_hits/');

/** Returns a copy of a request in which the clause at a pointer matches nothing. */
function withoutMatches(request, pointer) {
  const copy = structuredClone(request);
  const steps = pointer.split('/').slice(1);
  const last = steps.pop();
  steps.reduce((part, step) => part[step], copy)[last] = { ids: { values: [] } };
  return copy;
}

/** Returns the status of a search, after checking its answer. */
async function check({ query = { match_all: {} }, ...options }) {
  const request = { ...options, query };
  const response = await repeatIfLate(() => call('POST', '/v1/search', { headers, body: request }));
  const answer = await response.json();
  const shown = JSON.stringify({ query, ...options });
  expect(response.status, shown).toBeOneOf([200, 400, 422]);
  if (response.status === 400) expect(answer.detail, shown).toContain('Use fewer');
  if (response.status === 422) expect(answer.errors[0].pointer, shown).toStartWith('/');
  const candidates = findsPlans(request) ? objects.filter(({ relation }) => relation === 'plan') : objects;
  const find = (clause) => candidates.filter((each) => matches(each, clause));
  const toIds = (list) => list.map(({ objectId }) => objectId);
  // A clause is refused as misplaced only if the search finds the same without anything that the clause matches.
  for (const { pointer } of answer.errors?.filter(isMisplacedClause) ?? [])
    expect(toIds(find(withoutMatches(request, pointer).query)), shown).toEqual(toIds(find(query)));
  if (!response.ok) return response.status;

  const { from = 0, size = 10, sort = ['_score'], aggs } = options;
  const found = find(query);
  const possible = listPossible(query, 'plan');
  expect(found.filter(({ relation }) => !possible.includes(relation)).length, shown).toBe(0);
  const page = toIds(sortObjects(found, sort).slice(from, from + size));
  expect(answer.reasons, shown).toBeUndefined();
  if (answer.total?.relation === 'eq') expect(answer.total.value, shown).toBe(found.length);
  if (JSON.stringify(sort).includes('_score')) {
    expect(answer.hits, shown).toHaveLength(page.length);
    expect(toIds(found), shown).toEqual(expect.arrayContaining(toIds(answer.hits)));
  } else expect(toIds(answer.hits), shown).toEqual(page);
  expect(answer.aggregations, shown).toEqual(aggs && aggregate(found, aggs));
  return response.status;
}

test.each([
  ['SearchRequest', ({ cursor: _cursor, paged: _paged, ...request }) => request],
  ['SearchQuery', (query) => ({ query, size: 20 })],
  ['SearchAggregations', (aggs) => ({ aggs, size: 0 })],
])(
  'each %s of the contract is answered as calculated, or refused at its place',
  async (schema, toRequest) => {
    let answered = 0;
    await runCases(searches, async () => {
      if ((await check(toRequest(derive(random, schema, ids)))) === 200) answered++;
    });
    expect(answered).toBeGreaterThan(searches / 3);
  },
);

const year = { min: '2026-01-01', max: '12-31-2026' };

test.each([
  ['December', { date_histogram: { field: 'validFrom', calendar_interval: 'month', hard_bounds: year } }],
  [
    'its only year',
    { date_histogram: { field: 'creationDate', calendar_interval: 'year', hard_bounds: year } },
  ],
  ['0.3 at 0.3', { histogram: { field: 'coinsurance', interval: 0.1, hard_bounds: { min: 0, max: 1 } } }],
  [
    'the interval of its minimum',
    { histogram: { field: 'coinsurance', interval: 0.5, hard_bounds: { min: 0.1, max: 1 } } },
  ],
])('a histogram with hard_bounds has the right buckets: %s', async (_, counts) => {
  expect(await check({ aggs: { counts } })).toBe(200);
});

test('a sum that overflows is refused, with advice', async () => {
  const other = await makeOrg();
  await createPlans(
    ['a', 'b'].map((name) => other.plan(name, { birthCost: Number.MAX_VALUE })),
    other.headers,
  );
  const body = { aggs: { all: { stats: { field: 'birthCost' } } } };
  const response = await call('POST', '/v1/search', { headers: other.headers, body });
  expect([response.status, (await response.json()).detail]).toEqual([
    400,
    expect.stringContaining('range query'),
  ]);
});
