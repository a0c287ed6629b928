import { expect, test } from 'bun:test';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

const redis = await startRedis();
const api = await startApi({ REDIS_URL: redis.url, COMMIT_DEADLINE_MS: '500' });
const admin = redis.store.redis;
const base = api.url;

const write = () => call('POST', '/v1/plans', { body: planNumber(unique()), base });
const read = () => call('GET', `/v1/plans/${unique()}`, { base });

async function expectUnavailable(request: () => Promise<Response>, retryAfter: string): Promise<void> {
  const response = await request();
  expect([response.status, response.headers.get('retry-after')]).toEqual([503, retryAfter]);
  expect(await response.json()).toMatchObject({ type: 'urn:planbase:problem:unavailable' });
}

test.each([
  ['no permission to call functions', ['ACL', 'SETUSER', 'default', '-fcall'], '30', [write, read]],
  ['no permission for a command of a function', ['ACL', 'SETUSER', 'default', '-hmget'], '30', [write, read]],
  ['no permission for the keys', ['ACL', 'SETUSER', 'default', 'resetkeys', '~other:*'], '30', [write, read]],
  ['a read-only replica', ['REPLICAOF', '127.0.0.1', '1'], '1', [write]],
  ['too few replicas', ['CONFIG', 'SET', 'min-replicas-to-write', '2'], '1', [write]],
] as const)(
  'the API responds with 503 to this state of Redis: %s',
  async (_name, [command, ...args], retryAfter, requests) => {
    expect((await write()).status).toBe(201);
    await admin.call(command, ...args);
    try {
      for (const request of requests) await expectUnavailable(request, retryAfter);
    } finally {
      await admin.call('ACL', 'SETUSER', 'default', '+@all', '~*');
      await admin.call('REPLICAOF', 'NO', 'ONE');
      await admin.call('CONFIG', 'SET', 'min-replicas-to-write', '0');
    }
    expect((await write()).status).toBe(201);
  },
);

test('a changed password is 503', async () => {
  await admin.call('CONFIG', 'SET', 'requirepass', 'secret');
  await admin.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
  try {
    for (const request of [write, read]) await expectUnavailable(request, '1');
  } finally {
    await admin.call('CONFIG', 'SET', 'requirepass', '');
  }
  await until('writes are possible again', 10_000, async () => (await write()).status === 201);
});
