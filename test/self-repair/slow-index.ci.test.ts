import { expect, test } from 'bun:test';
import { limitElasticsearch } from '../../workshop/bench/harness/limited-elasticsearch.ts';
import { atEnd } from '../support/at-end.ts';
import { failPlan, failRefreshes, limitBulks, refuseThenDelay } from '../support/elasticsearch-proxy.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { elasticsearch, until } from '../support/planbase.ts';

const planbase = await startPlanbase({ ANTI_ENTROPY_MS: '3600000' });
const { names, roles } = planbase;
const { redis } = planbase.redis.store;

async function restart(role, env) {
  await roles[role].stop();
  return planbase.replace(role, env);
}

/** Creates a plan whose change is never announced. */
async function createWithoutMessage() {
  await planbase.untilAnnounced();
  await roles.relay.stop();
  const [plan] = await planbase.createNew(1);
  await redis.xgroup('SETID', names.changes, 'relay', '$');
  await planbase.replace('relay');
  return plan;
}

test('each plan of an endless backlog is written once, and one whose message was lost is still indexed', async () => {
  // At five plans per second, each plan waits twice as long as SWEEP_AFTER_MS.
  const backlog = 40;
  const proxy = limitElasticsearch(elasticsearch, 40);
  atEnd(proxy.stop);
  const env = { ELASTICSEARCH_URLS: proxy.url, SWEEP_AFTER_MS: '4000', BATCH_PLANS: '10' };
  await restart('search-consumer', env);
  const other = await planbase.start('search-consumer', env);
  let written = (await planbase.createNew(backlog)).length;
  const lost = await createWithoutMessage();
  await until('the lost plan is searchable after many writes', waitMs, async () => {
    written += (await planbase.createNew(backlog - (await redis.zcard(names.key('pending'))))).length;
    return written > 3 * backlog && (await planbase.indexing(lost.objectId)) === 'searchable';
  });
  await planbase.expectConsistent();
  await other.stop();
  expect(proxy.documents.ratio).toBeLessThanOrEqual(1.05);
}, 300_000);

test('a plan that always fails does not keep a plan with a lost message waiting', async () => {
  const stuck = newPlan();
  const proxy = failPlan(stuck.objectId);
  await restart('search-consumer', { ELASTICSEARCH_URLS: proxy.url });
  await planbase.create(stuck);
  await until('the plan has failed', waitMs, async () => proxy.failed() > 0);
  const lost = await createWithoutMessage();
  await until('the lost plan is searchable', waitMs, async () => {
    await planbase.create(newPlan(), { prefer: 'wait=5' });
    return (await planbase.indexing(lost.objectId)) === 'searchable';
  });
  proxy.recover();
  await planbase.untilAtRest();
}, 300_000);

test('the plans of a consumer that never finishes its batch are claimed by another one', async () => {
  const proxy = failRefreshes();
  await restart('search-consumer', { ELASTICSEARCH_URLS: proxy.url });
  const [plan] = await planbase.createNew(1);
  await until('the consumer is stuck', waitMs, async () => proxy.failed() > 1);
  const other = await planbase.start('search-consumer');
  await planbase.untilState(plan, 'searchable');
  proxy.recover();
  await other.stop();
}, 300_000);

test('the history shrinks its bulks below the limit of a proxy, and grows them again', async () => {
  await restart('search-consumer');
  await planbase.untilAtRest();
  await roles['history-consumer'].stop();
  await planbase.createNew(120);
  const proxy = limitBulks(20_000, 413);
  const history = await planbase.replace('history-consumer', { ELASTICSEARCH_URLS: proxy.url });
  await planbase.expectConsistent();
  expect(proxy.failed()).toBeGreaterThan(0);
  const sizes = history.log().flatMap(({ entries }) => entries?.length ?? []);
  expect(sizes).not.toEqual(sizes.toSorted((a, b) => b - a));
}, 300_000);

test('the history grows small bulks again although every request is slow', async () => {
  await roles['history-consumer'].stop();
  await planbase.createNew(16);
  const { url } = refuseThenDelay(3, 600);
  const history = await planbase.replace('history-consumer', { ELASTICSEARCH_URLS: url, LEASE_MS: '1000' });
  await planbase.untilAtRest();
  const sizes = history.log().flatMap(({ entries }) => entries?.length ?? []);
  expect(sizes.slice(0, 3)).toEqual([2, 3, 4]);
}, 300_000);
