import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { countCalls } from '../support/redis-stats.ts';
import { startStore } from './own-store.ts';

const own = await startStore();
const { store } = own;
const replace = (objects: readonly string[], body = '{}') => own.replace('p', { objects, body });

const list = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => `object-${from + i}`);
const owned = async () => (await store.redis.hkeys('{planbase}:objects')).toSorted();
const leaving = async () => (await store.redis.zrange('{planbase}:leaving:p', '0', '-1')).toSorted();

test('a replacement adds and removes objects anywhere in the list', async () => {
  // Groups of ids in any order. Long groups exceed the steps in which the function compares lists.
  const runs = fc.uniqueArray(fc.integer({ min: 0, max: 7 }), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(fc.array(runs, { minLength: 2, maxLength: 6 }), async (versions) => {
      await store.redis.flushall();
      const removed = new Set<string>();
      let before: string[] = [];
      for (const [version, order] of versions.entries()) {
        const objects = [
          'p',
          ...order.flatMap((run) => list(run * 100, run * 100 + (run % 3 === 0 ? 1 : 90))),
        ];
        await replace(objects, JSON.stringify({ version }));
        for (const object of before) removed.add(object);
        for (const object of objects) removed.delete(object);
        expect(await owned()).toEqual(objects.toSorted());
        expect(await leaving()).toEqual([...removed].toSorted());
        before = objects;
      }
    }),
    { numRuns: 15, seed: 12 },
  );
});

test('adding an object takes as many commands in a large plan as in a small one', async () => {
  const countCommands = async (others: readonly string[]) => {
    await store.redis.flushall();
    await replace(['p', ...others]);
    await store.redis.config('RESETSTAT');
    const middle = others.length / 2;
    await replace(['p', ...others.slice(0, middle), 'added', ...others.slice(middle)], '{"version":2}');
    expect(await owned()).toHaveLength(others.length + 2);
    return Promise.all(['hmget', 'hset', 'zadd'].map((command) => countCalls(store.redis, command)));
  };
  expect(await countCommands(list(0, 3_000))).toEqual(await countCommands([]));
});

test('objects that return to a plan are no longer due for removal from the index', async () => {
  const one = list(0, 3_000);
  const other = list(3_000, 6_000);
  for (let turn = 0; turn < 10; turn += 1) {
    await replace(['p', ...(turn % 2 === 0 ? one : other)], JSON.stringify({ turn }));
  }
  expect(await leaving()).toEqual(one.toSorted());
});

test.each([1, 2, 3])('an object that returns is not removed from the index if %d had left', async (count) => {
  const [returning, ...others] = list(0, count);
  await replace(['p', returning, ...others], '1');
  await replace(['p'], '2');
  await replace(['p', returning], '3');
  expect(await leaving()).toEqual(others);
});

// Redis looks up the owners of 1,000 objects at a time.
test.each([999, 1_000, 1_001, 2_000, 2_001])(
  "a large plan cannot take another plan's object as its object number %d",
  async (number) => {
    const objects = ['p', ...list(0, 2_000)];
    const taken = objects[number - 1];
    await own.create('owner', { objects: ['owner', taken] });
    expect((await own.send('p', { operation: 'create', objects })).outcome).toBe('object-owned');
    expect((await own.transact([['p', { objects }]])).outcome).toBe('refused');
    expect(await owned()).toEqual([taken, 'owner']);
  },
);

test('a large plan owns every one of its objects, and gives up every one that it removes', async () => {
  await replace(['p', ...list(0, 2_001)]);
  expect(await owned()).toEqual([...list(0, 2_001), 'p'].toSorted());
  await replace(['p'], '{"version":2}');
  expect(await owned()).toEqual(['p']);
});
