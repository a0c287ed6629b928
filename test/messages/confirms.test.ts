/** A message is given up only once it is safe somewhere else. No process runs here that could make up for its loss. */
import { expect, test } from 'bun:test';
import { BatchBuffer } from '../../src/consumers/batch-buffer.ts';
import { drain } from '../../src/consumers/dead-letters/drain.ts';
import { announce, Broker } from '../../src/consumers/queues/broker.ts';
import { deadLetter, leaveToClaims } from '../../src/consumers/queues/retry-later.ts';
import { subscribe } from '../../src/consumers/queues/subscribe.ts';
import { deadQueue, declarations } from '../../src/consumers/queues/topology.ts';
import { Metrics } from '../../src/metrics/metrics.ts';
import { measurePauses } from '../../src/metrics/pauses.ts';
import { Names } from '../../src/names.ts';
import { listDeadLetters } from '../../src/store/dead-letters.ts';
import { readPauses } from '../../src/store/indexing/pauses.ts';
import { lossesIn } from '../../src/store/indexing/pipeline.ts';
import { filterPendingRepairs } from '../../src/store/indexing/repair.ts';
import { atEnd } from '../support/at-end.ts';
import { onChannel, send } from '../support/broker.ts';
import { cutAfter } from '../support/proxy.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { makeVhost } from '../support/vhost.ts';

const names = new Names(`test-${crypto.randomUUID().slice(0, 8)}`);
const { store } = await startRedis(freePort(), names);
const { logger } = store;
const vhost = await makeVhost(names.scope);
atEnd(vhost.remove);

/** While this is true, the record of lost queues takes no entry. */
let isRedisFailing = false;

async function openBroker(rabbitmqUrl: string): Promise<Broker> {
  const record = lossesIn(store);
  const note = (queue: string) =>
    isRedisFailing ? Promise.reject(new Error('not now')) : record.note(queue);
  const settings = { retryDelaysMs: [], prefetch: 10, brokerHeartbeatS: 600, topologyCheckMs: 600_000 };
  const broker = await Broker.open({ ...settings, names, rabbitmqUrl, logger, losses: { ...record, note } });
  atEnd(() => broker.close());
  return broker;
}

const broker = await openBroker(vhost.url);
const changes = ['a', 'b', 'c'].map((plan) => ({ plan, revision: '1', trace: '' }));
const countDead = () =>
  onChannel(async (channel) => (await channel.checkQueue(names.queue(deadQueue))).messageCount, vhost.url);

test('an announcement fails if the connection ends before the broker has confirmed it', async () => {
  const url = new URL(vhost.url);
  url.port = new URL((await cutAfter(new URL(vhost.url), 'unconfirmed')).url).port;
  const announcing = announce(await openBroker(url.href), [{ ...changes[0], plan: 'unconfirmed' }], 'quick');
  await expect(announcing).rejects.toThrow();
});

test('a message comes again, as a repetition, if one of its three changes was not acknowledged', async () => {
  const buffers = { quick: new BatchBuffer(), bulk: new BatchBuffer() };
  const stopping = new AbortController();
  const subscribed = subscribe({ broker, store, buffers, logger }, 'bulk', stopping.signal);
  atEnd(() => {
    stopping.abort();
    return subscribed;
  });
  const receive = async () => {
    await until('a message arrives', 0, async () => !buffers.bulk.isEmpty);
    return buffers.bulk.drain();
  };
  await announce(broker, changes, 'bulk');
  const [first, middle, last] = await receive();
  first.ack();
  last.ack();
  middle.requeue();
  expect([middle.mayRepeat, middle.lost()]).toEqual([false, true]);
  const again = await receive();
  for (const { ack } of again) ack();
  expect(again).toMatchObject(changes.map(({ plan }) => ({ key: plan, mayRepeat: true })));
});

test('messages are stored on disk, in queues that lose none on the way to another queue', async () => {
  const queue = names.queue(deadQueue);
  await broker.publish(deadQueue, {});
  const message = await onChannel((channel) => channel.get(queue, { noAck: true }), vhost.url);
  expect(message.properties.deliveryMode).toBe(2);
  const queues = declarations(names, [100]).map((each) => each.arguments);
  expect(queues.map((each) => each['x-queue-type'])).toEqual(Array(4).fill('quorum'));
  const forwarding = { 'x-dead-letter-strategy': 'at-least-once', 'x-overflow': 'reject-publish' };
  expect(queues).toMatchObject([forwarding, forwarding, forwarding, {}]);
});

test('a message that is left to claims is acknowledged only after all of its plans are requested', async () => {
  let requested: Promise<string[]> | undefined;
  const ack = () => {
    requested ??= filterPendingRepairs(store, ['a', 'b', 'c']);
  };
  await leaveToClaims(store, { ack, lost: () => false }, changes);
  expect(await requested).toEqual(['a', 'b', 'c']);
});

test('a relay that stops gives back a message of which it could store only the first dead letter', async () => {
  const listStored = async () => (await listDeadLetters(store, undefined, '0', 10)).map(({ plan }) => plan);
  const drainUntil = async (deadLetters: number, what: string, condition: () => Promise<boolean>) => {
    const stopping = new AbortController();
    const limits = { deadLetters, deadLetterBytes: 1_000_000, deadLetterEveryMs: 20 };
    const pauses = measurePauses(new Metrics());
    const draining = drain({ store, broker, logger, pauses, ...limits }, stopping.signal);
    await until(what, 0, condition).finally(() => stopping.abort());
    await draining;
  };
  await send(deadQueue, Buffer.from(JSON.stringify({ changes })), {}, vhost.url);
  await drainUntil(1, 'there is no room for the second letter', async () =>
    (await readPauses(store)).some(({ reason }) => reason.includes('is full')),
  );
  expect(await listStored()).toEqual(['a']);

  // A message that was given back comes before this one.
  await send(deadQueue, Buffer.from(JSON.stringify({ ...changes[0], plan: 'later' })), {}, vhost.url);
  await drainUntil(10, 'the later letter is stored', async () => (await listStored()).includes('later'));
  expect(await listStored()).toEqual(['a', 'b', 'c', 'later']);
});

test('a rejected change is acknowledged only when a queue has its copy', async () => {
  const message = { content: Buffer.from('no good'), properties: {} };
  let acknowledgments = 0;
  const ack = () => void acknowledgments++;
  isRedisFailing = true;
  await onChannel((channel) => channel.deleteQueue(names.queue(deadQueue)), vhost.url);
  // The queue must stay missing until its loss is recorded, or the plans of its letters would never be tried again.
  await expect(broker.reconciler.reconcile()).rejects.toThrow();
  let attempts = 0;
  await deadLetter(broker, { message, ack, lost: () => attempts++ > 0 }, 'a test');
  expect(acknowledgments).toBe(0);

  isRedisFailing = false;
  await deadLetter(broker, { message, ack, lost: () => false }, 'a test');
  expect({ acknowledgments, copies: await countDead() }).toEqual({ acknowledgments: 1, copies: 1 });
});
