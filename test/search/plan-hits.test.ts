import { expect, test } from 'bun:test';
import { findPlans } from '../../src/es/lists/plans.ts';
import { searchDocuments } from '../../src/es/search-documents.ts';
import { Compilation } from '../../src/handlers/compiler/compilation.ts';
import { compileSearch } from '../../src/handlers/compiler/request.ts';
import { toHit } from '../../src/handlers/compiler/results.ts';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { seed } from '../support/seed.ts';
import { openIndex, timeoutMs } from './open-index.ts';
import { makeObject, makeSearch, orgs } from './random-joins.ts';

const { signal } = new AbortController();
const random = makeRandom(seed);
const plans = Array.from({ length: 60 }, (_, at) => ({
  ...makeObject(random, random.pick(orgs), `x:${at}:2026`),
  planName: `Niño "Gold" \\ 🌳 ${at % 7}`,
}));
const { joining: search } = await openIndex(plans, 2);
const [withDocuments, withPlanHits] = [{ needsOnlyPlanHits: false }, {}];

async function find(reading, body) {
  const compilation = new Compilation({ all: true });
  const request = compileSearch(compilation, body, timeoutMs, true);
  const { hits } = await searchDocuments(search, { ...request, ...reading }, undefined, signal);
  const { sort = [], _source: source } = body;
  const options = { sorts: sort.length, source, inner: compilation.inner, hasOrgs: true };
  return {
    hits: hits.hits.map((hit) => toHit(hit, options)),
    // The routing is one of the stored fields, as the source is.
    readsDocuments: hits.hits.some((hit) => hit._routing !== undefined),
  };
}

const isPlan = { term: { relation: 'plan' } };
const hasCostShare = { has_child: { type: 'planCostShare', query: { match_all: {} } } };
const isThird = { match: { planName: '3' } };

test.each([
  ['a relation', { query: isPlan, size: 60 }],
  ['a join', { query: hasCostShare }],
  ['a path', { query: { exists: { field: 'planCostShares.objectId' } } }],
  ['a field of plans', { query: { match: { planName: 'gold 3' } }, from: 5 }],
  ['a sort', { query: isPlan, sort: [{ 'planName.keyword': 'desc' }] }],
  ['a sort by ID', { query: isPlan, sort: [{ objectId: 'desc' }] }],
  ['a sort by score', { query: hasCostShare, sort: ['_score'] }],
  ['a filter', { query: { bool: { filter: [hasCostShare] } } }],
  ['two joins', { query: { bool: { must: [hasCostShare, hasCostShare], must_not: [isThird] } } }],
  ['a boost', { query: { has_child: { ...hasCostShare.has_child, boost: 0.3 } } }],
  ['a boosted bool', { query: { bool: { must: [hasCostShare], boost: 3 } } }],
  [
    'a scored join',
    { query: { has_child: { type: 'benefit', query: { match_all: {} }, score_mode: 'sum' } } },
  ],
  ['an optional clause', { query: { bool: { must: [hasCostShare], should: [isThird] } } }],
  ['an empty bool', { query: { bool: { must: [hasCostShare, { bool: {} }] } } }],
  ['some fields', { query: isPlan, _source: ['planName', 'creationDate'] }],
  ['no fields', { query: isPlan, _source: false }],
])('a search for plans with %s has the same hits without reading documents', async (_, body) => {
  const { hits, readsDocuments } = await find(withDocuments, body);
  expect({ hasHits: hits.length > 0, readsDocuments }).toEqual({ hasHits: true, readsDocuments: true });
  expect(await find(withPlanHits, body)).toEqual({ hits, readsDocuments: false });
});

test('random searches have the same hits with and without documents', async () => {
  const planIds = plans.map(({ objectId }) => objectId);
  for (let count = 0; count < 100; count++) {
    const body = makeSearch(random, planIds);
    const [found, expected] = await Promise.all([find(withPlanHits, body), find(withDocuments, body)]);
    expect(found.hits, JSON.stringify(body)).toEqual(expected.hits);
  }
});

test.each([
  ['with highlights', { query: { match: { planName: 'gold' } }, highlight: { fields: { planName: {} } } }],
  ['with inner hits', { query: { has_child: { ...hasCostShare.has_child, inner_hits: {} } } }],
])('a search %s has the same hits from planHit as from whole documents', async (_, body) => {
  expect(compileSearch(new Compilation({ all: true }), body, timeoutMs, true).needsOnlyPlanHits).toBe(true);
  expect(await find(withPlanHits, body)).toEqual(await find(withDocuments, body));
});

test.each(['objectId', '-planName', 'relevance'])(
  'a list sorted by %s has the stored values',
  async (order) => {
    const bounds = { limit: 5, timeoutMs, signal };
    const { items } = await findPlans(search, { q: 'visit' }, order, bounds, { total: true, facets: [] });
    expect(items).toHaveLength(5);
    for (const item of items) {
      const { planName, planType, _org } = plans.find(({ objectId }) => objectId === item.objectId);
      expect(item).toMatchObject({ planName, planType, _org });
    }
  },
);

test.each([
  ['that can find children', { query: { match_all: {} } }],
  ['with an empty bool, which matches everything', { query: { bool: { minimum_should_match: 1 } } }],
  ['for a long text', { query: isPlan, _source: ['notes'] }],
])('a search %s reads whole documents without trying planHit', async (_, body) => {
  const request = compileSearch(new Compilation({ all: true }), body, timeoutMs, true);
  expect(request.needsOnlyPlanHits).toBe(false);
  expect(await find(withPlanHits, body)).toEqual(await find(withDocuments, body));
});

test("a plan's hit has its cost shares as they are stored", async () => {
  const request = compileSearch(new Compilation({ all: true }), { query: isPlan, size: 1 }, timeoutMs, true);
  const [hit] = (await searchDocuments(search, request, undefined, signal)).hits.hits;
  expect(hit._source.planCostShares).toEqual(
    plans.find(({ objectId }) => objectId === hit._id).planCostShares,
  );
});
