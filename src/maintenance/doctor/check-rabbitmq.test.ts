import { expect, test } from 'bun:test';
import { checkQueues } from './check-rabbitmq.ts';

test('finds alarms, and own queues that are no quorum queues or lack copies', async () => {
  const nodes = [
    { name: 'a', mem_alarm: true },
    { name: 'b', disk_free_alarm: true },
    { name: 'c' },
    { name: 'd' },
  ];
  const queues = [
    { name: 'own.search', type: 'quorum', members: ['a', 'b', 'c'] },
    { name: 'own.search.bulk', type: 'quorum', members: ['a', 'b'] },
    { name: 'own.search.dead', type: 'classic' },
    { name: 'other.search', type: 'classic' },
  ];
  await using management = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: ({ url }) => Response.json(url.endsWith('/nodes') ? nodes : queues),
  });
  expect(await checkQueues(management.url.href, { namePrefix: 'own', retryDelaysMs: [100] })).toMatchObject([
    { problem: expect.stringMatching(/^a has .* alarm/) },
    { problem: expect.stringMatching(/^b has .* alarm/) },
    { fix: 'rabbitmq-queues add_member own.search.bulk c' },
    { fix: expect.stringContaining('delete_queue own.search.dead') },
  ]);
});

test('finds the management API under a path prefix, and says where it has looked in vain', async () => {
  await using management = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    routes: {
      '/tools/rabbitmq/api/nodes': Response.json([{ name: 'a', mem_alarm: true }]),
      '/tools/rabbitmq/api/queues': Response.json([]),
    },
    fetch: () => new Response(null, { status: 404 }),
  });
  const check = (path: string) =>
    checkQueues(management.url.origin + path, { namePrefix: 'own', retryDelaysMs: [100] });
  for (const path of ['/tools/rabbitmq', '/tools/rabbitmq/', '/tools/rabbitmq/#/queues'])
    expect(await check(path)).toMatchObject([{ problem: expect.stringMatching(/^a has .* alarm/) }]);
  await expect(check('/tools/rabbitmq/api')).rejects.toThrow('404 for /tools/rabbitmq/api/api/nodes');
});

/** Checks a work queue that has each of these states in turn, and then keeps the last one. The other one is healthy. */
async function checkStates(states: readonly object[], rabbitmqUrl = 'amqp://broker', vhost = '/') {
  const healthy = { vhost, type: 'quorum', members: ['a'], online: ['a'], consumers: 1, messages: 9 };
  let waits = 0;
  const listQueues = () => [
    { ...healthy, name: 'own.search', ...(states[waits] ?? states.at(-1)) },
    { ...healthy, name: 'own.search.bulk' },
  ];
  await using management = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: ({ url }) => Response.json(url.endsWith('/nodes') ? [{ name: 'a' }] : listQueues()),
  });
  const config = { namePrefix: 'own', retryDelaysMs: [100], rabbitmqUrl };
  const findings = await checkQueues(management.url.href, config, async () => {
    waits += 1;
  });
  return { findings, waits };
}

const withRetries = (...counts: number[]) => counts.map((count) => ({ messages_dlx: count }));

test.each([
  ['a queue without an online member', [{ online: [] }], 'no online member'],
  ['a work queue that stays missing', [{ name: 'other' }], 'own.search is missing'],
  [
    'a work queue that appears only while it tries to start',
    [{ name: 'other' }, { consumers: undefined, messages: undefined }, { name: 'other' }],
    'own.search is missing',
  ],
  [
    'a work queue that is down, but listed as online and empty, as in RabbitMQ 4.0',
    [{ consumers: undefined, messages: 0 }],
    'own.search is missing',
  ],
  ['a retry that stays in its queue', withRetries(1), 'messages_dlx is 1'],
  ['retries that pile up', withRetries(1, 1, 2, 5), 'messages_dlx is 5'],
])('advises a restart of RabbitMQ for %s', async (_title, states, problem) => {
  expect((await checkStates(states)).findings).toMatchObject([
    { problem: expect.stringContaining(problem), fix: expect.stringMatching(/^Restart RabbitMQ/) },
  ]);
});

test.each([
  ['a queue that is being created', [{ name: 'other' }, { online: [] }, {}]],
  ['a queue without consumers', [{ consumers: 0 }]],
  ['a retry that is passing through', withRetries(1, 1, 0)],
  ['a steady flow of retries', withRetries(1, 3, 2, 4)],
  ['a queue that empties one retry at a time', [9, 8].map((messages) => ({ messages, messages_dlx: 1 }))],
])('reports nothing for %s', async (_title, states) => {
  expect((await checkStates(states)).findings).toEqual([]);
});

test('does not wait for further readings of a healthy queue', async () => {
  expect(await checkStates([{ messages: 3, messages_dlx: 0 }])).toEqual({ findings: [], waits: 0 });
});

test("reports only queues in the installation's own virtual host", async () => {
  const states = [{ online: [] }];
  expect((await checkStates(states, 'amqp://broker', 'shop/test')).findings).toEqual([]);
  expect((await checkStates(states, 'amqp://broker/shop%2Ftest', 'shop/test')).findings).toHaveLength(1);
});
