import { expect, test } from 'bun:test';
import {
  acknowledge,
  ensureGroup,
  forgetRemoved,
  readNew,
  removeIdleRelays,
  takeOver,
  trim,
} from '../../src/store/indexing/changes.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { failPlan, mark, touch } from '../../src/store/indexing/projection.ts';
import { requestHistory, requestRepairs } from '../../src/store/indexing/repair.ts';
import { markRevisions, pendingRevisions, readPlans, rejectRevision } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { store, create, remove, read, indexing, state, markPlans } = await startStore();
const pendingScore = (plan: string) => store.redis.zscore('{planbase}:pending', plan);
const exists = async (plan: string) => (await store.redis.exists(`{planbase}:plan:${plan}`)) === 1;

test('the first message about a plan that is already indexed causes no index write', async () => {
  await create('p');
  expect(await readPlans(store, ['p'])).toHaveLength(1);
  await markPlans('p');
  expect(await readPlans(store, ['p'])).toEqual([]);
  // The consumer that had the message before may have died, and its bulk may still arrive.
  expect(await readPlans(store, ['p'], true)).toHaveLength(1);
  expect(await requestRepairs(store, ['p'])).toBe(1);
  expect(await readPlans(store, ['p'])).toHaveLength(1);
  expect(await pendingScore('p')).toBe('0');
});

test('marking an old revision as indexed requests a repair, which an earlier read does not complete', async () => {
  await create('p');
  const late = await read('p');
  await remove('p');
  const prompt = await read('p');
  expect(await mark(store, [late])).toEqual(['repair']);
  expect(await pendingScore('p')).toBe(String(Number(late.revision) + 1));
  expect(await indexing('p')).toMatchObject({ searchable: Number(late.revision), state: 'pending' });
  expect(await mark(store, [prompt])).toEqual(['kept']);
  expect(await pendingScore('p')).not.toBeNull();
  expect(await mark(store, [await read('p')])).toEqual(['done']);
  expect(await pendingScore('p')).toBeNull();
});

test('marking an old revision as indexed after a newer one makes the plan pending again', async () => {
  await create('p');
  const late = await read('p');
  await remove('p');
  const prompt = await read('p');
  expect(await mark(store, [prompt])).toEqual(['done']);
  expect(await mark(store, [late])).toEqual(['repair']);
  expect(await pendingScore('p')).toBe(String(Number(late.revision) + 1));
  expect(await indexing('p')).toMatchObject({ searchable: Number(prompt.revision) });
});

test('marking a plan as indexed in another index epoch makes it pending with the lowest score', async () => {
  await replaceLive(store, {}, []);
  await create('p');
  const present = await read('p');
  await store.redis.hset('{planbase}:state', 'epoch', '1');
  expect(await mark(store, [present])).toEqual(['repair']);
  expect(await pendingScore('p')).toBe('0');
});

test('marking a removed plan as indexed does not restore its Redis hash', async () => {
  await create('p');
  const old = await read('p');
  await remove('p');
  await markPlans('p');
  await forgetRemoved(store, 10, 0);
  expect(await exists('p')).toBe(false);
  expect(await mark(store, [old])).toEqual(['repair']);
  expect(await exists('p')).toBe(false);
  const repair = await read('p');
  expect(repair.revision).toBe('0');
  expect(Number(repair.horizon)).toBeGreaterThan(Number(old.revision));
  expect(await mark(store, [repair])).toEqual(['done']);
});

test('a plan fails only if it has not changed since it was read', async () => {
  await create('p');
  const present = await read('p');
  expect(await failPlan(store, present, 'no good')).toBe(true);
  expect(await failPlan(store, present, 'again')).toBe(false);
  expect(await requestRepairs(store, ['p'])).toBe(0);
  expect(await indexing('p')).toMatchObject({ state: 'failed', reason: 'no good' });
  await remove('p');
  expect(await state('p')).toBe('pending');
  // It is pending from the failed revision, because neither revision is in the index.
  expect(await pendingScore('p')).toBe(present.revision);
});

test('touch() gives an unchanged plan a higher revision', async () => {
  await create('p', { objects: ['p', 'c'] });
  const present = await read('p');
  const ahead = Number(present.revision) + 90_000_000_000;
  await touch(store, present, ahead);
  const touched = await read('p');
  expect(Number(touched.revision)).toBe(ahead + 1);
  expect(touched.body).toBe('{}');
  await touch(store, present, ahead + 10);
  expect((await read('p')).revision).toBe(touched.revision);
});

test('reloads functions that Redis has lost', async () => {
  await create('p');
  await store.redis.function('FLUSH');
  expect((await read('p')).body).toBe('{}');
});

test('the stream keeps an entry until the relay has announced it and the history has stored it', async () => {
  const [first, second] = [await create('p'), await create('q')];
  await ensureGroup(store);
  const held = await readNew(store, store.redis, 'one', 1, 10);
  expect(held.map(({ plan }) => plan)).toEqual(['p']);
  expect(await trim(store, 0)).toBe(0);
  // Another relay takes over what the first one has not acknowledged.
  expect(await takeOver(store, 'two', 10, 0)).toEqual(held);
  await acknowledge(
    store,
    [...held, ...(await readNew(store, store.redis, 'two', 10, 10))],
    performance.now(),
  );
  expect(await trim(store, 0)).toBe(0);
  expect(await rejectRevision(store, first)).toBe(true);
  expect(await rejectRevision(store, first)).toBe(false);
  expect(await trim(store, 0)).toBe(0);
  await markRevisions(store, [first, second]);
  expect(await trim(store, 60_000)).toBe(0);
  // The last entry of the relay remains.
  expect(await trim(store, 0)).toBe(1);
  expect(await requestHistory(store, [first, second])).toBe(1);
  expect(await pendingRevisions(store)).toEqual([second]);
});

test('removes idle relays without unacknowledged entries', async () => {
  await create('p');
  await create('q');
  await ensureGroup(store);
  await readNew(store, store.redis, 'holds', 1, 10);
  await acknowledge(store, await readNew(store, store.redis, 'idle', 1, 10), performance.now());
  expect(await removeIdleRelays(store, 60_000)).toBe(0);
  expect(await removeIdleRelays(store, 0)).toBe(1);
  expect(await takeOver(store, 'successor', 10, 0)).toHaveLength(1);
});

test('forgets a removed object when its removal is searchable', async () => {
  await create('p', { objects: ['p', 'c'] });
  await remove('p');
  await create('p');
  await forgetRemoved(store, 10, 0);
  expect(Object.keys((await read('p')).leaving)).toEqual(['c']);
  await markPlans('p');
  await Bun.sleep(1);
  await forgetRemoved(store, 10, 0);
  expect((await read('p')).leaving).toEqual({});
});

test('a commit forgets old removed objects of its plan', async () => {
  await create('p', { objects: ['p', 'c'] });
  await markPlans('p');
  await store.redis.zadd('{planbase}:leaving:p', 7, 'old');
  await remove('p');
  expect(Object.keys((await read('p')).leaving).toSorted()).toEqual(['c', 'p']);
});

test('limits how many removed objects of a plan may await deletion from the index', async () => {
  await create('p', { objects: ['p', 'c'] });
  const { revision } = await read('p');
  const leaving = Array.from({ length: 9_999 }, (_, i) => [revision, `o${i}`]).flat();
  await store.redis.zadd('{planbase}:leaving:p', ...leaving);
  await expect(remove('p')).rejects.toMatchObject({ code: 'unavailable', retryAfterS: 60 });
  expect(await read('p')).toMatchObject({ revision, body: '{}' });
  await markPlans('p');
  await remove('p');
  expect(await store.redis.zcard('{planbase}:leaving:p')).toBe(10_000);
});

test('remembers a deleted plan for the full time in spite of earlier removals', async () => {
  await create('p', { objects: ['p', 'c'] });
  await store.redis.zadd('{planbase}:leaving', 7, 'p');
  await remove('p');
  await markPlans('p');
  await forgetRemoved(store, 10, 60_000);
  expect(await exists('p')).toBe(true);
  await Bun.sleep(1);
  await forgetRemoved(store, 10, 0);
  expect(await exists('p')).toBe(false);
});
