import { expect, test } from 'bun:test';
import { listInner } from '../../src/es/kinds.ts';
import { searchDocuments } from '../../src/es/search-documents.ts';
import { toAggregationResults } from '../../src/handlers/compiler/aggregation-results.ts';
import { Compilation } from '../../src/handlers/compiler/compilation.ts';
import { compileSearch } from '../../src/handlers/compiler/request.ts';
import { toHit } from '../../src/handlers/compiler/results.ts';
import { checkSearchRequest } from '../../src/routes/generated/validators.js';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { openIndex, timeoutMs } from './open-index.ts';
import { makeOrg } from './own-org.ts';
import { addBoosts, score } from './plain-scores.ts';
import { aggregate, listObjects, matches, sortObjects } from './plain-search.ts';
import { orgs } from './random-joins.ts';
import { makePathSearch, makePlan } from './random-paths.ts';
import { runCases } from './run-cases.ts';

const searches = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 2_000 : 200;
const random = makeRandom(Number(process.env['PLANBASE_TEST_SEED'] ?? 1));
const plans = Array.from({ length: 90 }, (_, at) => makePlan(random, random.pick(orgs), `p${at}`));
const { joining, rewriting } = await openIndex(plans, 3);
const { signal } = new AbortController();
const toIds = (objects) => objects.map(({ objectId }) => objectId);

test("random searches by paths find what a calculation on the plans' JSON finds", async () => {
  const roots = plans.map((each) => listObjects(each, 1)[0]);
  const callers = [{ all: true }, ...orgs.map((org) => ({ org, all: false }))];
  let withHits = 0;
  await runCases(searches, async () => {
    const body = makePathSearch(random);
    const shown = JSON.stringify(body);
    const caller = random.pick(callers);
    const compilation = new Compilation(caller);
    expect(checkSearchRequest(body), shown).toEqual([]);
    const request = compileSearch(compilation, body, timeoutMs, true);
    for (const { detail } of compilation.faults) expect(detail, shown).toContain('{"nested":');
    if (compilation.faults.length > 0) return;

    const found = await searchDocuments(random.pick([joining, rewriting]), request, undefined, signal);
    const expected = roots.filter(
      (each) => (caller.all || each._org === caller.org) && matches(each, body.query),
    );
    const hits = found.hits.hits.map((hit) => toHit(hit, { sorts: 0, inner: compilation.inner }));
    expect(toIds(hits), shown).toEqual(toIds(sortObjects(expected, body.sort)));
    expect(toAggregationResults(body.aggs, found.aggregations), shown).toEqual(
      aggregate(expected, body.aggs),
    );
    for (const { detail } of compilation.advice) expect(detail, shown).toContain('a second value');
    if (hits.length > 0) withHits++;
  });
  expect(withHits).toBeGreaterThan(searches / 3);
});

const listClauses = (query) => [query, ...listInner(query).flatMap(listClauses)];
const withoutBoosts = (name, value) => (name === 'boost' ? undefined : value);

/**
 * Whether two joins that have scores may be equal. Lucene merges equal clauses into one with a boost, which
 * Elasticsearch 7.17 ignores on such a join. docs/reference/search-features.md names this limit.
 */
function mayRepeatJoin(query): boolean {
  const joins = listClauses(query)
    .filter(({ has_child }) => has_child !== undefined && has_child.score_mode !== 'none')
    .map((join) => {
      const leaves = listClauses(join).filter((clause) => listInner(clause).length === 0);
      const texts = new Set(leaves.map((leaf) => JSON.stringify(leaf, withoutBoosts)));
      return [join.has_child.type, ...[...texts].sort()].join();
    });
  return new Set(joins).size < joins.length;
}

test('random searches with boosts at every level have the scores that a calculation gives', async () => {
  const roots = plans.map((each) => listObjects(each, 1)[0]);
  const seen = new Set();
  await runCases(searches, async () => {
    const { query, size, sort } = makePathSearch(random);
    const body = { query: addBoosts(random, query), size, sort: ['_score', ...sort] };
    const compilation = new Compilation({ org: random.pick(orgs), all: random.chance(0.3) });
    const request = compileSearch(compilation, body, timeoutMs, true);
    if (compilation.faults.length > 0 || mayRepeatJoin(request.query)) return;
    const found = await searchDocuments(random.pick([joining, rewriting]), request, undefined, signal);
    for (const { _id, _score } of found.hits.hits) {
      const root = roots.find(({ objectId }) => objectId === _id);
      expect(_score, JSON.stringify(body.query)).toBe(score(root, body.query));
      seen.add(_score);
    }
  });
  expect(seen.size).toBeGreaterThan(20);
});

const { org, object, plan, headers } = await makeOrg();
const toService = (name, at) => ({
  ...object(`link${at}`, 'planservice'),
  linkedService: { ...object(`service${at}`, 'service'), name },
  planserviceCostShares: { ...object(`shares${at}`, 'membercostshare'), copay: 5, deductible: 0 },
});
const usual = { ...object('massage', 'benefit'), code: 'massage', name: 'Massage', covered: true, copay: 10 };
const added = { notes: 'Needs a referral', exclusions: 'Hot stones', per: 'visit', freeVisits: 2 };
const linkedPlanServices = ['Eye exam', 'Hearing exam', 'Crutches'].map(toService);
await createPlans(
  [plan('elm', { birthCost: 2 ** 31 - 1, linkedPlanServices, benefits: [{ ...usual, ...added }] })],
  headers,
);

const send = (body) => call('POST', '/v1/search', { headers, body });
const findFirst = async (body) => (await (await send(body)).json()).hits[0];
const exams = { path: 'linkedPlanServices.linkedService', query: { match: { name: 'hearing exam' } } };

test('the inner hits of nested are the best objects at its path, and are named by it', async () => {
  const inner_hits = { size: 1, highlight: { fields: { name: {} } } };
  const { innerHits } = await findFirst({ query: { nested: { ...exams, inner_hits } } });
  expect(innerHits[exams.path]).toMatchObject({
    total: { value: 2 },
    hits: [{ objectId: `${org}:service1`, highlight: { name: [expect.stringContaining('<em>Hearing')] } }],
  });
});

test.each([
  [{}, 2],
  [{ score_mode: 'sum' }, 3],
  [{ boost: 5 }, 10],
  [{ boost: 5, score_mode: 'none' }, 5],
])('nested with %j has the score %i', async (options, score) => {
  expect(await findFirst({ query: { nested: { ...exams, ...options } } })).toMatchObject({ score });
});

test('inner hits have scores, and ties among them are sorted by their own IDs', async () => {
  const other = await makeOrg();
  const links = ['z', 'a'].map((id, at) => ({
    ...other.object(`link${at}`, 'planservice'),
    linkedService: { ...other.object(id, 'service'), name: 'Hearing exam' },
    planserviceCostShares: { ...other.object(`shares${at}`, 'membercostshare'), copay: 5, deductible: 0 },
  }));
  await createPlans([other.plan('ash', { linkedPlanServices: links })], other.headers);
  const body = { query: { nested: { ...exams, inner_hits: {} } } };
  const { hits } = await (await call('POST', '/v1/search', { headers: other.headers, body })).json();
  expect(hits[0].innerHits[exams.path].hits).toMatchObject(
    ['a', 'z'].map((id) => ({ objectId: `${other.org}:${id}`, score: 2 })),
  );
});

test('a join that counts children has its boost', async () => {
  const has_child = { type: 'planservice', query: { match_all: {} }, min_children: 2, boost: 5 };
  expect(await findFirst({ query: { has_child } })).toMatchObject({ score: 5 });
});

test('an amount that equals the greatest integer is not taken for a missing value', async () => {
  expect(await findFirst({ sort: ['birthCost', 'planYear'] })).toMatchObject({ sort: [2 ** 31 - 1, null] });
});

test("a parent's ID decides which cost share is meant by its type", async () => {
  const query = { parent_id: { type: 'membercostshare', id: `${org}:link2` } };
  expect(await findFirst({ query })).toMatchObject({ objectId: `${org}:shares2` });
});

test('a hit has the new fields only if _source names them, and never the copied amounts', async () => {
  const query = { match: { notes: 'referral' } };
  for (const _source of [undefined, true, { excludes: ['state'] }, { includes: [], excludes: ['state'] }])
    expect((await findFirst({ query, _source })).source).toEqual(usual);
  expect((await findFirst({ query, _source: Object.keys(added) })).source).toEqual(added);
  expect((await findFirst({ query, _source: { includes: [], excludes: [] } })).source ?? {}).toEqual({});
  const sorted = await findFirst({ sort: ['planCostShares.copay'] });
  expect(sorted.source).toEqual({
    ...object('elm', 'plan'),
    planType: 'PPO',
    creationDate: '2026-01-01',
    birthCost: 2 ** 31 - 1,
  });
});

test('an exclusion is found by its path, but not by the search box', async () => {
  const query = { match: { 'benefits.exclusions': 'stones' } };
  expect(await findFirst({ query })).toMatchObject({ objectId: `${org}:elm` });
  expect(await (await call('GET', '/v1/plans?q=stones', { headers })).json()).toMatchObject({ items: [] });
});

test('a plan is searchable whatever its notes contain, and half a surrogate pair is replaced', async () => {
  const other = await makeOrg();
  const pieces = [
    ..."aesß1,.-_'’ \n\0\u0301\u200dﬁ½İ医😀",
    '\uD83D',
    '\uDE00',
    ',000',
    "'s",
    'x'.repeat(300),
  ];
  const benefits = Array.from({ length: 50 }, (_, at) => ({
    ...usual,
    ...other.object(`benefit${at}`, 'benefit'),
    code: `code-${at}`,
    notes: Array.from({ length: 400 }, () => random.pick(pieces)).join(''),
  }));
  await createPlans([other.plan('odd', { benefits })], other.headers);
  const body = { query: { term: { relation: 'benefit' } }, _source: 'notes', size: 50 };
  const { hits } = await (await call('POST', '/v1/search', { headers: other.headers, body })).json();
  expect(hits.map(({ source }) => source.notes).sort()).toEqual(
    benefits.map(({ notes }) => notes.toWellFormed()).sort(),
  );
});

test('advice comes in a header, and only if there is any', async () => {
  const query = { term: { relation: 'plan' } };
  const advised = await send({ query: { term: { state: 'Texas' } } });
  expect(advised.status).toBe(200);
  expect(advised.headers.get('search-advice')).toMatch(/^"\/query .*two capital letters"$/);
  expect((await send({ query })).headers.get('search-advice')).toBeNull();
});
