import { beforeEach, expect, test } from 'bun:test';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { checkDurability, listWarnings, requireDurable } from '../../src/store/durability.ts';
import { checkReadiness } from '../../src/store/reads.ts';
import { atEnd } from '../support/at-end.ts';
import { startRedis } from '../support/redis.ts';

const redis = await startRedis();
const { store } = redis;
// Redis does not stop while it writes its first append-only file.
atEnd(() => set('appendonly', 'no'));

const set = (name: string, value: string) => store.redis.config('SET', name, value);
beforeEach(async () => {
  await set('maxmemory-policy', 'noeviction');
  await set('appendonly', 'yes');
  await set('appendfsync', 'always');
  await set('no-appendfsync-on-rewrite', 'no');
  await set('maxmemory', '1gb');
});

test('accepts a Redis that syncs every write and evicts nothing', async () => {
  expect(await checkDurability(store)).toEqual({
    evictionPolicy: 'noeviction',
    isCluster: false,
    isAppendOnly: true,
    fsync: 'always',
    pausesFsync: false,
    hasMemoryLimit: true,
  });
  expect(listWarnings(await checkDurability(store))).toEqual([]);
  await requireDurable(store);
  await checkReadiness(store);
});

test('rejects eviction', async () => {
  await set('maxmemory-policy', 'volatile-lru');
  await expect(requireDurable(store)).rejects.toThrow('maxmemory-policy volatile-lru');
  await expect(checkReadiness(store)).rejects.toMatchObject({ code: 'unavailable', retryAfterS: 5 });
  await set('maxmemory-policy', 'noeviction');
  await checkReadiness(store);
});

test.each([
  ['appendfsync', 'everysec', 'Set appendfsync always'],
  ['appendfsync', 'no', 'appendfsync no'],
  ['appendonly', 'no', 'Set appendonly yes'],
  ['no-appendfsync-on-rewrite', 'yes', 'Set no-appendfsync-on-rewrite no'],
  ['maxmemory', '0', 'Set maxmemory'],
])('warns about the Redis setting %s %s', async (name, value, warning) => {
  await set(name, value);
  expect(listWarnings(await checkDurability(store))).toEqual([expect.stringContaining(warning)]);
  await requireDurable(store);
});

test('checks the eviction policy even if CONFIG is forbidden', async () => {
  await store.redis.call('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-config');
  const url = redis.url.replace('redis://', 'redis://limited:secret@');
  const limited = openStore(url, store.logger);
  try {
    await untilReady(limited.redis, 60_000);
    const durability = await checkDurability(limited);
    expect(durability).toMatchObject({ evictionPolicy: 'noeviction', isAppendOnly: true, fsync: undefined });
    expect(listWarnings(durability)).toEqual([expect.stringContaining('Redis refuses CONFIG GET')]);
    await set('maxmemory-policy', 'allkeys-random');
    await expect(requireDurable(limited)).rejects.toThrow('maxmemory-policy allkeys-random');
  } finally {
    closeStore(limited);
  }
});
