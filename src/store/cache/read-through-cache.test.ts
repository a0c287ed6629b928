import { expect, test } from 'bun:test';
import { Failure } from '../../lib/failure.ts';
import { Names } from '../../names.ts';
import type { Store } from '../connection.ts';
import { entry } from '../feed/entry.fixture.ts';
import { Cache } from './cache.ts';
import { readThroughCache } from './read-through-cache.ts';

const fail = () => Promise.reject(new Failure('unavailable', 'No answer.'));
const unreachable = { fcall: fail, hget: fail };

/** Returns a function that reads through a cache at position 10, which has revision 9 of `p`. */
function openCache(confirmedMs: number, redis: object) {
  const cache = new Cache(1_000_000);
  cache.restart({ position: 10, run: [], plans: [entry(9, 8, 'p')], sentMs: confirmedMs });
  const store = { cache, redis, names: new Names() } as Store;
  return async (plan: string, { org = 'a.example', token = '', revalidate = false } = {}) =>
    readThroughCache(store, { org, all: false }, plan, { token: token || undefined, revalidate });
}

test('a miss is cached, and a Change-Token beyond the cache is answered by Redis', async () => {
  const redis = { hget: async () => '12', fcall: async () => ['q', '{}', '11', 'a.example'] };
  const read = openCache(Number.POSITIVE_INFINITY, redis);
  await expect(read('q', { token: '13' })).rejects.toMatchObject({ code: 'malformed-parameter' });
  expect((await read('q'))?.status).toBe('planbase; fwd=miss; stored');
  expect((await read('q', { token: '11' }))?.status).toBe('planbase; hit');
  expect((await read('p', { token: '10' }))?.status).toBe('planbase; hit');
  expect((await read('q', { token: '12' }))?.status).toBe('planbase; fwd=request');
});

test('while Redis is unreachable, a cached plan is returned with its age, unless it must be current', async () => {
  const read = openCache(performance.now() - 60_000, unreachable);
  const { ageS = 0, ...stale } = (await read('p', { token: '10' })) ?? {};
  expect(ageS).toBeWithin(60, 600);
  expect(stale).toEqual({ body: 'p@9', revision: '9', status: `planbase; hit; ttl=${1 - ageS}` });
  for (const options of [{ revalidate: true }, { token: '11' }, { org: 'other.example' }])
    await expect(read('p', options)).rejects.toMatchObject({ code: 'unavailable' });
});
