import { afterAll, expect, test } from 'bun:test';
import { hasOwnPlans, writeExamples } from '../../cli/examples.ts';
import { openInstance } from '../../local/instance.ts';
import { api, call, token } from '../support/planbase.ts';
import { startRedis } from '../support/redis.ts';

const org = `examples-${crypto.randomUUID()}.example`;
const bearer = await token({ org, scope: 'plans:read plans:write' });
const headers = { authorization: `Bearer ${bearer}` };
const printed: string[] = [];
const write = () => {
  const target = { instance: openInstance('test', process.env), apiUrl: api, token: bearer };
  return writeExamples({ ...target, print: (text) => printed.push(text) }, new AbortController().signal);
};
const list = async (path: string) => {
  const answer = await call('GET', path, { headers });
  return (await answer.json()) as { items: { objectId: string }[]; total?: number };
};

afterAll(async () => {
  for (const { objectId } of (await list('/v1/plans?limit=100')).items)
    await call('DELETE', `/v1/plans/${objectId}`, { headers: { ...headers, 'if-match': '*' } });
});

test('the example plans become searchable, and are written once', async () => {
  await write();
  await write();
  expect(printed).toEqual([
    'examples/plans.csv: 12 plans were written',
    'examples/plans.csv: 0 plans were written, 12 already existed',
  ]);
  for (;;) {
    if ((await list('/v1/plans?include=total')).total === 12) break;
    await Bun.sleep(100);
  }
});

test('plans of any organization that are no examples are found', async () => {
  const redis = await startRedis();
  const { names, redis: client } = redis.store;
  const reading = { instance: openInstance('test', process.env), token: bearer, print: () => {} };
  const isOwn = () => hasOwnPlans({ redisUrl: redis.url, names }, reading);
  expect(await isOwn()).toBe(false);
  for (const { objectId } of (await list('/v1/plans?limit=100')).items)
    await client.zadd(names.key('plans'), 1, objectId);
  expect(await isOwn()).toBe(false);
  await client.zadd(names.key('plans'), 2, 'own');
  expect(await isOwn()).toBe(true);
});
