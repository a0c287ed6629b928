import { expect, test } from 'bun:test';
import { once } from 'node:events';
import { takeLease } from '../../src/store/indexing/changes.ts';
import { LeaseWatch } from '../../src/store/indexing/lease-watch.ts';
import { startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';

const { store } = await startRedis();

async function watchFreeLease(name: string): Promise<LeaseWatch> {
  const watch = new LeaseWatch(store, name);
  expect({ first: await watch.hasStayedFree(), second: await watch.hasStayedFree() }).toEqual({
    first: false,
    second: true,
  });
  return watch;
}

test('a lease that was taken and released between two checks does not count as having stayed free', async () => {
  const watch = await watchFreeLease('brief');
  await takeLease(store, 'brief', 'other', 1);
  await until(
    'the lease is free',
    60_000,
    async () => !(await store.redis.exists(store.names.key('lease:brief'))),
  );
  expect(await watch.hasStayedFree()).toBe(false);
  expect(await watch.hasStayedFree()).toBe(true);
});

test('a long lease is in use, even without a renewal', async () => {
  const watch = await watchFreeLease('long');
  await takeLease(store, 'long', 'other', 600_000);
  await watch.hasStayedFree();
  expect(await watch.hasStayedFree()).toBe(false);
});

test('a new connection cannot tell that a lease has stayed free', async () => {
  const watch = await watchFreeLease('unseen');
  store.redis.disconnect(true);
  await once(store.redis, 'ready');
  expect(await watch.hasStayedFree()).toBe(false);
});
