import { expect, test } from 'bun:test';
import { Cache } from '../../src/store/cache/cache.ts';
import { readThroughCache } from '../../src/store/cache/read-through-cache.ts';
import { entry } from '../../src/store/feed/entry.fixture.ts';
import { startRedis } from '../support/redis.ts';
import { callerOf, startStore } from './own-store.ts';

const { store, create } = await startStore();

/** Returns a function that reads through a cache at position 10, which has revision 9 of `p`. */
function openCache(confirmedMs: number, behind = store) {
  const cache = new Cache(1_000_000);
  cache.restart({ position: 10, run: [], plans: [entry(9, 8, 'p')], sentMs: confirmedMs });
  return async (plan: string, { org = 'a.example', token = '', revalidate = false } = {}) =>
    readThroughCache({ ...behind, cache }, callerOf(org), plan, { token: token || undefined, revalidate });
}

test('a miss is cached, and a Change-Token beyond the cache is answered by Redis', async () => {
  const revision = await create('q', { org: 'a.example', body: '{"q":1}' });
  const newest = await create('r');
  const read = openCache(Number.POSITIVE_INFINITY);
  const unknown = `${Number(newest) + 1}`;
  await expect(read('q', { token: unknown })).rejects.toMatchObject({ code: 'malformed-parameter' });
  expect(await read('q')).toMatchObject({ body: '{"q":1}', revision, status: 'planbase; fwd=miss; stored' });
  expect(await read('q', { token: revision })).toEqual({
    body: '{"q":1}',
    revision,
    status: 'planbase; hit',
  });
  expect((await read('p', { token: '10' }))?.status).toBe('planbase; hit');
  expect((await read('q', { token: newest }))?.status).toBe('planbase; fwd=request');
});

test('while Redis is unreachable, a cached plan is returned with its age, unless it must be current', async () => {
  const redis = await startRedis();
  await redis.stop();
  const read = openCache(performance.now() - 60_000, redis.store);
  const { ageS = 0, ...stale } = (await read('p', { token: '10' })) ?? {};
  expect(ageS).toBeWithin(60, 600);
  expect(stale).toEqual({ body: 'p@9', revision: '9', status: `planbase; hit; ttl=${1 - ageS}` });
  for (const options of [{ revalidate: true }, { token: '11' }, { org: 'other.example' }])
    await expect(read('p', options)).rejects.toMatchObject({ code: 'unavailable' });
});
