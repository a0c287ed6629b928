/** Long tests have the three Elasticsearch nodes that replicas need. */
import { expect, test } from 'bun:test';
import { $ } from 'bun';
import { declarations, retryQueue } from '../../src/consumers/queues/topology.ts';
import { checkQueues } from '../../src/maintenance/doctor/check-rabbitmq.ts';
import { Names } from '../../src/names.ts';
import { runCommand } from '../support/command.ts';
import { send } from '../support/indices.ts';
import { until } from '../support/planbase.ts';
import { makeVhost, manage } from '../support/vhost.ts';

test('notes a history without replicas, with a command that adds them', async () => {
  const { scope, history } = new Names('one-copy');
  async function listNotes() {
    const { lines } = await runCommand(['doctor', '--json'], { NAME_PREFIX: scope });
    return lines.map((line) => JSON.parse(line).note).filter((note) => note?.startsWith(history));
  }
  await send('PUT', `/${history}`, { settings: { number_of_replicas: 0 } });
  try {
    const [note] = await listNotes();
    expect(note).toContain('a disk failure loses revisions');
    await $`sh -c ${/curl .*/.exec(note)[0]}`.quiet();
    expect(await listNotes()).toEqual([]);
  } finally {
    await send('DELETE', `/${history}`);
  }
});

test('finds missing work queues, and the retry that cannot return to them', async () => {
  const vhost = await makeVhost('stalled-retry');
  try {
    const config = { namePrefix: 'stalled', retryDelaysMs: [10], rabbitmqUrl: vhost.url };
    const queues = declarations(new Names(config.namePrefix), config.retryDelaysMs);
    const retry = queues.find(({ name }) => name === retryQueue(10));
    // A missing work queue holds the retry back as a lost supervisor does, without breaking RabbitMQ for other tests.
    await manage('PUT', `queues/${vhost.name}/${retry.wireName}`, {
      durable: true,
      arguments: retry.arguments,
    });
    const message = {
      routing_key: retry.wireName,
      properties: {},
      payload: '{}',
      payload_encoding: 'string',
    };
    await manage('POST', `exchanges/${vhost.name}/amq.default/publish`, message);
    const check = () => checkQueues(process.env['RABBITMQ_MANAGEMENT_URL'] ?? '', config, async () => {});
    await until('the statistics show the retry', 60_000, async () => (await check()).length > 2);
    expect((await check()).map(({ problem }) => problem)).toEqual([
      expect.stringContaining('stalled.search is missing'),
      expect.stringContaining('stalled.search.bulk is missing'),
      expect.stringMatching(/^stalled.search.retry.10 .*messages_dlx is 1/),
    ]);
  } finally {
    await vhost.remove();
  }
});
