import { expect, test } from 'bun:test';
import { untilOnly } from '../rebuild/rebuilds.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';

const planbase = await startPlanbase();
const { names, redis, roles } = planbase;

test('a process that starts with an empty Redis waits for running ones, and only newer plans exist then', async () => {
  const before = newPlan();
  expect((await planbase.create(before)).status).toBe(201);
  await planbase.expectProjected([before]);
  for (const role of Object.values(roles)) role.signal('SIGSTOP');
  await redis.store.redis.flushall();
  const late = planbase.launch('search-consumer');
  await until('the process reports the empty Redis', waitMs, async () => {
    const response = await fetch(`${late.url}/readyz`);
    const { detail = '' } = (await response.json()) as { detail?: string };
    return response.status === 503 && detail.includes('This Redis is empty');
  });
  expect(await redis.store.redis.exists(names.state)).toBe(0);
  for (const role of Object.values(roles)) role.signal('SIGCONT');
  await until('the process is ready', waitMs, async () => (await fetch(`${late.url}/readyz`)).ok);
  const plan = newPlan();
  // The API notices the new state on its own, maybe after the consumer.
  await until('the API accepts a plan', waitMs, async () => (await planbase.create(plan)).status === 201);
  await planbase.expectProjected([plan]);
  expect(await planbase.readDocuments(before.objectId)).toEqual([]);
  expect((await planbase.request('GET', `/v1/plans/${before.objectId}/revisions`)).status).toBe(404);
  await untilOnly(planbase, await planbase.index());
  await planbase.expectConsistent();
});
