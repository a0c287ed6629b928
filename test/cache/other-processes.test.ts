import { expect, test } from 'bun:test';
import { scrape } from '../support/metrics.ts';
import { authorize, token, until } from '../support/planbase.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';
import { create, read, remove, replace, untilCached } from './plans.ts';

/* Writes through one API process reach the cache of another before the next read there. */
const redis = await startRedis();
const [here, there] = await Promise.all([
  startApi({ REDIS_URL: redis.url }),
  startApi({ REDIS_URL: redis.url }),
]);

test('writes through another process reach the cache before a read requests them', async () => {
  const cached = async (url: string) => (await scrape(url)).value('planbase_cache_plans') ?? 0;
  const before = await cached(there.url);
  const written = await Promise.all(Array.from({ length: 50 }, () => create(here.url)));
  await until('the cache has the plans', 30_000, async () => (await cached(there.url)) === before + 50);
  for (const each of written.slice(0, 10)) await remove(here.url, each);
  // A process fills its cache before it is ready.
  const late = await startApi({ REDIS_URL: redis.url });
  expect(await cached(late.url)).toBeGreaterThanOrEqual(40);
});

test('a process sees its own writes immediately, including deletes', async () => {
  for (let count = 0; count < 50; count++) {
    const written = await create(here.url);
    expect((await read(here.url, written.path)).status).toBe(200);
    const elsewhere = await replace(there.url, written, 'elsewhere');
    const replaced = await replace(here.url, written, 'here');
    const found = await read(here.url, written.path);
    expect(found.revision).toBe(Number(replaced.revision));
    expect(Number(replaced.revision)).toBeGreaterThan(Number(elsewhere.revision));
    await remove(here.url, written);
    expect((await read(here.url, written.path)).status).toBe(404);
  }
});

test('no-cache and If-Match bypass the cache', async () => {
  const { path, revision } = await create(here.url);
  await untilCached(there.url, path);
  for (const directive of ['no-cache', 'max-age=0', 'no-store, No-Cache']) {
    const found = await read(there.url, path, { 'cache-control': directive });
    expect(found).toMatchObject({ status: 200, cacheStatus: 'planbase; fwd=request' });
  }
  expect((await read(there.url, path, { 'if-match': `"${revision}"` })).cacheStatus).toBe(
    'planbase; fwd=request',
  );
  expect((await read(there.url, path, { 'if-match': '"1"' })).status).toBe(412);
  const known = await read(there.url, path, { 'if-none-match': `"${revision}"` });
  expect(known).toMatchObject({ status: 304, body: '' });
});

test('cached plans are visible only to their own organization', async () => {
  const { path } = await create(here.url);
  await untilCached(there.url, path);
  const others = await authorize({ org: 'other.example' });
  expect((await read(there.url, path, others)).status).toBe(404);
  const admin = await token({ org: 'other.example', scope: 'plans:read plans:admin' });
  const byAdmin = await read(there.url, path, { authorization: `Bearer ${admin}` });
  expect(byAdmin.status).toBe(200);
});
