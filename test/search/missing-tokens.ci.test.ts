import { expect, test } from 'bun:test';
import { moveAlias } from '../../src/es/alias.ts';
import { openSearch } from '../../src/es/client.ts';
import { planDocuments } from '../../src/es/documents.ts';
import { ensureGeneration, ensureHidden } from '../../src/es/generation.ts';
import { IndexRead } from '../../src/handlers/read-index.ts';
import { atEnd } from '../support/at-end.ts';
import { holdSearches } from '../support/elasticsearch-proxy.ts';
import { scrape } from '../support/metrics.ts';
import { call, elasticsearch, until } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { openStack } from '../support/stack.ts';

/* The test takes the place of the consumers, so that it can write plans as 1.2.0 does. Each test continues the last. */

const stack = await openStack();
atEnd(stack.stop);
const { redis } = stack.redis.store;
const { state, plans } = stack.names;
const index = `${plans}-1`;
const client = openSearch([elasticsearch], 60_000, stack.names);
atEnd(() => client.close());
await redis.hset(state, { store: 'own', live: index, epoch: 1 });
await ensureGeneration(client, { index, store: 'own', shards: 1 });
// The request that opens a point in time has no body.
const held = /renewsOn|^$/;
const proxy = holdSearches(held, /\/_(search|pit)$/);
const { url: base } = await stack.start('api', { ELASTICSEARCH_URLS: proxy.url });

async function write(name: string, changes = {}, into = index): Promise<void> {
  const plan = planNumber(name);
  const snapshot = { plan: plan.objectId, revision: '1', body: JSON.stringify(plan), bucket: 0, checksum: 0 };
  const operations = planDocuments(snapshot).flatMap(({ id, source }) => [
    { index: { _id: id } },
    { ...source, ...changes },
  ]);
  await client.bulk({ index: into, routing: plan.objectId, operations, refresh: true });
}

async function search(options = {}) {
  const before = proxy.searches.length;
  const query = { has_child: { type: 'planCostShare', query: { range: { copay: { gte: 1 } } } } };
  const { total, cursor } = await (
    await call('POST', '/v1/search', { base, body: { query, ...options } })
  ).json();
  const isJoined = proxy.searches.slice(before).some((sent) => sent.includes('has_child'));
  return { total: total.value, isJoined, cursor };
}

const untilRewritten = () => until('the API uses tokens', 60_000, async () => !(await search()).isJoined);
const paged = { size: 1, paged: true };

const send = (body) => call('POST', '/v1/search', { base, body });
const byDeductible = { sort: ['planCostShares.deductible'] };

test("a process's first search may use newly indexed fields, also in an empty index", async () => {
  expect((await send(byDeductible)).status).toBe(200);
});

test('only searches for newly indexed fields get 503 while a plan lacks them', async () => {
  await write('a', { planCostShares_deductible: undefined });
  const refused = await send(byDeductible);
  expect(await refused.json()).toMatchObject({
    status: 503,
    detail: expect.stringContaining('lacks planCostShares.deductible'),
  });
  expect((await send({ query: { term: { 'planCostShares.deductible': 1 } } })).status).toBe(200);
  await write('a');
  expect((await send(byDeductible)).status).toBe(200);
});

test('newly indexed fields work during a rebuild, until an earlier version writes a plan without them', async () => {
  await redis.hset(state, 'rebuild', 2);
  expect((await send(byDeductible)).status).toBe(200);
  await write('a', { planCostShares_deductible: undefined });
  expect((await send(byDeductible)).status).toBe(503);
  await redis.hdel(state, 'rebuild');
});

test('the API reads hits from planHit instead of whole documents, unless a plan lacks that field', async () => {
  const ask = async () => {
    const before = proxy.searches.length;
    const { hits } = await (await send({ query: { term: { objectType: 'plan' } } })).json();
    const sent = proxy.searches.slice(before).filter((each) => each.includes('objectType'));
    return { hits, readsDocuments: sent.some((each) => each.includes('excludes')) };
  };
  await write('a');
  await until('the API reads no documents', 60_000, async () => !(await ask()).readsDocuments);
  const { hits } = await ask();
  expect(hits).toMatchObject([{ objectId: planNumber('a').objectId, source: { objectType: 'plan' } }]);
  await write('a', { planHit: undefined });
  expect(await ask()).toEqual({ hits, readsDocuments: true });
});

test('the API rewrites a join when all plans have join tokens, also in a paged search', async () => {
  await write('a');
  await untilRewritten();
  expect(await search(paged)).toEqual({ total: 1, isJoined: false });
});

test('a plan without join tokens is found as soon as a rebuild has begun', async () => {
  await redis.hset(state, 'rebuild', 2);
  await write('b', { joinTokens: undefined });
  expect(await search()).toEqual({ total: 2, isJoined: true });
});

test('a plan without join tokens is still found after the rebuild was abandoned', async () => {
  await redis.multi().hdel(state, 'rebuild').hset(state, 'epoch', 3).exec();
  proxy.searches.length = 0;
  const totals = new Set();
  await until('the API has counted the tokens, and does so again', 60_000, async () => {
    totals.add((await search()).total);
    return proxy.searches.filter((sent) => sent.includes('"joinTokens":"plan"')).length >= 2;
  });
  expect([...totals]).toEqual([2]);
});

test('a paged search keeps its join if it began while a plan lacked join tokens', async () => {
  const { cursor } = await search(paged);
  await write('b');
  await untilRewritten();
  expect(await search({ ...paged, cursor })).toEqual({ total: 2, isJoined: true });
});

test('a facet on benefits keeps its join until every plan has nested copies of its benefits', async () => {
  const isJoined = async () => {
    const before = proxy.searches.length;
    await send({ aggs: { codes: { terms: { field: 'benefits.code' } } } });
    return proxy.searches.slice(before).some((sent) => sent.includes('"children"'));
  };
  expect(await isJoined()).toBe(false);
  await write('b', { hasNestedValues: undefined });
  await redis.hset(state, 'epoch', 4);
  expect((await send(byDeductible)).status).toBe(200);
  expect(await isJoined()).toBe(true);
  expect(await search()).toMatchObject({ isJoined: false });
  const bounds = { timeoutMs: 60_000, signal: new AbortController().signal };
  const used = { fieldsSince14: new Set(['notes']), fieldsSince15: new Set(['benefits.copay']) };
  await expect(new IndexRead(client, { org: undefined, bounds }).require(used)).rejects.toThrow(
    'lacks benefits.copay for',
  );
});

test("a range reads a plan's own copy of an amount only if every plan has it indexed", async () => {
  const readsCopy = async () => {
    // This search waits until the API has counted the plans.
    await send(byDeductible);
    const before = proxy.searches.length;
    expect(await search()).toEqual({ total: 2, isJoined: false });
    return proxy.searches.slice(before).some((sent) => sent.includes('"planCostShares_copay":'));
  };
  expect(await readsCopy()).toBe(true);
  await write('b', { hasEntryForms: undefined });
  await redis.hset(state, 'epoch', 5);
  expect(await readsCopy()).toBe(false);
});

test('lists use custom fields in an index of 1.5.0 but not of 1.4.0, and neither lists the fields', async () => {
  const lists = ['custom=fee>=1', 'customSort=fee', 'q=a&customWords=true', 'q=a'].map(
    (query) => `/v1/plans?${query}`,
  );
  const ask = async () => {
    const statuses = [];
    for (const path of [...lists, '/v1/elastic/plans/_field_caps'])
      statuses.push((await call('GET', path, { base })).status);
    return statuses;
  };
  await write('b', { hasEntryForms: undefined, hasNestedValues: undefined });
  await redis.hset(state, 'epoch', 6);
  expect(await ask()).toEqual([503, 503, 503, 200, 503]);
  await write('b', { hasEntryForms: undefined });
  proxy.searches.length = 0;
  expect(await ask()).toEqual([200, 200, 200, 200, 503]);
  expect(proxy.searches.join()).toContain('"entries.keyword"');
});

const asIn15 = { hasEntryForms: undefined };
const asIn13 = { ...asIn15, hasNestedValues: undefined, planCostShares_deductible: undefined };

/** Takes fields from the index after the API has seen them, and before its search arrives. */
async function askDuringRollback(method: string, path: string, body?: object, from = {}, to = asIn15) {
  await redis.hset(state, 'rebuild', 7);
  await write('b', from);
  // After this list, the API knows of the rebuild, so that only the lost fields can change its answer.
  await call('GET', '/v1/plans', { base });
  proxy.searches.length = 0;
  const release = proxy.hold();
  const answer = call(method, path, { base, body });
  await until('the search is held', 60_000, async () => proxy.searches.some((sent) => held.test(sent)));
  await write('b', to);
  release();
  return answer.finally(() => redis.multi().hdel(state, 'rebuild').hincrby(state, 'epoch', 1).exec());
}

const byRenewal = { size: 0, query: { range: { 'custom.renewsOn': { gte: '2027-01-01' } } } };

test.each([
  ['POST', '/v1/elastic/plans/_search', byRenewal],
  ['GET', '/v1/plans?custom=renewsOn>=2027-01-01', undefined],
])(
  '%s %s is repeated with the older index fields if a rollback happens while it runs',
  async (method, path, body) => {
    expect((await askDuringRollback(method, path, body)).status).toBe(200);
    expect(proxy.searches.join()).toMatch(/"entries\.instant".*"entries\.date"/);
  },
);

test('_field_caps gets 503 if a rollback happens while it runs', async () => {
  const path = '/v1/elastic/plans/_field_caps?fields=custom.renewsOn';
  expect((await askDuringRollback('GET', path)).status).toBe(503);
});

test('a point in time that opens during a rollback is replaced by one that uses the older index fields', async () => {
  const countCursors = async () =>
    (await scrape(base)).value('planbase_limited_requests', { limit: 'cursors' });
  const before = await countCursors();
  const { id } = await (await askDuringRollback('POST', '/v1/elastic/plans/_pit?keep_alive=1m')).json();
  expect(await countCursors()).toBeLessThanOrEqual(before + 1);
  await call('POST', '/v1/elastic/_search', { base, body: { ...byRenewal, pit: { id } } });
  expect(proxy.searches.join()).toContain('"entries.date"');
});

test.each(['whole-documents', 'earlier-entry-forms', 'repeated-read'])(
  'planbase_search_fallbacks_total counts the fallback %s',
  async (fallback) => {
    expect((await scrape(base)).value('planbase_search_fallbacks_total', { fallback })).toBeGreaterThan(0);
  },
);

const heldSort = { ...byDeductible, query: { term: { planType: 'renewsOn' } } };

test.each([
  ['GET', '/v1/plans?custom=renewsOn>=2027-01-01', undefined],
  ['POST', '/v1/search', heldSort],
  ['POST', '/v1/search', { ...heldSort, ...paged }],
  ['POST', '/v1/elastic/plans/_search', heldSort],
  ['POST', '/v1/elastic/plans/_pit?keep_alive=1m', undefined],
])('%s %s with %j gets 503 if a rollback to 1.3.0 overtakes it', async (method, path, body) => {
  const { status } = await askDuringRollback(method, path, body, asIn15, asIn13);
  await write('b', asIn15);
  expect(status).toBe(503);
});

test('while the alias moves, a search uses only the fields of both generations, because it may read either', async () => {
  const next = `${plans}-8`;
  const usesNewFields = async () => {
    // The API's last look at Redis may be older than the test's last change.
    await call('GET', '/v1/plans', { base });
    proxy.searches.length = 0;
    expect((await call('POST', '/v1/elastic/plans/_search', { base, body: byRenewal })).status).toBe(200);
    return proxy.searches.join().includes('"entries.instant"');
  };
  await ensureHidden(client, { index: next, store: 'own', shards: 1 });
  await redis.hset(state, { rebuild: 8, next });

  // A rollback, as seen by a node that has not yet moved the alias.
  await write('b');
  await write('b', asIn15, next);
  expect(await usesNewFields()).toBe(true);
  await redis.hset(state, 'closed', 1);
  expect(await usesNewFields()).toBe(false);

  // An upgrade, as seen by a node that has already moved it.
  await write('b', asIn15);
  await write('b', {}, next);
  await moveAlias(client, [index], next);
  expect(await usesNewFields()).toBe(false);

  // One generation is deleted before the API learns that the rebuild has ended.
  await write('b');
  await moveAlias(client, [next], index);
  await client.indices.delete({ index: next });
  expect(await usesNewFields()).toBe(true);
  await redis.multi().hdel(state, 'rebuild', 'next', 'closed').hincrby(state, 'epoch', 1).exec();
});

test('the counts for warnings are remembered until the next write, but not while one is pending', async () => {
  const ask = async () => {
    const before = proxy.searches.length;
    const body = { size: 0, query: { exists: { field: 'custom.region' } } };
    const { headers } = await call('POST', '/v1/elastic/plans/_search', { base, body });
    expect(headers.get('warning')).toContain('none of your plans');
    return proxy.searches.slice(before).some((sent) => sent.includes('"each"')) ? 'counted' : 'remembered';
  };
  expect([await ask(), await ask()]).toEqual(['counted', 'remembered']);
  expect((await call('POST', '/v1/plans', { base, body: planNumber('c') })).status).toBe(201);
  expect([await ask(), await ask()]).toEqual(['counted', 'counted']);
});

test('a cursor gets 410 once its index has been replaced', async () => {
  const query = { match_all: {} };
  const { cursor } = await search({ ...paged, query });
  await ensureGeneration(client, { index: `${plans}-2`, store: 'own', shards: 1 });
  await client.indices.delete({ index });
  expect((await send({ ...paged, query, cursor })).status).toBe(410);
});
