/** The queues from which the history got its work in store format 2. No process runs here. */
import { beforeEach, expect, test } from 'bun:test';
import { deleteHistoryQueues } from '../../src/consumers/relay/former-queues.ts';
import { Names } from '../../src/names.ts';
import { listDeadLetters } from '../../src/store/dead-letters.ts';
import { hasQueueMark, upgradeStore } from '../../src/store/upgrade.ts';
import { atEnd } from '../support/at-end.ts';
import { onChannel } from '../support/broker.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { makeVhost } from '../support/vhost.ts';

const names = new Names(`test-${crypto.randomUUID().slice(0, 8)}`);
const { store } = await startRedis(freePort(), names);
const { redis } = store;
const vhost = await makeVhost(names.scope);
atEnd(vhost.remove);

const deps = { store, rabbitmqUrl: vhost.url, retryDelaysMs: [100] };
const queues = ['history', 'history.bulk', 'history.retry.100', 'history.dead'].map((name) =>
  names.queue(name),
);
const dead = names.queue('history.dead');
const plans = ['a', 'b', 'c'];

/** Returns the number of messages in a queue; undefined if there is no such queue. */
const countIn = (queue: string) =>
  onChannel((channel) => channel.checkQueue(queue), vhost.url).then(
    ({ messageCount }) => messageCount,
    () => undefined,
  );
const untilAllWait = () => until('all letters wait', 0, async () => (await countIn(dead)) === plans.length);
const listStored = async () => (await listDeadLetters(store, 'history', '0', 10)).map(({ plan }) => plan);
const isMarked = () => hasQueueMark(store, 'historyQueues');

async function createQueues(): Promise<void> {
  await onChannel(async (channel) => {
    for (const queue of queues) await channel.assertQueue(queue);
    await channel.purgeQueue(dead);
    for (const plan of plans)
      channel.sendToQueue(dead, Buffer.from(JSON.stringify({ plan, revision: '1', trace: '' })));
    await untilAllWait();
  }, vhost.url);
}

beforeEach(async () => {
  await redis.flushall();
  await redis.hset(names.state, { number: 1, born: 1, format: 2 });
  await upgradeStore(store);
});

test('after a conversion, the dead letters are moved to Redis, and the queues and the mark are deleted', async () => {
  await createQueues();
  await deleteHistoryQueues(deps);
  expect(await listStored()).toEqual(plans);
  expect(await Promise.all(queues.map(countIn))).toEqual(queues.map(() => undefined));
  expect(await isMarked()).toBe(false);
});

test('the mark is also removed if the queues are gone already', async () => {
  await onChannel((channel) => channel.deleteQueue(dead), vhost.url);
  await deleteHistoryQueues(deps);
  expect(await isMarked()).toBe(false);
});

test('without the mark, nobody looks for the queues', async () => {
  await redis.hdel(names.state, 'historyQueues');
  await createQueues();
  await deleteHistoryQueues(deps);
  expect([await countIn(dead), await listStored()]).toEqual([plans.length, []]);
});

test('the mark and every letter stay while Redis refuses the letters, and the next call moves them', async () => {
  await createQueues();
  await redis.config('SET', 'maxmemory', '1');
  const refused = deleteHistoryQueues(deps).finally(() => redis.config('SET', 'maxmemory', '0'));
  await expect(refused).rejects.toThrow();
  expect(await isMarked()).toBe(true);
  await untilAllWait();
  await deleteHistoryQueues(deps);
  expect((await listStored()).toSorted()).toEqual(plans);
});
