import { afterEach, expect, test } from 'bun:test';
import { mappingHash, properties } from '../../src/es/generation.ts';
import { abandonRebuild } from '../../src/store/indexing/rebuild.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { delayWrites } from '../support/elasticsearch-proxy.ts';
import { readDefinition, send } from '../support/indices.ts';
import { newPlan, startPlanbase } from '../support/own-planbase.ts';
import { freePort } from '../support/redis.ts';
import { expectFinished, type Rebuild, startRebuild, untilEnded, untilOnly } from './rebuilds.ts';

const planbase = await startPlanbase();
const { redis, roles } = planbase;
const known = await planbase.createNew(10);

afterEach(() => planbase.expectProjected(known));

/** Requests a rebuild while no search consumer is running. */
async function startWithoutConsumer(): Promise<Rebuild> {
  await roles['search-consumer'].stop();
  return startRebuild(planbase);
}

/** Runs a search consumer until it is killed at this step. */
async function runUntilKilled(step: string): Promise<void> {
  expect(await planbase.launch('search-consumer', { FAILPOINT: `kill ${step}` }).exited).toBeUndefined();
}

test('a rebuild needs no RabbitMQ', async () => {
  const rebuild = await startWithoutConsumer();
  const alone = planbase.launch('search-consumer', { RABBITMQ_URL: `amqp://127.0.0.1:${freePort()}` });
  const { plans } = await expectFinished(planbase, rebuild);
  expect(plans).toEqual({ total: known.length, left: 0 });
  await alone.stop();
  await planbase.replace('search-consumer');
});

test('fails a rebuild whose new index was removed, and continues indexing', async () => {
  const rebuild = await startWithoutConsumer();
  await runUntilKilled('after rebuild.begin');
  await send('DELETE', `/${rebuild.generation}`);
  await planbase.replace('search-consumer');
  const ended = await untilEnded(planbase, rebuild);
  expect(ended).toMatchObject({ outcome: 'failed', reason: expect.stringContaining(rebuild.generation) });
});

test('fails a rebuild if only the new index rejects a plan', async () => {
  const live = await planbase.index();
  const aboveInteger = 3_000_000_000;
  const plan = newPlan();
  const rejected = { ...plan, planCostShares: { ...plan.planCostShares, copay: aboveInteger } };
  expect((await planbase.create(rejected)).status).toBe(201);
  await planbase.untilState(rejected, 'searchable');
  const rebuild = await startWithoutConsumer();
  await send('PUT', `/${rebuild.generation}`, {
    settings: { ...(await readDefinition(live)).settings, index: { hidden: true, number_of_shards: 3 } },
    mappings: {
      dynamic: 'strict',
      _routing: { required: true },
      _meta: { hash: mappingHash },
      properties: { ...properties, copay: { type: 'integer' } },
    },
  });
  await planbase.replace('search-consumer');
  const ended = await untilEnded(planbase, rebuild);
  expect(ended).toMatchObject({ outcome: 'failed', rejections: { count: 1 } });
  expect(ended.rejections.items).toMatchObject([{ objectId: rejected.objectId }]);
  await untilOnly(planbase, live);
  await planbase.expectProjected([rejected]);
  expect(await planbase.deadLetters()).toEqual([]);
});

test('a rebuild makes progress while writing a plan takes longer than a claim on it', async () => {
  const rebuild = await startWithoutConsumer();
  // A repair first refreshes both indices.
  await requestRepairs(
    redis.store,
    known.slice(0, 3).map(({ objectId }) => objectId),
  );
  // A claim lasts six leases at first, which is shorter than a bulk and the refreshes of both indices.
  const slow = delayWrites(1_500);
  const env = { ELASTICSEARCH_URLS: slow.url, LEASE_MS: '1000' };
  const consumers = [planbase.launch('search-consumer', env), planbase.launch('search-consumer', env)];
  try {
    await expectFinished(planbase, rebuild);
  } finally {
    await Promise.all(consumers.map((consumer) => consumer.stop()));
    await planbase.replace('search-consumer');
  }
});

test.each(['after rebuild.create', 'after rebuild.swapAlias'])(
  'the live index does not change when a rebuild is abandoned %s',
  async (step) => {
    const live = await planbase.index();
    const rebuild = await startWithoutConsumer();
    await runUntilKilled(step);
    expect(await abandonRebuild(redis.store, rebuild.rebuildId, 'abandoned', 'a test')).toBe(true);
    await planbase.replace('search-consumer');
    expect(await untilEnded(planbase, rebuild)).toMatchObject({ outcome: 'abandoned', reason: 'a test' });
    await untilOnly(planbase, live);
  },
);
