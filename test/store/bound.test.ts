import { beforeEach, expect, test } from 'bun:test';
import { acknowledge, ensureGroup, readNew, trim } from '../../src/store/indexing/changes.ts';
import { readPipeline } from '../../src/store/indexing/pipeline.ts';
import { readPlan } from '../../src/store/reads.ts';
import { markRevisions, pendingRevisions, readStream, rejectRevision } from '../support/store.ts';
import { everyone, type Given, startStore } from './own-store.ts';

const { store, send, remove, relayAll } = await startStore();
const limit = 50_000;
beforeEach(() => {
  store.streamBytes = limit;
});

const text = (filling: string) => JSON.stringify({ filling: filling.repeat(1_000) });
const create = (plan: string, given: Given = {}) =>
  send(plan, { operation: 'create', body: text('x'), ...given });
/** Creates plans until one is rejected. Returns all accepted ones. */
async function fill(): Promise<string[]> {
  const plans: string[] = [];
  for (;;) {
    const plan = `p${plans.length}`;
    try {
      await create(plan);
    } catch (error) {
      expect(error).toMatchObject({ code: 'unavailable', retryAfterS: 5 });
      return plans;
    }
    plans.push(plan);
  }
}
const streamBytes = async () => (await readPipeline(store)).stream.bytes;
/** Marks all changes as announced and stored in the history. */
async function catchUp(): Promise<void> {
  await relayAll();
  await markRevisions(store, await pendingRevisions(store));
}

test('a write that exceeds the limit of the stream changes nothing', async () => {
  const plans = await fill();
  // A change needs little more than its body.
  expect(plans.length).toBeGreaterThan(35);
  expect(plans.length).toBeLessThan(50);
  const before = await store.redis.hgetall('{planbase}:state');
  const idempotency = { key: 'k', fingerprint: 'f', owner: 'o' };
  for (const rejected of [create('q', { idempotency }), remove('p0')]) {
    await expect(rejected).rejects.toMatchObject({ code: 'unavailable' });
  }
  expect(await store.redis.hgetall('{planbase}:state')).toEqual(before);
  expect(await store.redis.xlen('{planbase}:changes')).toBe(plans.length);
  expect(await readPlan(store, everyone, 'p0')).toMatchObject({ body: text('x') });
  expect(await readPlan(store, everyone, 'q')).toBeUndefined();
  // These need no space.
  expect(await create('p0', { body: '{}' })).toEqual({ outcome: 'already-exists' });
  expect(await create('p0')).toMatchObject({ outcome: 'unchanged' });

  await catchUp();
  await trim(store, 3_600_000, limit);
  expect(await create('q', { idempotency })).toMatchObject({ outcome: 'committed', created: true });
});

test('near the limit, only the oldest completed entries are trimmed', async () => {
  await fill();
  expect(await trim(store, 3_600_000, limit)).toBe(0);
  await catchUp();
  expect(await trim(store, 3_600_000)).toBe(0);
  const before = await streamBytes();
  const removed = await trim(store, 3_600_000, limit);
  const after = await streamBytes();
  expect(after).toBeLessThanOrEqual(0.75 * limit);
  // It has removed as few entries as possible.
  const entryBytes = before / (removed + (await store.redis.xlen('{planbase}:changes')));
  expect(after + entryBytes).toBeGreaterThan(0.75 * limit);
  expect(await trim(store, 3_600_000, limit)).toBe(0);
  await create('more');
});

test('computes the size of the stream from its entries if necessary', async () => {
  await fill();
  await catchUp();
  await trim(store, 0);
  const before = await streamBytes();
  await store.redis.hdel('{planbase}:state', 'floor');
  store.streamBytes = Number.MAX_SAFE_INTEGER;
  await create('more');
  const [newest] = await store.redis.xrevrange('{planbase}:changes', '+', '-', 'COUNT', 1);
  const [, , , change = '', , facts = ''] = newest?.[1] ?? [];
  expect(await streamBytes()).toBe(before + 120 + change.length + facts.length + text('x').length);
});

test.each(['no relay has announced', 'the history lacks', 'the history has rejected'])(
  'even a stream without room keeps a change in its middle that %s',
  async (reason) => {
    for (const plan of ['a', 'b', 'c', 'd']) await create(plan);
    await ensureGroup(store);
    const changes = await readNew(store, store.redis, 'relay', 10, 10);
    const others = changes.filter(({ plan }) => plan !== 'b');
    const isAnnounced = reason !== 'no relay has announced';
    await acknowledge(store, isAnnounced ? changes : others, performance.now());
    await markRevisions(
      store,
      (isAnnounced ? others : changes).map(({ revision }) => revision),
    );
    if (reason === 'the history has rejected') await rejectRevision(store, changes[1].revision);
    await trim(store, 0, 1);
    expect((await readStream(store)).map(({ plan }) => plan)).toEqual(['b', 'c', 'd']);
  },
);
