import { expect, test } from 'bun:test';
import { connect } from 'amqplib';
import { AdminChannel } from '../../src/consumers/queues/admin-channel.ts';
import { assertTopology } from '../../src/consumers/queues/assert-topology.ts';
import { declarations } from '../../src/consumers/queues/topology.ts';
import { TopologyReconciler } from '../../src/consumers/queues/topology-reconciler.ts';
import { createLogger } from '../../src/lib/log.ts';
import { onChannel } from '../support/broker.ts';
import { keepWriting, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { makeVhost, manage } from '../support/vhost.ts';

const planbase = await startPlanbase();
const { names, rabbitmqUrl } = planbase;
const { exchange } = names;
const queues = declarations(names, [100, 200, 300]).map(({ wireName }) => wireName);

/** Returns what the management API lists for a virtual host, by its documentation. */
const list = async <Item>(kind: string, path = '', vhost = planbase.vhost) =>
  (await (await manage('GET', `${kind}/${vhost}${path}`)).json()) as Item[];
const listBindings = async () =>
  (await list<{ destination: string; routing_key: string }>('exchanges', `/${exchange}/bindings/source`))
    .map(({ destination, routing_key }) => `${routing_key} ${destination}`)
    .sort();

test('restores deleted queues, bindings and the exchange without losing writes', async () => {
  const bindings = await listBindings();
  expect(bindings).toEqual([
    `plan.changed ${names.queue('search')}`,
    `plan.changed.bulk ${names.queue('search.bulk')}`,
  ]);
  const isWhole = async () => {
    const existing = (await list<{ name: string }>('queues')).map(({ name }) => name);
    return queues.every((name) => existing.includes(name)) && Bun.deepEquals(await listBindings(), bindings);
  };
  const writing = keepWriting(planbase);
  await until('everything exists', waitMs, isWhole);
  await onChannel(async (channel) => {
    for (const name of queues) await channel.deleteQueue(name);
  }, rabbitmqUrl);
  await until('the queues are restored', waitMs, isWhole);
  await onChannel((channel) => channel.deleteExchange(exchange), rabbitmqUrl);
  await until('the exchange is restored', waitMs, isWhole);
  await onChannel(
    (channel) => channel.unbindQueue(names.queue('search'), exchange, 'plan.changed'),
    rabbitmqUrl,
  );
  await until('the bindings are restored', waitMs, isWhole);
  await planbase.expectConsistent(await writing.stop());
});

test('a failed declaration rejects with the reason and leaves no connection', async () => {
  const own = await makeVhost(`refusing-${unique()}`);
  const deps = { names, rabbitmqUrl: own.url, retryDelaysMs: [100] };
  const missing = declarations(names, deps.retryDelaysMs);
  await onChannel((channel) => channel.assertQueue(missing[0]?.wireName ?? ''), own.url);
  await expect(assertTopology(deps, { exchange: true, queues: missing })).rejects.toThrow(
    'PRECONDITION_FAILED',
  );
  // The API lists connections with a delay, in the order in which they were opened.
  const last = await connect(own.url, { clientProperties: { connection_name: 'last' } });
  try {
    await until('only the last connection is listed', waitMs, async () => {
      const listed = await list<{ user_provided_name?: string }>('vhosts', '/connections', own.name);
      return listed.length === 1 && listed[0]?.user_provided_name === 'last';
    });
  } finally {
    await last.close();
    await own.remove();
  }
});

test('dead letters may return any number of times, and existing queues with other arguments stay in use', async () => {
  const own = await makeVhost(`earlier-${unique()}`);
  const earlier = names.queue('search.bulk');
  const options = { arguments: { 'x-queue-type': 'quorum' } };
  await onChannel((channel) => channel.assertQueue(earlier, options), own.url);
  const admin = new AdminChannel(own.url);
  const reconciler = new TopologyReconciler(
    {
      names,
      rabbitmqUrl: own.url,
      retryDelaysMs: [100],
      topologyCheckMs: 1_000,
      logger: createLogger('test', 'silent'),
      losses: { takeLease: async () => true, note: async () => {}, read: async () => ({}) },
    },
    admin,
  );
  try {
    await reconciler.reconcile();
    const found = await list<{ name: string; arguments: object }>('queues', '', own.name);
    const byName = Object.fromEntries(found.map((queue) => [queue.name, queue.arguments]));
    expect(Object.keys(byName).sort()).toEqual(
      declarations(names, [100])
        .map(({ wireName }) => wireName)
        .sort(),
    );
    expect(byName[earlier]).toEqual(options.arguments);
    expect(byName[names.queue('search.dead')]).toMatchObject({ 'x-delivery-limit': 1_000_000_000 });
  } finally {
    await admin.close();
    await own.remove();
  }
});
