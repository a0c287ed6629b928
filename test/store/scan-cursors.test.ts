/** Each Redis process orders the members of a large hash or set in its own way, so a cursor is valid for only one. */
import { expect, spyOn, test } from 'bun:test';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { lossesIn } from '../../src/store/indexing/pipeline.ts';
import { failPlan } from '../../src/store/indexing/projection.ts';
import { readUnindexed } from '../../src/store/markets.ts';
import { atEnd } from '../support/at-end.ts';
import { startRedis } from '../support/redis.ts';
import { restartRedis } from '../support/restart-redis.ts';
import { claim, readPlans } from '../support/store.ts';
import { request } from './own-store.ts';

const plans = Array.from({ length: 1_500 }, (_, n) => `p${n}`);

async function startWithPlans() {
  const redis = await startRedis();
  await Promise.all(plans.map((plan) => commit(redis.store, request(plan, { operation: 'create' }), 60_000)));
  return redis;
}

async function reject(store, rejected: readonly string[]): Promise<void> {
  const snapshots = await readPlans(store, rejected);
  await Promise.all(snapshots.map((snapshot) => failPlan(store, snapshot, 'no good')));
}

const listFailed = (store) => store.redis.hkeys(store.names.key('failed'));

/** Fails all plans, and retries their first page. */
async function startRetry() {
  const redis = await startWithPlans();
  await reject(redis.store, plans);
  await lossesIn(redis.store).note('search.retry.1');
  expect((await listFailed(redis.store)).length).toBeWithin(1_000, plans.length);
  return redis;
}

async function retryRest(store): Promise<void> {
  for (let round = 0; round < 20; round++) await claim(store, 1, 60_000);
}

test('the retry of all failed plans leaves none out if Redis restarts between two pages', async () => {
  const { store } = await restartRedis(await startRetry());
  await retryRest(store);
  expect(await listFailed(store)).toEqual([]);
});

test('the retry of all failed plans ends, although the index rejects them again', async () => {
  const { store } = await startRetry();
  for (let round = 0; round < 20; round++) {
    await reject(store, await store.redis.zrange(store.names.key('pending'), 0, -1));
    await claim(store, 1, 60_000);
  }
  expect(await listFailed(store)).toHaveLength(plans.length);
});

test('the retry of all failed plans goes on if Redis refuses INFO', async () => {
  const { store } = await startRetry();
  await store.redis.call('ACL', 'SETUSER', 'default', '-info');
  await retryRest(store);
  expect(await listFailed(store)).toEqual([]);
});

test('a read of the unindexed plans leaves none out if Redis restarts between two pages', async () => {
  const redis = await startWithPlans();
  const reader = openStore(redis.url, redis.store.logger);
  atEnd(() => closeStore(reader));
  await untilReady(reader.redis, 60_000);
  const fcall = reader.redis.fcall.bind(reader.redis);
  let hasRestarted = false;
  spyOn(reader.redis, 'fcall').mockImplementation(async (...args) => {
    const cursor = args.at(-1);
    if (cursor !== '0' && !hasRestarted) {
      hasRestarted = true;
      await restartRedis(redis);
      await untilReady(reader.redis, 60_000);
    }
    return fcall(...args);
  });
  expect((await readUnindexed(reader, 'o')).size).toBe(plans.length);
  expect(hasRestarted).toBe(true);
});
