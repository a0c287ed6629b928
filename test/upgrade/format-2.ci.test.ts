/** The conversion of a recorded store of format 2, with real processes. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { onChannel, send } from '../support/broker.ts';
import { runCommand } from '../support/command.ts';
import { until } from '../support/planbase.ts';
import { openStack } from '../support/stack.ts';
import { expectPlans, request } from './checks.ts';
import { releases } from './releases.ts';
import { type RecordedStore, restore } from './store.ts';

const { file } = releases.findLast(({ format }) => format === 2);
const readMarks = ({ redis, names }: Pick<RecordedStore, 'redis' | 'names'>) =>
  redis.store.redis.hmget(names.state, 'format', 'historyQueues');

test("relays that are killed on the way move the history's dead letters, and then remove the mark", async () => {
  await using store = await restore(file);
  const { names, rabbitmqUrl } = store;
  const queues = ['history', 'history.bulk', 'history.dead'].map((name) => names.queue(name));
  await onChannel(async (channel) => {
    for (const queue of queues) await channel.assertQueue(queue, { arguments: { 'x-queue-type': 'quorum' } });
  }, rabbitmqUrl);
  const plans = ['a', 'b', 'c'];
  for (const plan of plans) {
    const content = Buffer.from(JSON.stringify({ plan, revision: '2', trace: '' }));
    await send('history.dead', content, { messageId: plan }, rabbitmqUrl);
  }

  for (const step of ['get', 'store', 'ack', 'delete']) {
    const victim = store.launch('relay', { FAILPOINT: `kill after historyQueues.${step}` });
    expect([step, await victim.exited]).toEqual([step, undefined]);
    expect(await readMarks(store)).toEqual(['4', '1']);
  }
  const [api] = await Promise.all([store.start('api'), store.start('relay'), store.start('relay')]);
  await until('the mark is gone', 60_000, async () => (await readMarks(store))[1] === null);

  const { items } = await (await request(api.url, 'GET', '/v1/dead-letters?queue=history')).json();
  expect(items.map(({ objectId }) => objectId).toSorted()).toEqual([...plans, 'rejected-by-history']);
  for (const queue of queues)
    await expect(onChannel((channel) => channel.checkQueue(queue), rabbitmqUrl)).rejects.toThrow('NOT_FOUND');
});

test('a command backs up a store of format 2, and leaves it in that format', async () => {
  await using store = await restore(file);
  const folder = join(makeFolder(), 'backup');
  expect(await runCommand(['backup', folder], store.settings)).toMatchObject({ code: 0 });
  expect(await readMarks(store)).toEqual(['2', null]);
  await expectRestored(store, folder);
});

/** Checks that a backup gives a store of format 4 without marks, which has the recorded plans. */
async function expectRestored(store: RecordedStore, folder: string): Promise<void> {
  const copy = await openStack();
  await using _ = { [Symbol.asyncDispose]: copy.stop };
  expect(await runCommand(['restore', folder], copy.settings)).toMatchObject({ code: 0 });
  await expectPlans(store, (await copy.start('api')).url);
  expect(await readMarks(copy)).toEqual(['4', null]);
}
