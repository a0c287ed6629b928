import { afterAll, expect, test } from 'bun:test';
import { openBlocking } from '../../src/store/connection.ts';
import { acknowledge, ensureGroup, group, readNew, trim } from '../../src/store/indexing/changes.ts';
import {
  claimRevisions,
  markHistory,
  mayHaveRejected,
  readRevision,
  untilAwaited,
  untilChanged,
} from '../../src/store/indexing/history.ts';
import { noteHistory, readKnown } from '../../src/store/indexing/index-loss.ts';
import { readPipeline, writeGauges } from '../../src/store/indexing/pipeline.ts';
import { mark } from '../../src/store/indexing/projection.ts';
import { Waits } from '../../src/store/indexing/waits.ts';
import { markRevisions, pendingRevisions, rejectRevision } from '../support/store.ts';
import { callerOf, everyone, startStore } from './own-store.ts';

const { redis, store, create, remove, read, indexing, relayAll } = await startStore();
const blocking = openBlocking(redis.url, store.logger);
afterAll(() => blocking.disconnect());
const trace = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';

/** Claims revisions. Returns their plans, and a function that marks them and ends the claim. */
async function claim(revisions = 100, bytes = 1_000_000, claimMs = 60_000) {
  const claimed = await claimRevisions(store, { revisions, bytes, claimMs });
  const { found, epoch, claim: id, hasMore } = claimed;
  const kept = found.map(({ revision, org }) => ({ revision: `${revision}`, org }));
  return {
    found,
    hasMore,
    plans: found.map(({ plan }) => plan),
    mark: (stored = kept) => markHistory(store, stored, epoch, id),
  };
}

test('claims revisions with all their data, and only once', async () => {
  const long = JSON.stringify({ filling: 'x'.repeat(3_000) });
  const first = await create('p', { body: long, actor: 'me', trace });
  const second = await create('q');
  const { found, hasMore, mark } = await claim();
  expect(found).toEqual([
    {
      plan: 'p',
      revision: Number(first),
      previous: 0,
      base: 0,
      operation: 'create',
      org: 'o',
      actor: 'me',
      statedByClient: undefined,
      at: expect.any(Number),
      trace,
      body: long,
    },
    expect.objectContaining({ plan: 'q', revision: Number(second), previous: Number(first), body: '{}' }),
  ]);
  expect(hasMore).toBe(false);
  await create('r');
  // Plan r must wait, because the first claim still holds its organization.
  expect((await claim()).plans).toEqual([]);
  await mark();
  const rest = await claim();
  expect(rest.plans).toEqual(['r']);
  await rest.mark();
  expect((await store.redis.keys('{planbase}:*:history*')).toSorted()).toEqual([]);
});

test("the history's claim on a revision expires", async () => {
  await create('p');
  await claim(100, 1_000_000, 1);
  await Bun.sleep(5);
  expect((await claim()).plans).toEqual(['p']);
});

test('a revision that was not stored is claimed again', async () => {
  await create('p');
  await create('q');
  const { found, mark } = await claim();
  await mark(found.slice(1).map(({ revision, org }) => ({ revision: `${revision}`, org })));
  expect((await claim()).plans).toEqual(['p']);
});

test('claims an equal share of each organization, those that have waited longest first', async () => {
  const body = JSON.stringify('x'.repeat(1_000));
  for (const plan of ['a1', 'a2', 'a3', 'a4', 'a5']) await create(plan, { org: 'a', body });
  for (const plan of ['b1', 'b2']) await create(plan, { org: 'b', body });
  await create('c1', { org: 'c', body });
  const first = await claim(4);
  expect([first.plans, first.hasMore]).toEqual([['a1', 'a2', 'b1', 'c1'], true]);
  await first.mark();
  await create('c2', { org: 'c', body });
  const second = await claim(100, 2_500);
  expect(second.plans).toEqual(['a3', 'b2', 'c2']);
  await second.mark();
  await create('d', { org: 'd', body });
  // Only one fits.
  const third = await claim(100, 1);
  expect(third.plans).toEqual(['a4']);
  await third.mark();
  expect((await claim(100, 1)).plans).toEqual(['d']);
});

test('claims revisions whose organization has no turn, as in a store of format 2', async () => {
  await create('p', { org: 'a' });
  await create('q', { org: 'b' });
  await store.redis.del('{planbase}:turns:history');
  for (const plan of ['p', 'q']) {
    const claimed = await claim();
    expect(claimed.plans).toEqual([plan]);
    await claimed.mark();
  }
});

test('the history consumer wakes up for a change, and for a client that waits for one', async () => {
  const { head } = await claimRevisions(store, { revisions: 1, bytes: 1, claimMs: 1 });
  const changed = untilChanged(store, blocking, head, 60_000);
  await create('p');
  await changed;
  const awaited = untilAwaited(store, blocking, 60_000);
  await new Waits(store).untilStored(callerOf('o'), AbortSignal.timeout(100));
  await awaited;
});

test('reads a revision of the plan from the stream', async () => {
  await create('p');
  const second = await create('q');
  expect(await readRevision(store, everyone, 'q', '1')).toBeUndefined();
  expect(await readRevision(store, everyone, 'q', second)).toMatchObject({
    revision: Number(second),
    body: '{}',
  });
  // The result does not reveal whether another plan or organization has the revision.
  expect(await readRevision(store, everyone, 'p', second)).toBe('hidden');
  expect(await readRevision(store, { org: 'other', all: false }, 'q', second)).toBe('hidden');
});

test('marks ten thousand revisions in one call', async () => {
  await markRevisions(
    store,
    Array.from({ length: 10_000 }, (_, i) => String(i)),
  );
  expect((await readPipeline(store)).history).toEqual({ pending: 0, failed: 0 });
});

test('a change records whether a client waits', async () => {
  await ensureGroup(store);
  await create('p');
  await create('q', { waits: true });
  const changes = await readNew(store, store.redis, 'relay', 10, 10);
  expect(changes.map(({ plan, waits }) => [plan, waits])).toEqual([
    ['p', false],
    ['q', true],
  ]);
});

test('records the timeline of each revision once', async () => {
  const revision = await create('p', { trace });
  await relayAll();
  const present = await read('p');
  const nowMs = performance.now();
  await mark(store, [{ ...present, timings: { deliveredMs: nowMs, indexedMs: nowMs } }]);
  const found = await indexing('p');
  expect(found).toMatchObject({ committed: Number(revision), state: 'searchable', trace });
  expect(Object.values(found?.times ?? {})).toEqual(Array(5).fill(expect.any(Number)));
  await mark(store, [{ ...present, timings: { deliveredMs: nowMs + 9, indexedMs: nowMs + 9 } }]);
  expect((await indexing('p'))?.times).toEqual(found?.times);

  await remove('p');
  const times = Object.values((await indexing('p'))?.times ?? {});
  expect(times.filter((time) => time !== undefined)).toHaveLength(1);
});

test('announcing a change does not restore the hash of a removed plan', async () => {
  await ensureGroup(store);
  await create('p');
  const changes = await readNew(store, store.redis, 'relay', 10, 10);
  await store.redis.del('{planbase}:plan:p');
  await acknowledge(store, changes, performance.now());
  expect(await store.redis.exists('{planbase}:plan:p')).toBe(0);
  expect((await readPipeline(store)).relay).toEqual({ waiting: 0 });
});

test('a restart of Redis does not make announced changes wait', async () => {
  await Promise.all(['p', 'q', 'r'].map((plan) => create(plan)));
  await relayAll();
  const newest = await store.redis.hget(store.names.state, 'head');
  // What Redis knows after a restart: the position, but not how many entries came before it.
  const counted = [`${newest}-0`, 'ENTRIESREAD', 0];
  await store.redis.call('XGROUP', 'SETID', store.names.changes, group, ...counted);
  await create('s');
  expect((await readPipeline(store)).relay.waiting).toBe(4);
  await ensureGroup(store);
  expect((await readPipeline(store)).relay.waiting).toBe(1);
});

test('the pipeline reports the sizes of backlogs, stream and queues', async () => {
  expect(await readPipeline(store)).toMatchObject({
    search: { pending: 0, failed: 0 },
    stream: { entries: 0, bytes: 0 },
    relay: {},
    queues: undefined,
  });
  const body = JSON.stringify('x'.repeat(10_000));
  const first = await create('p', { body });
  await ensureGroup(store);
  const delivered = await readNew(store, store.redis, 'relay', 10, 10);
  const second = await create('q', { body });
  await writeGauges(store, { search: 3, 'search.dead': 1 });
  const found = await readPipeline(store);
  expect(found).toMatchObject({
    search: { pending: 2, oldest: first, failed: 0 },
    history: { pending: 2, oldest: first, failed: 0 },
    stream: { entries: 2, oldest: first, newest: second },
    relay: { waiting: 2, oldest: first },
    queues: { search: 3, 'search.dead': 1 },
  });
  expect(found.stream.bytes).toBeWithin(20_000, 21_000);

  await acknowledge(store, delivered, performance.now());
  expect((await readPipeline(store)).relay).toEqual({ waiting: 1, oldest: second });
  await markRevisions(store, [first, second]);
  await relayAll();
  await trim(store, 0);
  const trimmed = await readPipeline(store);
  expect(trimmed).toMatchObject({ stream: { entries: 1 }, relay: { waiting: 0 }, history: { pending: 0 } });
  expect(trimmed.stream.bytes).toBeWithin(10_000, 10_500);
});

test('all pages of rejected revisions count as missing, and are retried for a new index', async () => {
  const revisions = await Promise.all(Array.from({ length: 500 }, (_, number) => create(`p${number}`)));
  revisions.push(await create('last'));
  await Promise.all(revisions.map((revision) => rejectRevision(store, revision)));
  expect(await mayHaveRejected(store, 'last', 0, Number.MAX_SAFE_INTEGER)).toBe(true);
  await noteHistory(store, await readKnown(store), 'new');
  await claim(1);
  expect(await pendingRevisions(store)).toEqual(revisions.toSorted());
});
