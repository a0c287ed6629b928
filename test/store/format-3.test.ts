/** The conversion of format 3, which reserved removed IDs. test/upgrade/ opens recorded stores. */
import { describe, expect, test } from 'bun:test';
import { takeLease, trim } from '../../src/store/indexing/changes.ts';
import { shareSettings, watchSharedSettings } from '../../src/store/shared-settings.ts';
import { readFormat, upgradeStore } from '../../src/store/upgrade.ts';
import { readStream } from '../support/store.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store, create } = await startStore();
const { redis, names } = store;

const reservations = ['reserved', 'reserved:ends'].map((name) => names.key(name));

test('the conversion keeps the plans, and drops the reservations', async () => {
  await create('p', { body: '{}' });
  await redis.hset(reservations[0], 'removed', '1 example.com');
  await redis.zadd(reservations[1], 1, 'removed');
  await redis.hset(names.state, 'format', 3);
  expect(await Promise.all([upgradeStore(store), upgradeStore(store)])).toEqual([4, 4]);
  expect(await redis.exists(reservations)).toBe(0);
  expect(await redis.hexists(names.state, 'historyQueues')).toBe(0);
  expect((await readStream(store)).map(({ body }) => body)).toEqual(['{}']);
});

describe.each([2, 3])('until a store of format %d is converted,', (format) => {
  test('only a backup can write to it, to take its lease', async () => {
    await create('p');
    await redis.hset(names.state, 'format', format);
    await expect(create('q')).rejects.toThrow('being upgraded');
    await expect(trim(store, 0)).rejects.toThrow(`FORMAT ${format}`);
    await expect(shareSettings(store, 'api', {})).rejects.toThrow();
    await expect(takeLease(store, 'sweeper', 'a', 1_000)).rejects.toThrow(`FORMAT ${format}`);
    expect(await takeLease(store, 'backup', 'a', 1_000)).toBe(true);
    expect(await readFormat(store)).toBe(format);
  });
});

test('a process that starts before the conversion shares its settings afterward', async () => {
  await redis.hset(names.state, { number: 1, born: 1, format: 3 });
  watchSharedSettings(store, 'api', { A: '1' });
  expect(await readFormat(store)).toBe(3);
  await upgradeStore(store);
  await until(
    'the settings are stored',
    30_000,
    async () => (await redis.exists(names.key('settings'))) === 1,
  );
});
