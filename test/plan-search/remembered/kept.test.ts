/** Which answers are given again, and to whom. */
import { expect, test } from 'bun:test';
import { maxFailedPlans, readStamp } from '../../../src/store/indexing/stamp.ts';
import { changeAnswers, respond } from '../../support/elasticsearch-proxy.ts';
import { scrape } from '../../support/metrics.ts';
import { until } from '../../support/until.ts';
import { toUsualKey } from '../../support/usual-key.ts';
import { toLines } from '../requests.ts';
import { fresh, openStore, toSearch } from './open-store.ts';

const { engines, consumer, ours, theirs, url, ask, addKey } = await openStore();
const { store, names } = engines;

async function publish(owner, name, more = {}) {
  await engines.put(owner.plan(name, { planName: 'Cedar', effectiveFrom: '2026-01-01', ...more }));
  await consumer.index(toUsualKey(`${owner.org}:${name}`, owner.org));
}

await publish(ours, 'first', { custom: { status: 'Active', riders: [{ fee: 1, kind: 'dental' }] } });
const key = await addKey(ours, {});

/** Returns the requests that Elasticsearch gets for a question. */
async function listSearches(headers, question, disturb?) {
  const searches = [];
  const record = async (body, forward, line) => {
    if (line.endsWith('_search')) searches.push(body.toString());
    return disturb?.(body, forward, line);
  };
  const { answer } = await engines.during(record, () => ask(headers, question));
  expect(answer.status, answer.text).toBe(200);
  return searches;
}

/** The end of a minute, or a slow Redis, can cause a miss at any time. */
const untilHit = (headers, question) =>
  until('the answer needs no search', 0, async () => (await listSearches(headers, question)).length === 0);

async function expectNeverKept(headers, question, disturb?) {
  for (let count = 0; count < 3; count++)
    expect(await listSearches(headers, question, disturb)).not.toEqual([]);
}

const asLines = { ...ours.headers, 'content-type': 'application/x-ndjson' };
const createdBefore = (lte) => ({ range: { creationDate: { lte } } });
const customFields = ['/v1/elastic/plans/_field_caps?fields=custom.*', undefined];

test.each([
  toSearch({ query: createdBefore('now/d') }),
  ['/v1/elastic/plans/_search?filter_path=hits.total&pretty', undefined],
  ['/v1/elastic/plans/_count', undefined],
  customFields,
  ['/v1/elastic/plans/_field_caps', { fields: 'custom.*' }],
  ['/v1/elastic/_msearch', toLines([{}, { size: 0 }])],
  ['/v1/search', {}],
  ['/v1/plans?q=cedar', undefined],
  ['/v1/suggestions?prefix=p', undefined],
])('%s with %j is repeated without Elasticsearch, unless the client forbids that', async (path, body) => {
  const [headers, question] = [path.endsWith('_msearch') ? asLines : ours.headers, [path, body]];
  const first = await ask(headers, question);
  expect(first.cacheStatus).toBe('planbase; fwd=miss');
  await untilHit(headers, question);
  await until(
    'the header says so',
    0,
    async () => (await ask(headers, question)).cacheStatus === 'planbase; hit',
  );
  expect((await ask(headers, question)).answer).toEqual(first.answer);
  await expectNeverKept({ ...headers, ...fresh }, question);
  expect((await ask({ ...headers, ...fresh }, question)).cacheStatus).toBe('planbase; fwd=request');
  expect((await scrape(url)).value('planbase_answer_cache_bytes')).toBeGreaterThan(0);
});

test.each([
  ['the holder of a key', key.headers, toSearch({})],
  ['a visitor', {}, ['/v1/plans']],
])('%s gets hits, but no Cache-Status', async (_, headers, question) => {
  await untilHit(headers, question);
  expect((await ask(headers, question)).cacheStatus).toBeNull();
});

test('a key gets no hit once it has expired', async () => {
  const expiring = await addKey(ours, {});
  await untilHit(expiring.headers, toSearch({}));
  const place = [names.key(`documents:${ours.org}`), `search-key:${expiring.id}`];
  const stored = JSON.parse(await store.redis.hget(...place));
  await store.redis.hset(...place, JSON.stringify({ ...stored, expiresAt: '2020-01-01T00:00:00Z' }));
  expect((await ask(expiring.headers, toSearch({}))).answer.status).toBe(401);
});

test.each([
  ['an exact now', toSearch({ query: createdBefore('now-1h') })],
  ['an exact now in an aggregation', toSearch({ aggs: { old: { filter: createdBefore('now') } } })],
  ['an exact now in _updated', toSearch({ query: { range: { _updated: { gte: 'now-1d' } } } })],
  ['an exact now in a query string', ['/v1/elastic/plans/_search?q=_updated:[now-1d TO *]', undefined]],
  ['a scroll', ['/v1/elastic/plans/_search?scroll=1ms', {}]],
  ['a paged search', ['/v1/search', { paged: true }]],
  ['a long body', toSearch('{}'.padEnd(65_537))],
])('the answer to %s is never kept', (_, question) => expectNeverKept(ours.headers, question));

test('an _msearch is not kept if one of its searches is not', () =>
  expectNeverKept(asLines, ['/v1/elastic/_msearch', toLines([{}, { query: createdBefore('now') }, {}])]));

const byStatus = toSearch({ query: { term: { 'custom.status': 'Active' } } });
const isCount = (sent) => sent.includes('"each"');

test("neither answers nor counts are kept if a key's filter has an exact now", async () => {
  const exact = await addKey(ours, { plans: createdBefore('now'), fields: ['custom'] });
  for (let count = 0; count < 3; count++)
    expect((await listSearches(exact.headers, byStatus)).map(isCount).sort()).toEqual([false, true]);
  await expectNeverKept(exact.headers, customFields);
  await untilHit((await addKey(ours, { plans: createdBefore('now/d') })).headers, toSearch({}));
});

test.each([toSearch({ size: 3 }), ['/v1/search', { size: 3 }], ['/v1/suggestions?prefix=late', undefined]])(
  'an answer of %s that timed out is not kept',
  (...question) =>
    expectNeverKept(
      ours.headers,
      question,
      changeAnswers(/_search$/, (answer) => Object.assign(answer, { timed_out: true })),
    ),
);

test('an answer whose advice could not be checked is not kept', async () => {
  const failCounts = async (body) =>
    isCount(body.toString()) ? respond(503, { error: 'busy' }, true) : undefined;
  await expectNeverKept(ours.headers, toSearch({ query: { exists: { field: 'custom.lost' } } }), failCounts);
});

test('bodies that differ only before they are parsed do not share an answer', async () => {
  const toBody = (bound) => toSearch(`{"query":{"range":{"planYear":{"gte":1,"lte":${bound}}}}}`);
  await untilHit(ours.headers, toBody('null'));
  expect((await ask(ours.headers, toBody('1e999'))).answer.status).toBe(400);
});

test('different searches share their counts, but different keys do not', async () => {
  const [shown, hidden] = [await addKey(ours, { fields: ['custom'] }), await addKey(ours, {})];
  let size = 0;
  await until('a new search needs no count', 0, async () => {
    const searches = await listSearches(shown.headers, toSearch({ ...byStatus[1], size: ++size }));
    return !searches.some(isCount);
  });
  expect((await listSearches({ ...shown.headers, ...fresh }, byStatus)).some(isCount)).toBe(true);
  expect((await ask(shown.headers, byStatus)).answer.warning).toBeNull();
  expect((await ask(hidden.headers, byStatus)).answer.warning).toContain('none of your plans');
});

const stampOf = (org) => readStamp(store, { org, all: false });

async function untilStamp(org) {
  let stamp: string | undefined;
  await until('there is a stamp', 0, async () => {
    stamp = await stampOf(org);
    return stamp !== undefined;
  });
  return stamp;
}

test("another organization's writes and failed plans leave a stamp alone, even after the stream was trimmed", async () => {
  await engines.trimStream();
  const before = await untilStamp(ours.org);
  await publish(theirs, 'first');
  await engines.put(theirs.plan('pending'));
  await store.redis.hset(names.key('failed'), toUsualKey(`${theirs.org}:first`, theirs.org), '{}');
  expect(await untilStamp(ours.org)).toBe(before);
  await store.redis.del(names.key('failed'));
});

test('there is no stamp during a refill, or if too many plans have failed to tell whose they are', async () => {
  await store.redis.hset(names.state, 'refilling', 1);
  expect(await stampOf(ours.org)).toBeUndefined();
  await store.redis.hdel(names.state, 'refilling');
  for (let at = 0; at <= maxFailedPlans; at++) {
    await store.redis.hset(names.key(`plan:failed-${at}`), 'org', theirs.org);
    await store.redis.hset(names.key('failed'), `failed-${at}`, '{}');
  }
  expect(await stampOf(ours.org)).toBeUndefined();
  await store.redis.del(names.key('failed'));
});

test('a search does not wait for the stamp of a Redis that never answers', async () => {
  const frozen = { names, redis: { status: 'ready', options: {}, fcall: () => new Promise(() => {}) } };
  expect(await readStamp(frozen, { org: ours.org, all: false })).toBeUndefined();
});
