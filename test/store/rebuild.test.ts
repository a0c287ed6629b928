import { beforeEach, expect, test } from 'bun:test';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { failPlan, mark, readPresent, targetGenerations } from '../../src/store/indexing/projection.ts';
import {
  abandonRebuild,
  adoptGeneration,
  beginRebuild,
  clearRebuild,
  closeRebuild,
  readRebuild,
  requestRebuild,
} from '../../src/store/indexing/rebuild.ts';
import { claim as claimPlans, readPlans } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { store, replace, remove, read, indexing, state, startRebuild, backfillAll, finishRebuild } =
  await startStore();
beforeEach(async () => {
  await replaceLive(store, {}, []);
});

const write = (plan: string, body = '{}') => replace(plan, { body });
const score = (key: string, plan: string) => store.redis.zscore(`{planbase}:${key}`, plan);
const claimMs = 60_000;

test('a rebuild fills another generation, which becomes live when it has all plans', async () => {
  await write('p');
  const before = await read('p');
  const { id, isNew } = await requestRebuild(store, 'mapping', 'somebody');
  expect(isNew).toBe(true);
  expect(await requestRebuild(store, 'other', 'another')).toEqual({ id, isNew: false });
  expect(targetGenerations(await read('p'))).toEqual([before.live]);

  expect(await beginRebuild(store, id)).toBe(true);
  const next = `planbase-plans-${id}`;
  const { epoch, ...during } = await read('p');
  expect(targetGenerations(during)).toEqual([before.live, next]);
  const filling = { id, mapping: 'mapping', begun: true, closed: false, total: 1, left: 1 };
  expect(await readRebuild(store)).toMatchObject(filling);
  // A consumer that has read the plan before the rebuild does not write to the next generation.
  expect(await mark(store, [before])).toEqual(['repair']);
  expect(await closeRebuild(store, id)).toBe(false);

  await backfillAll();
  expect(await beginRebuild(store, id)).toBe(true);
  expect((await read('p')).epoch).toBe(epoch);
  expect(await closeRebuild(store, id)).toBe(true);
  const last = await read('p');
  expect(await adoptGeneration(store, before.live, next)).toBe(true);
  expect(await adoptGeneration(store, before.live, next)).toBe(false);
  expect(await read('p')).toMatchObject({ live: next, next: undefined });
  expect(await mark(store, [last])).toEqual(['repair']);
  expect(await readRebuild(store)).toBeUndefined();
  expect(await readRebuild(store, id)).toMatchObject({ runs: false, outcome: 'finished', total: 1 });
});

test('claims all plans once, and again after a claim has expired', async () => {
  await write('p');
  await write('q');
  await write('gone');
  await remove('gone');
  await startRebuild();
  const first = await claimPlans(store, 1, claimMs);
  const second = await claimPlans(store, 10, 0);
  expect([...first.plans, ...second.plans].sort()).toEqual(['p', 'q']);
  expect((await claimPlans(store, 10, claimMs)).plans).toEqual(second.plans);
  expect((await claimPlans(store, 10, claimMs)).plans).toEqual([]);
});

test("a rebuild's first attempt writes a plan only to the new index if the live one already has it", async () => {
  for (const plan of ['p', 'q', 'r']) await write(plan);
  await mark(store, await readPlans(store, ['p', 'q', 'r']));
  const id = await startRebuild();
  const next = `planbase-plans-${id}`;
  const { live } = await read('p');
  const targetsOf = async (plan: string, claim: string, redelivered = false) =>
    (await readPresent(store, [{ plan, redelivered, claim }], 1_000)).map(
      (each) => each && targetGenerations(each),
    );
  const { plans, claim } = await claimPlans(store, 1, 0);
  expect(plans).toEqual(['p']);
  await write('r', '{"a":1}');
  expect(await targetsOf('p', claim)).toEqual([[next]]);
  expect(await targetsOf('p', claim, true)).toEqual([[live, next]]);
  expect(await targetsOf('r', claim)).toEqual([[live, next]]);
  // The process that had the first claim may have died during a write.
  expect((await claimPlans(store, 1, claimMs)).plans).toEqual(['p']);
  expect(await targetsOf('p', claim)).toEqual([[live, next]]);
});

test('a plan that is indexed through its message needs no backfill, unless another process has claimed it', async () => {
  await write('p');
  await write('q');
  await startRebuild();
  const { claim } = await claimPlans(store, 1, claimMs);
  await mark(store, await readPlans(store, ['p', 'q']));
  // The process with the claim may write p later, so the claim remains.
  expect(await score('backfill', 'p')).toBe(claim);
  expect(await score('backfill', 'q')).toBeNull();
  await mark(store, [{ ...(await read('p')), claim }]);
  expect(await score('backfill', 'p')).toBeNull();
});

test('a claimed plan that has changed can be claimed again immediately', async () => {
  await write('p');
  await startRebuild();
  const { claim } = await claimPlans(store, 1, claimMs);
  const before = await read('p');
  await write('p', '{"a":1}');
  expect(await mark(store, [{ ...before, claim }])).toEqual(['repair']);
  expect(await claimPlans(store, 1, claimMs)).toMatchObject({ plans: ['p'] });
});

test('an abandoned rebuild does not affect the live generation', async () => {
  await write('p');
  const { live } = await read('p');
  const id = await startRebuild();
  await backfillAll();
  await closeRebuild(store, id);
  expect(await clearRebuild(store, id)).toBe(false);
  expect(await abandonRebuild(store, id, 'abandoned', 'not wanted')).toBe(true);
  expect(await abandonRebuild(store, id, 'failed', 'twice')).toBe(false);
  expect(await finishRebuild(id)).toBe(false);
  expect(await closeRebuild(store, id)).toBe(false);
  // Plans are written to it until its index is removed.
  expect(targetGenerations(await read('p'))).toHaveLength(2);
  expect(await clearRebuild(store, id)).toBe(true);
  // A process that has moved the alias may have been frozen since.
  expect(await finishRebuild(id)).toBe(false);
  expect(targetGenerations(await read('p'))).toEqual([live]);
  expect(await readRebuild(store, id)).toMatchObject({ outcome: 'abandoned', reason: 'not wanted' });
  expect((await requestRebuild(store, 'mapping', '')).isNew).toBe(true);
});

test("a claim on a plan's backfill remains after its rebuild has ended", async () => {
  await write('p');
  await write('q');
  const id = await startRebuild();
  const { claim, plans } = await claimPlans(store, 1, claimMs);
  await abandonRebuild(store, id, 'abandoned', '');
  await clearRebuild(store, id);
  expect(await store.redis.zrange('{planbase}:backfill', '0', '-1', 'WITHSCORES')).toEqual([...plans, claim]);
});

test('a plan that only the next generation rejects blocks the rebuild', async () => {
  await write('p');
  const id = await startRebuild();
  const { claim } = await claimPlans(store, 1, claimMs);
  const rejected = { ...(await read('p')), claim, refusedByNext: 'no good' };
  expect(await mark(store, [rejected])).toEqual(['done']);
  expect(await indexing('p')).toMatchObject({ state: 'searchable', searchable: Number(rejected.revision) });
  const rejection = { plan: 'p', revision: rejected.revision, reason: 'no good' };
  expect(await readRebuild(store)).toMatchObject({ left: 0, rejections: [rejection] });
  expect(await closeRebuild(store, id)).toBe(false);
  await write('p', '{"a":1}');
  await mark(store, [await read('p')]);
  expect(await readRebuild(store)).toMatchObject({ rejections: [] });
  expect(await closeRebuild(store, id)).toBe(true);
});

test('a plan that the new index rejects after the rebuild has closed fails, and is retried later', async () => {
  await write('p');
  const id = await startRebuild();
  await backfillAll();
  await closeRebuild(store, id);
  await write('p', '{"a":1}');
  const { revision } = await read('p');
  expect(await mark(store, [{ ...(await read('p')), refusedByNext: 'no good' }])).toEqual(['failed']);
  expect(await indexing('p')).toMatchObject({ state: 'failed', reason: 'no good' });
  await finishRebuild(id);
  expect(await state('p')).toBe('pending');
  expect(await score('pending', 'p')).toBe(revision);
});

test('limits the listed rejections of a rebuild', async () => {
  const plans = Array.from({ length: 101 }, (_, i) => `p${i}`);
  await Promise.all(plans.map((plan) => write(plan)));
  const id = await startRebuild();
  const { claim } = await claimPlans(store, 200, claimMs);
  const rejected = (await readPlans(store, plans)).map((present) => ({
    ...present,
    claim,
    refusedByNext: 'no good',
  }));
  await mark(store, rejected);
  const rebuild = await readRebuild(store);
  expect(rebuild).toMatchObject({ tooManyRejections: true, left: 0 });
  expect(rebuild?.rejections).toHaveLength(100);
  await mark(store, await readPlans(store, plans));
  expect(await closeRebuild(store, id)).toBe(false);
});

test('a plan that the index rejects does not block a rebuild', async () => {
  await write('p');
  const first = await read('p');
  await mark(store, [first]);
  const id = await startRebuild();
  await write('p', '{"a":1}');
  expect(await failPlan(store, await read('p'), 'no good')).toBe(true);
  expect(await indexing('p')).toMatchObject({ state: 'failed', searchable: 0 });
  expect(await closeRebuild(store, id)).toBe(true);
});

test('a plan that failed before and fails again has no searchable revision', async () => {
  await write('p');
  await mark(store, [await read('p')]);
  await write('p', '{"a":1}');
  await failPlan(store, await read('p'), 'no good');
  const id = await startRebuild();
  const { claim } = await claimPlans(store, 1, claimMs);
  expect(await failPlan(store, { ...(await read('p')), claim }, 'no good')).toBe(true);
  expect(await closeRebuild(store, id)).toBe(true);
  await finishRebuild(id);
  expect(await score('pending', 'p')).toBe('0');
});

test('recording a rejected index write after a newer edit makes no revision searchable', async () => {
  await write('p');
  await startRebuild();
  const before = { ...(await read('p')), refusedByNext: 'no good' };
  await write('p', '{"a":1}');
  expect(await mark(store, [before])).toEqual(['repair']);
  expect(await indexing('p')).toMatchObject({ state: 'pending', searchable: 0 });
  expect(await score('pending', 'p')).toBe(before.revision);
});

test('without a rebuild, the generation with the alias becomes live', async () => {
  await write('p');
  const before = await read('p');
  expect(await adoptGeneration(store, 'planbase-plans-0', 'planbase-plans-2')).toBe(false);
  const { id } = await requestRebuild(store, 'mapping', '');
  expect(await adoptGeneration(store, before.live, 'planbase-plans-2')).toBe(true);
  expect(await read('p')).toMatchObject({ live: 'planbase-plans-2', next: undefined });
  expect(await mark(store, [before])).toEqual(['repair']);
  expect(await readRebuild(store)).toMatchObject({ id, begun: false });
  await beginRebuild(store, id);
  expect(await adoptGeneration(store, 'planbase-plans-2', before.live)).toBe(false);
});

test('keeps the last hundred rebuilds, also if they were abandoned before they began', async () => {
  const ids: string[] = [];
  for (let i = 0; i < 101; i++) {
    const { id } = await requestRebuild(store, 'mapping', '');
    expect(await abandonRebuild(store, id, 'abandoned', '')).toBe(true);
    expect(await beginRebuild(store, id)).toBe(false);
    ids.push(id);
  }
  expect(await readRebuild(store, ids[0])).toBeUndefined();
  expect(await readRebuild(store, ids[1])).toBeDefined();
});
