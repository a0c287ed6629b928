import { expect, test } from 'bun:test';
import { failFlushes } from '../support/elasticsearch-proxy.ts';
import { createIndexed, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';

const proxy = failFlushes();
const planbase = await startPlanbase({ ELASTICSEARCH_URLS: proxy.url });
const { names } = planbase;
const { redis } = planbase.redis.store;
/** The proxy fails every flush. Its own count would include the one before a new index gets replicas. */
const countFlushes = () =>
  planbase.roles['search-consumer'].log().filter(({ msg }) => msg === 'flush failed').length;
const endMinute = () => redis.del(names.key('lease:flush'));

/** Waits until anti-entropy has seen every write. A shard's global checkpoint can lag by a check. */
async function untilChecked() {
  for (let checks = 0; checks < 4; checks++) {
    await redis.del(names.key('drift'));
    await until('a check has ended', waitMs, async () => (await redis.exists(names.key('drift'))) === 1);
  }
}

test('anti-entropy flushes only after writes, at most once a minute, and goes on if that fails', async () => {
  await untilChecked();
  expect(countFlushes()).toBe(0);
  await createIndexed(planbase);
  await until('a flush is tried', waitMs, async () => countFlushes() > 0);
  await createIndexed(planbase);
  await untilChecked();
  expect(countFlushes()).toBe(1);

  await endMinute();
  await createIndexed(planbase);
  await until('the next flush is tried', waitMs, async () => countFlushes() > 1);
}, 300_000);
