import { expect, spyOn, test } from 'bun:test';
import { once } from 'node:events';
import amqplib, { type Connection } from 'amqplib/callback_api';
import { Broker } from '../../src/consumers/queues/broker.ts';
import { workQueue } from '../../src/consumers/queues/topology.ts';
import { createLogger } from '../../src/lib/log.ts';
import { Names } from '../../src/names.ts';
import { unique } from '../support/plans.ts';
import { makeVhost } from '../support/vhost.ts';

test('a subscription that begins as the connection breaks fails, and the next one works', async () => {
  const own = await makeVhost(`breaking-${unique()}`);
  const { connect } = amqplib;
  let connection: Connection;
  using _ = spyOn(amqplib, 'connect').mockImplementation((url, options, done) =>
    connect(url, options, (error, opened) => {
      connection = opened;
      done(error, opened);
    }),
  );
  const broker = await Broker.open({
    names: new Names('breaking'),
    rabbitmqUrl: own.url,
    retryDelaysMs: [100],
    prefetch: 1,
    brokerHeartbeatS: 10,
    topologyCheckMs: 3_600_000,
    logger: createLogger('test', 'silent'),
    losses: { takeLease: async () => true, note: async () => {}, read: async () => ({}) },
  });
  const subscribe = async () => {
    const subscription = await broker.rascal.subscribe(workQueue('quick'));
    await once(
      subscription.on('message', () => {}),
      'subscribed',
    );
  };
  try {
    const reconnected = new Promise((resolve) => broker.rascal.once('connect', resolve));
    const closed = new Promise((resolve) => connection.once('close', resolve));
    connection.connection.stream.destroy(new Error('reset'));
    expect(await closed.then(subscribe).catch(String)).toContain('Connection closed');
    await reconnected;
    await subscribe();
  } finally {
    await broker.close();
    await own.remove();
  }
});
