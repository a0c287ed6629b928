import { expect, test } from 'bun:test';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { listIds } from '../support/plans.ts';

const planbase = await startPlanbase();

/** Counts the consumers that wait to hear of searches. Only those collect changes for longer. */
async function countListeners(): Promise<unknown> {
  const [, count] = await planbase.redis.store.redis.pubsub('NUMSUB', planbase.names.key('looks'));
  return count;
}

/** Writes a plan, and waits until Elasticsearch finds it, without telling the API that anybody looks. */
async function writeUnseen(): Promise<void> {
  const plan = newPlan();
  expect((await planbase.create(plan)).status).toBe(201);
  await until('Elasticsearch finds the plan', waitMs, async () => {
    return (await planbase.readDocuments(plan.objectId)).length === listIds(plan).length;
  });
}

test('by default, a consumer refreshes the index whether or not anybody looks', async () => {
  await writeUnseen();
  expect(await countListeners()).toBe(0);
});

test('with IDLE_REFRESH_MS, a consumer listens for searches, and still refreshes without any', async () => {
  await planbase.roles['search-consumer'].stop();
  await planbase.replace('search-consumer', { IDLE_REFRESH_MS: '1000' });
  await until('the consumer listens', waitMs, async () => (await countListeners()) === 1);
  await writeUnseen();
});
