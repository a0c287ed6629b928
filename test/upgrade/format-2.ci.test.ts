/** The conversion of a recorded store of format 2, with real processes. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { onChannel, send } from '../support/broker.ts';
import { runCommand } from '../support/command.ts';
import { newPlan } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { startRole } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { expectPlans, request } from './checks.ts';
import { releases } from './releases.ts';
import { type RecordedStore, restore } from './store.ts';
import { isInClone, unpackService } from './unpack-service.ts';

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
    expect(await readMarks(store)).toEqual(['3', '1']);
  }
  const [api] = await Promise.all([store.start('api'), store.start('relay'), store.start('relay')]);
  await until('the mark is gone', 60_000, async () => (await readMarks(store))[1] === null);

  const { items } = await (await request(api.url, 'GET', '/v1/dead-letters?queue=history')).json();
  expect(items.map(({ objectId }) => objectId).toSorted()).toEqual([...plans, 'rejected-by-history']);
  for (const queue of queues)
    await expect(onChannel((channel) => channel.checkQueue(queue), rabbitmqUrl)).rejects.toThrow('NOT_FOUND');
});

test('a command backs up a store of format 2 on which no process has started', async () => {
  await using store = await restore(file);
  const folder = join(makeFolder(), 'backup');
  expect(await runCommand(['backup', folder], store.settings)).toMatchObject({ code: 0 });
  await expectRestored(store, folder);
});

/** Checks that a backup gives a store of format 3 without marks, which has the recorded plans. */
async function expectRestored(store: RecordedStore, folder: string): Promise<void> {
  const copy = await openStack();
  await using _ = { [Symbol.asyncDispose]: copy.stop };
  expect(await runCommand(['restore', folder], copy.settings)).toMatchObject({ code: 0 });
  await expectPlans(store, (await copy.start('api')).url);
  expect(await readMarks(copy)).toEqual(['3', null]);
}

/** The last release that keeps a store in format 2. Delete this test when its processes can no longer run beside today's. */
const keeper = 'b4a85077';

test.skipIf(!isInClone(keeper))(
  '1.7.2 goes on writing and backing up while its store is converted',
  async () => {
    await using store = await restore(file);
    const released = makeFolder();
    await unpackService(keeper, released);
    async function backUp(name: string): Promise<string> {
      const folder = join(released, name);
      const { code, errors } = await runCommand(['backup', folder], store.settings, released);
      expect(code, errors).toBe(0);
      return folder;
    }
    const old = await startRole('api', store.settings, released);
    await using _ = { [Symbol.asyncDispose]: async () => void (await old.stop()) };

    // Only a body above 2 KB is kept outside the stream.
    const custom = Object.fromEntries([...'abcdefgh'].map((name) => [name, name.repeat(200)]));
    const plan = { ...newPlan(), custom };
    const path = `/v1/plans/${plan.objectId}`;
    const created = await request(old.url, 'POST', '/v1/plans', plan);
    expect((await created.text()).length).toBeGreaterThan(2_048);
    const types = [plan.planType];
    async function write(base: string): Promise<void> {
      const planType = `type ${types.length}`;
      const headers = { 'content-type': 'application/merge-patch+json', 'if-match': '*' };
      expect((await request(base, 'PATCH', path, { planType }, headers)).status).toBe(200);
      types.push(planType);
    }
    await write(old.url);
    const before = await backUp('before');
    expect(await readMarks(store)).toEqual(['2', null]);

    const today = await store.start('api');
    for (const { url } of [old, today, today, old, old]) await write(url);
    expect(await readMarks(store)).toEqual(['3', '1']);
    const feed = `/v1/changes?since=${store.changes.at(-1).revision}`;
    for (const { url } of [old, today]) {
      const readTypes = async () =>
        (await (await request(url, 'GET', feed)).json()).items.map(({ plan }) => plan.planType);
      await until(
        'the feed has every write',
        60_000,
        async () => (await readTypes()).length === types.length,
      );
      expect(await readTypes()).toEqual(types);
    }
    for (const folder of [before, await backUp('after')]) await expectRestored(store, folder);
  },
);
