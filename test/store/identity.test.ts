import { expect, test } from 'bun:test';
import { Names } from '../../src/names.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { hasIdentity, identifyStore, readBirth, readStoreId } from '../../src/store/identity.ts';
import { readKnown, replaceLive } from '../../src/store/indexing/index-loss.ts';
import { readPlan } from '../../src/store/reads.ts';
import { everyone, request, startStore } from './own-store.ts';

const { redis, store, create } = await startStore();

test('a store keeps its first id', async () => {
  expect(await readStoreId(store)).toBeUndefined();
  const answers = await Promise.all([identifyStore(store, 'one'), identifyStore(store, 'two')]);
  expect(answers).toEqual(['one', 'one']);
  expect(await readStoreId(store)).toBe('one');
});

test('recognizes its store only in the format that needs no conversion', async () => {
  await identifyStore(store, 'one');
  const accepted = [];
  for (const format of ['0', '1', '2', '3', '4', '5']) {
    await store.redis.hset(store.names.state, { format });
    if (await hasIdentity(store, 'one')) accepted.push(format);
  }
  expect(accepted).toEqual(['4']);
  await store.redis.hset(store.names.state, { format: '4' });
  expect(await hasIdentity(store, 'other')).toBeFalse();
});

test('a store records the first revision or generation number that it issues', async () => {
  const first = await create('p');
  await replaceLive(store, {}, []);
  expect(await readBirth(store)).toBe(first);
  await store.redis.flushall();
  const live = await replaceLive(store, {}, []);
  await create('p');
  expect(live).toEndWith(`-${await readBirth(store)}`);
});

test('a Redis that knows no live index marks the existing indices as lost', async () => {
  const live = await replaceLive(store, {}, ['planbase-plans-1', 'planbase-plans-2']);
  expect(await readKnown(store)).toMatchObject({ live, liveUuid: 'new' });
  expect([...((await readKnown(store)).lost ?? [])].sort()).toEqual(['planbase-plans-1', 'planbase-plans-2']);
  // It never marks known generations as lost.
  expect(await replaceLive(store, {}, [live ?? ''])).toBeUndefined();
  expect((await readKnown(store)).lost).not.toContain(live);
});

test('stores with different prefixes can share a Redis', async () => {
  const other = openStore(redis.url, store.logger, new Names('other'));
  try {
    await untilReady(other.redis, 60_000);
    const write = request('p', { operation: 'create', body: '{"of":"other"}' });
    await Promise.all([create('p', { body: '{"of":"first"}' }), commit(other, write, 5_000)]);
    expect((await readPlan(store, everyone, 'p'))?.body).toBe('{"of":"first"}');
    expect((await readPlan(other, everyone, 'p'))?.body).toBe('{"of":"other"}');
    expect(await replaceLive(other, {}, [])).toStartWith('other-plans-');
    expect(await replaceLive(store, {}, [])).toStartWith('planbase-plans-');
    const keys = await store.redis.keys('*');
    expect(keys.filter((key) => !/^\{(planbase|other)\}:/.test(key))).toEqual([]);
  } finally {
    closeStore(other);
  }
});
