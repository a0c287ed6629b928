import { expect, test } from 'bun:test';
import { runCommand } from '../support/command.ts';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { launchRole, startApi } from '../support/role.ts';

const [redis, other] = [await startRedis(), await startRedis()];
await redis.store.redis.hset(redis.store.names.state, 'store', 'the-first');
const first = await startApi({ REDIS_URL: redis.url });
const API_PORT = new URL(first.url).port;

test('an API process does not share the port of another store', async () => {
  const env = {
    REDIS_URL: other.url,
    API_PORT,
    API_HOST: '127.0.0.1',
    ELASTICSEARCH_URLS: `http://127.0.0.1:${freePort()}`,
  };
  for (const id of ['', 'the-second']) {
    if (id !== '') await other.store.redis.hset(other.store.names.state, 'store', id);
    const { code, errors } = await runCommand(['api'], env);
    const own = id || 'new';
    expect([code, errors]).toEqual([
      1,
      expect.stringContaining(`another store (the-first); this one is ${own}`),
    ]);
    expect(errors).toContain('Set API_PORT');
  }
});

test('an API process of the same store takes over the port', async () => {
  const body = planNumber(unique());
  expect((await call('POST', '/v1/plans', { base: first.url, body })).status).toBe(201);
  const second = launchRole('api', { REDIS_URL: redis.url, API_PORT });
  await until('the second process listens', 60_000, async () =>
    second.log().some(({ msg }) => msg === 'ready'),
  );
  await first.stop();
  const read = await call('GET', `/v1/plans/${body.objectId}`, { base: first.url });
  expect(read.status).toBe(200);
  await second.stop();
});
