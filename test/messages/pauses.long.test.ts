import { expect, test } from 'bun:test';
import { blockIndex } from '../support/indices.ts';
import { scrape } from '../support/metrics.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { freePort } from '../support/redis.ts';

const planbase = await startPlanbase();
const { names, redis, roles } = planbase;
const listPaused = async () => (await planbase.pipeline()).pauses.map(({ part }) => part);
const untilPaused = (part: string) =>
  until(`${part} is paused`, waitMs, async () => (await listPaused()).includes(part));
const untilResumed = () =>
  until('no pause is reported', waitMs, async () => (await listPaused()).length === 0);

test('a consumer pauses while its index is read-only, without creating dead letters', async () => {
  const consumer = roles['search-consumer'];
  const logStart = consumer.log().length;
  const unblock = await blockIndex(await planbase.index());
  const plan = newPlan();
  await planbase.create(plan);
  await untilPaused('search-consumer');
  const { pauses } = await planbase.pipeline();
  expect(pauses[0]?.reason).toContain('read-only-allow-delete block');
  const readMetric = async (name: string) =>
    (await scrape(consumer.url)).value(name, { part: 'search-consumer' });
  expect(await readMetric('planbase_paused')).toBe(1);
  expect(await planbase.indexing(plan.objectId)).toBe('pending');
  // The history uses another index and continues.
  await until(
    'the history has the revision',
    waitMs,
    async () => (await planbase.pipeline()).history.pending === 0,
  );

  await unblock();
  await planbase.expectProjected([plan]);
  await untilResumed();
  expect(await planbase.deadLetters()).toEqual([]);
  expect([await readMetric('planbase_paused'), await readMetric('planbase_pauses_total')]).toEqual([0, 1]);
  expect(await readMetric('planbase_paused_seconds_total')).toBeGreaterThan(0);
  const messages = () =>
    consumer
      .log()
      .slice(logStart)
      .filter(({ part }) => part === 'search-consumer')
      .map(({ msg }) => msg)
      .filter((message) => message === 'paused' || message === 'resumed');
  // Log lines are buffered.
  await until('both lines are in the log', waitMs, async () => messages().length > 1);
  expect(messages()).toEqual(['paused', 'resumed']);
});

test('reads with a Change-Token are 503 while consumers are paused, and paused processes stop without traces', async () => {
  const unblock = await Promise.all([blockIndex(await planbase.index()), blockIndex(names.history)]);
  const plan = newPlan();
  const created = await planbase.create(plan);
  await untilPaused('search-consumer');
  await untilPaused('history-consumer');
  const headers = { 'change-token': created.headers.get('change-token') ?? '' };
  const reads = await Promise.all([
    planbase.request('GET', '/v1/plans', undefined, headers),
    planbase.request('GET', `/v1/plans/${plan.objectId}/revisions`, undefined, headers),
    planbase.request('POST', '/v1/search', {}, headers),
  ]);
  for (const read of reads) expect([read.status, read.headers.get('retry-after')]).toEqual([503, '1']);
  const unused = `127.0.0.1:${freePort()}`;
  const disconnected = [
    planbase.launch('relay', { RABBITMQ_URL: `amqp://${unused}` }),
    planbase.launch('search-consumer', { ELASTICSEARCH_URLS: `http://${unused}` }),
  ];
  await until('all four processes are paused', waitMs, async () => {
    const processes = (await planbase.pipeline()).pauses.map(({ process }) => process);
    return new Set(processes).size === 4;
  });
  const stopped = ['relay', 'search-consumer', 'history-consumer'] as const;
  const processes = [...disconnected, ...stopped.map((role) => roles[role])];
  await Promise.all(processes.map((each) => each.stop()));
  expect(await Promise.all(processes.map(({ exited }) => exited))).toEqual([0, 0, 0, 0, 0]);
  expect(await listPaused()).toEqual([]);
  const leases = await redis.store.redis.keys(`${names.key('lease:')}*`);
  // The leases for declaring queues, flushing, and reporting a backlog are never released. They expire.
  expect(leases.filter((key) => !/:(topology|flush|backlog)$/.test(key))).toEqual([]);
  for (const undo of unblock) await undo();
  for (const role of stopped) await planbase.replace(role);
  await planbase.expectProjected([plan]);
});

test('paused consumers clear their pauses when they detect another store', async () => {
  const id = (await redis.store.redis.hget(names.state, 'store')) ?? '';
  const unblock = await Promise.all([blockIndex(await planbase.index()), blockIndex(names.history)]);
  const plan = newPlan();
  await planbase.create(plan);
  await untilPaused('search-consumer');
  await untilPaused('history-consumer');
  await redis.store.redis.hset(names.state, 'store', 'another');
  await until(
    'no pause is left',
    waitMs,
    async () => (await redis.store.redis.hlen(names.key('pauses'))) === 0,
  );
  for (const role of ['search-consumer', 'history-consumer'] as const) {
    expect((await scrape(roles[role].url)).value('planbase_paused')).toBe(0);
  }
  await redis.store.redis.hset(names.state, 'store', id);
  for (const undo of unblock) await undo();
  await planbase.expectProjected([plan]);
});
