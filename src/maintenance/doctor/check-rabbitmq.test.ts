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
