import { beforeEach, expect, test } from 'bun:test';
import { forgetRemoved } from '../../src/store/indexing/changes.ts';
import { readKnown, replaceLive } from '../../src/store/indexing/index-loss.ts';
import { readPipeline } from '../../src/store/indexing/pipeline.ts';
import { readPresent } from '../../src/store/indexing/projection.ts';
import { closeRebuild, readRebuild } from '../../src/store/indexing/rebuild.ts';
import { filterPendingRepairs, requestRepairs } from '../../src/store/indexing/repair.ts';
import { readUnindexed } from '../../src/store/markets.ts';
import { readManyIndexing } from '../../src/store/reads.ts';
import { claim, readPlans } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { store, create, remove, markPlans, indexing, startRebuild, backfillAll, finishRebuild, ...own } =
  await startStore();
beforeEach(async () => {
  await replaceLive(store, {}, []);
});

const plans = Array.from({ length: 1_200 }, (_, n) => `p${n}`);
const replace = (plan: string) => own.replace(plan, { body: '{"new":1}' });
const pending = async () => (await readPipeline(store)).search.pending;
const searchable = async (plan: string) => (await indexing(plan))?.searchable ?? 0;

async function createAll(): Promise<void> {
  await Promise.all(plans.map((plan) => create(plan)));
  await markPlans(...plans);
}

test('a rebuild writes every plan once before it can close', async () => {
  await createAll();
  await remove('p7');
  const id = await startRebuild();
  expect(await readRebuild(store, id)).toMatchObject({ total: 1_199, left: 1_199 });
  expect(await store.redis.zcard('{planbase}:backfill')).toBe(0);
  expect(await closeRebuild(store, id)).toBe(false);
  const first = await claim(store, 250, 0);
  expect(first.plans).toHaveLength(250);
  expect(await store.redis.zcard('{planbase}:backfill')).toBe(500);
  expect((await readRebuild(store, id))?.left).toBe(1_199);
  expect(new Set(await backfillAll())).toEqual(new Set(plans.filter((plan) => plan !== 'p7')));
  expect(await closeRebuild(store, id)).toBe(true);
  expect(await finishRebuild(id)).toBe(true);
});

test('a plan that changes before its page is read is still backfilled', async () => {
  await createAll();
  const id = await startRebuild();
  await replace('p1100');
  await remove('p1101');
  expect((await readRebuild(store, id))?.left).toBe(1_200);
  const filled = await backfillAll();
  expect(filled).toContain('p1100');
  expect(filled).toContain('p1101');
  expect(filled).toHaveLength(1_200);
});

test('after a loss of the index, plans are searchable only when written again', async () => {
  await createAll();
  expect(await searchable('p1199')).toBeGreaterThan(0);
  await replaceLive(store, await readKnown(store), []);
  expect(await searchable('p1199')).toBe(0);
  expect(await pending()).toBe(1_200);
  await replace('p1198');
  expect(await store.redis.zscore('{planbase}:pending', 'p1198')).toBe('0');
  await claim(store, 2, 0);
  expect(await store.redis.zcount('{planbase}:pending:org:o', 0, 0)).toBe(501);
  expect(await pending()).toBe(1_200);
  await backfillAll();
  expect(await searchable('p1199')).toBeGreaterThan(0);
  expect(await pending()).toBe(0);
});

test('the end of a rebuild keeps the plans of a lost index pending', async () => {
  await createAll();
  await replaceLive(store, await readKnown(store), []);
  const id = await startRebuild();
  expect(await closeRebuild(store, id)).toBe(false);
  expect(await searchable('p1199')).toBe(0);
  await backfillAll();
  expect(await closeRebuild(store, id)).toBe(true);
});

test('forgets deleted plans in several steps', async () => {
  await createAll();
  await Promise.all(plans.map((plan) => remove(plan)));
  await markPlans(...plans);
  const checked: number[] = [];
  do checked.push(await forgetRemoved(store, 500, 0));
  while (checked.at(-1) !== 0);
  expect(checked).toEqual([500, 500, 200, 0]);
  expect(await store.redis.keys('{planbase}:plan:*')).toEqual([]);
});

test('forgets removed objects of a plan in several steps', async () => {
  await create('p');
  await markPlans('p');
  const removed = Array.from({ length: 12_000 }, (_, n) => [7, `o${n}`]).flat();
  for (let from = 0; from < removed.length; from += 10_000) {
    await store.redis.zadd('{planbase}:leaving:p', ...removed.slice(from, from + 10_000));
  }
  await store.redis.zadd('{planbase}:leaving', 7, 'p');
  const left: number[] = [];
  do {
    await forgetRemoved(store, 500, 0);
    left.push(await store.redis.zcard('{planbase}:leaving:p'));
  } while (left.at(-1) !== 0);
  expect(left).toEqual([7_000, 2_000, 0]);
  expect(await store.redis.zcard('{planbase}:leaving')).toBe(0);
});

test('a read of plans returns at least one, then stops at its limit', async () => {
  for (const plan of ['p0', 'p1', 'p2'])
    await create(plan, { body: JSON.stringify({ filling: 'é'.repeat(500) }) });
  const requests = ['p0', 'p1', 'p2', 'unknown'].map((plan) => ({ plan, redelivered: false }));
  const count = async (maxBytes: number) => (await readPresent(store, requests, maxBytes)).length;
  expect([await count(1), await count(1_013), await count(2_100), await count(10_000)]).toEqual([1, 1, 2, 4]);
  expect((await readPresent(store, requests, 1))[0]).toMatchObject({ bytes: 1_014, org: 'o' });
});

test('a redelivered message reads all removed objects', async () => {
  const write = (objects: string[]) => own.replace('p', { objects, body: JSON.stringify(objects) });
  await write(['p', 'a', 'b']);
  await write(['p', 'b']);
  await markPlans('p');
  await write(['p']);
  const readLeaving = async (redelivered: boolean) =>
    Object.keys((await readPlans(store, ['p'], redelivered))[0]?.leaving ?? {});
  expect(await readLeaving(false)).toEqual(['b']);
  expect((await readLeaving(true)).toSorted()).toEqual(['a', 'b']);
});

// `erase` would delete the current revision of a plan that `readManyIndexing` leaves out.
test('reads the progress of all pages of plans, and requests their repairs', async () => {
  const revisions = await Promise.all(plans.map((plan) => create(plan)));
  const states = await readManyIndexing(store, plans);
  expect(plans.map((plan) => `${states.get(plan)?.committed}`)).toEqual(revisions);
  expect(await readUnindexed(store, 'o')).toEqual(new Set(plans));
  expect(await requestRepairs(store, plans.slice(1))).toBe(1_199);
  expect(await filterPendingRepairs(store, plans)).toEqual(plans.slice(1));
});
