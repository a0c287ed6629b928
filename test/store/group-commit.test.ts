import { beforeEach, expect, test } from 'bun:test';
import { call } from '../../src/store/library.ts';
import { countCalls } from '../support/redis-stats.ts';
import { callerOf, request, startStore } from './own-store.ts';

const { store, send, create, remove } = await startStore();
const resetCalls = () => store.redis.config('RESETSTAT');
beforeEach(resetCalls);

const listCreates = (plans: readonly string[]) =>
  Promise.all(plans.map(async (plan) => (await send(plan, { operation: 'create' })).outcome));
const calls = () => countCalls(store.redis, 'fcall');
const number = (count: number, prefix = 'p') => Array.from({ length: count }, (_, n) => `${prefix}${n}`);

test('groups concurrent commits, each with its own result', async () => {
  await create('p7', { objects: ['p7', 'p3'], body: '{"a":1}' });
  await resetCalls();
  const outcomes = await listCreates(number(100));
  for (const [n, outcome] of outcomes.entries()) {
    expect(outcome).toBe(n === 7 ? 'already-exists' : n === 3 ? 'object-owned' : 'committed');
  }
  expect(await calls()).toBe(7);
  expect(await store.redis.xlen('{planbase}:changes')).toBe(99);
});

test('commits that arrive while a group is in flight form the next one', async () => {
  const first = create('p');
  await new Promise(setImmediate);
  await Promise.all([first, listCreates(number(5))]);
  expect(await calls()).toBe(2);
});

test('removes large plans one at a time', async () => {
  const plans = ['p', 'q'];
  for (const plan of plans) await create(plan, { objects: [plan, ...number(300, plan)] });
  await resetCalls();
  await Promise.all(plans.map((plan) => remove(plan)));
  expect(await calls()).toBe(2);
});

test('sends large commits one at a time, in turns between organizations', async () => {
  const large = 'x'.repeat(70_000);
  const made: string[] = [];
  const write = async (plan: string, org: string, body: string) => {
    await create(plan, { org, body, caller: callerOf(org) });
    made.push(plan);
  };
  const busy = number(10, 'a').map((plan) => write(plan, 'a.example', large));
  await Promise.all([...busy, write('b', 'b.example', large), write('small', 'b.example', '{}')]);
  expect(made.indexOf('b')).toBeLessThanOrEqual(3);
  expect(made.indexOf('small')).toBeLessThanOrEqual(3);
  expect(await calls()).toBe(12);
});

test('a failed commit does not affect others of its group', async () => {
  const envelope = (plan: string) =>
    JSON.stringify({
      ...request(plan, { operation: 'create' }),
      id: plan,
      deadlineMs: Date.now() + 5_000,
      count: 1,
      streamBytes: store.streamBytes,
    });
  const texts = [envelope('p'), '{}', 'p', 'no JSON', '{}', '', envelope('q'), '{}', 'q'];
  const answers = JSON.parse(String(await call(store, 'commit', ...texts)));
  expect(answers).toMatchObject([
    { outcome: 'committed' },
    { error: expect.any(String) },
    { outcome: 'committed' },
  ]);
  expect(await store.redis.zrange('{planbase}:plans', '0', '-1')).toEqual(['p', 'q']);
});
