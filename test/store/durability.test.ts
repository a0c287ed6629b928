import { beforeEach, expect, test } from 'bun:test';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { dropDeadLetter } from '../../src/store/dead-letters.ts';
import { writeDrugNames } from '../../src/store/drugs.ts';
import { checkDurability, listWarnings, requireIndexable } from '../../src/store/durability.ts';
import { writeDeclaration } from '../../src/store/markets.ts';
import { requireWritable } from '../../src/store/persistence.ts';
import { checkReadiness, readPlan } from '../../src/store/reads.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { everyone, request, startStore } from './own-store.ts';

const { redis, store, create, send, transact } = await startStore();

const set = (name: string, value: string) => store.redis.config('SET', name, value);
const untilWritable = () =>
  until('writes are accepted', 60_000, () => requireWritable(store).then(() => true));
const refused = (text: string) => ({ code: 'unavailable', detail: expect.stringContaining(text) });

beforeEach(async () => {
  await set('maxmemory-policy', 'noeviction');
  await set('appendonly', 'yes');
  await set('appendfsync', 'always');
  await set('no-appendfsync-on-rewrite', 'no');
  await set('maxmemory', '1gb');
  await untilWritable();
});

test('accepts a Redis that syncs every write and evicts nothing', async () => {
  expect(await checkDurability(store)).toEqual({
    evictionPolicy: 'noeviction',
    isCluster: false,
    isAppendOnly: true,
    isWritingFirstFile: false,
    fsync: 'always',
    pausesFsync: false,
    hasMemoryLimit: true,
  });
  expect(listWarnings(await checkDurability(store))).toEqual([]);
  await requireIndexable(store);
  await checkReadiness(store);
});

test.each([
  ['maxmemory-policy', 'volatile-lru', '--maxmemory-policy noeviction'],
  ['appendfsync', 'everysec', '--appendfsync always'],
  ['appendonly', 'no', '--appendonly yes --appendfsync always'],
])('refuses every write with the Redis setting %s %s, but no read', async (name, value, remedy) => {
  await create('kept');
  await set(name, value);
  await checkDurability(store);
  const before = await store.redis.hgetall(store.names.state);
  for (const write of [
    () => create('new'),
    () => send('kept', { operation: 'delete', ifMatch: '*' }),
    () => transact([['new']]),
    () => transact([['kept', { operation: 'delete' }]]),
    () => writeDeclaration(store, { org: 'o', state: 'TX', planYear: 2027 }, { benchmarkPlans: [] }),
    () => writeDrugNames(store, 'o', { items: [] }),
    () => dropDeadLetter(store, 'letter'),
  ])
    await expect(write()).rejects.toMatchObject(refused(remedy));
  expect(await store.redis.hgetall(store.names.state)).toEqual(before);
  expect(await readPlan(store, everyone, 'kept')).toMatchObject({ body: '{}' });
  await checkReadiness(store);
});

test('no process starts on a new store that refuses writes, and no indexing on one that evicts', async () => {
  await set('appendfsync', 'no');
  await expect(requireIndexable(store)).rejects.toThrow('appendfsync no');
  await expect(checkReadiness(store)).rejects.toMatchObject(refused('appendfsync no'));
  await set('appendfsync', 'always');
  await checkReadiness(store);
  await create('kept');
  await set('appendfsync', 'no');
  await requireIndexable(store);
  await set('maxmemory-policy', 'volatile-lru');
  await expect(requireIndexable(store)).rejects.toThrow('maxmemory-policy volatile-lru');
});

test("asks for a backup if Redis has another program's data, in any database", async () => {
  await set('appendonly', 'no');
  expect(await checkDurability(store)).toMatchObject({ hasData: false });
  await store.redis.set('other', '');
  await expect(requireWritable(store)).rejects.toThrow('planbase backup');
  await store.redis.move('other', 1);
  await expect(requireWritable(store)).rejects.toThrow('planbase backup');
});

test('refuses writes until the first append-only file is complete, but not during later rewrites', async () => {
  await create('kept');
  await set('appendonly', 'no');
  await checkDurability(store);
  // Each key now takes a minute to save.
  await set('rdb-key-save-delay', '60000000');
  await set('appendonly', 'yes');
  await expect(create('early')).rejects.toMatchObject(refused('first append-only file'));
  await set('appendonly', 'no');
  await set('rdb-key-save-delay', '0');
  await set('appendonly', 'yes');
  await untilWritable();
  await set('rdb-key-save-delay', '60000000');
  await store.redis.bgrewriteaof();
  await checkDurability(store);
  await create('late');
  await set('appendonly', 'no');
  await set('rdb-key-save-delay', '0');
});

test('checks each server that takes over, before the first write to it', async () => {
  const port = freePort();
  let server = await startRedis(port);
  const client = openStore(server.url, store.logger);
  const write = (plan: string) => commit(client, request(plan, { operation: 'create' }), 60_000);
  async function replaceServer(options) {
    const closed = new Promise((resolve) => client.redis.once('close', resolve));
    await Promise.all([server.stop(), closed]);
    server = await startRedis(port, undefined, options);
  }
  try {
    expect(await write('first')).toMatchObject({ outcome: 'committed' });
    await replaceServer(['--appendonly', 'no']);
    await expect(write('second')).rejects.toMatchObject(refused('no append-only file'));
    expect(await server.store.redis.dbsize()).toBe(0);
    await replaceServer([]);
    expect(await write('third')).toMatchObject({ outcome: 'committed' });
  } finally {
    closeStore(client);
  }
});

test('a command that keeps writing notices a changed setting', async () => {
  await set('appendfsync', 'no');
  const isRefused = (error) => error.detail.includes('appendfsync no');
  await until('a write is refused', 60_000, () => create(crypto.randomUUID()).then(() => false, isRefused));
});

test('refuses a Redis that does not sync during a rewrite', async () => {
  await set('no-appendfsync-on-rewrite', 'yes');
  await checkDurability(store);
  await expect(requireWritable(store)).rejects.toThrow('--no-appendfsync-on-rewrite no');
});

test('warns about a Redis without a memory limit', async () => {
  await set('maxmemory', '0');
  expect(listWarnings(await checkDurability(store))).toEqual([expect.stringContaining('Set maxmemory')]);
  await requireWritable(store);
});

test('accepts a Redis that forbids CONFIG, and still checks its eviction policy', async () => {
  await store.redis.call('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-config');
  const url = redis.url.replace('redis://', 'redis://limited:secret@');
  const limited = openStore(url, store.logger);
  try {
    await untilReady(limited.redis, 60_000);
    const durability = await checkDurability(limited);
    expect(durability).toMatchObject({ evictionPolicy: 'noeviction', isAppendOnly: true, fsync: undefined });
    expect(listWarnings(durability)).toEqual([expect.stringContaining('Redis refuses CONFIG GET')]);
    await requireWritable(limited);
    await set('maxmemory-policy', 'allkeys-random');
    await expect(requireIndexable(limited)).rejects.toThrow('maxmemory-policy allkeys-random');
  } finally {
    closeStore(limited);
  }
});
