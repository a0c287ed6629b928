import { expect, test } from 'bun:test';
import { countFirstIdUse, forgetFirstIdUses } from '../../src/store/first-id-uses.ts';
import { startStore } from './own-store.ts';

const { store } = await startStore();
const lifetimeMs = 3_600_000;

test("the uses of a scroll's first ID are counted in a key that expires, and that can be deleted early", async () => {
  const key = store.names.key('lease:scroll:one');
  expect(await countFirstIdUse(store, 'one', lifetimeMs)).toBe(1);
  expect(await countFirstIdUse(store, 'other', lifetimeMs)).toBe(1);
  expect(await countFirstIdUse(store, 'one', lifetimeMs)).toBe(2);
  expect(await store.redis.pttl(key)).toBeWithin(1, lifetimeMs + 1);
  forgetFirstIdUses(store, 'one');
  expect(await store.redis.exists(key)).toBe(0);
});

test("a Redis that is out of memory gives no count of a scroll's first ID, and no error", async () => {
  await store.redis.config('SET', 'maxmemory', '1');
  expect(await countFirstIdUse(store, 'full', lifetimeMs)).toBeUndefined();
  await store.redis.config('SET', 'maxmemory', '0');
  expect(await countFirstIdUse(store, 'full', lifetimeMs)).toBe(1);
});
