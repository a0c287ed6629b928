import { expect, test } from 'bun:test';
import { onChannel, send } from '../support/broker.ts';
import { rejectIndexContent } from '../support/indices.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';

const planbase = await startPlanbase();
const { deadLetters, names, rabbitmqUrl, redis } = planbase;

const countedAt = async () => (await planbase.pipeline()).broker?.observedAt;

test('the queues that the history had in earlier versions are deleted, but not their dead letters', async () => {
  await planbase.roles.relay.stop();
  // A revision that was rejected, and whose message waits for a retry.
  const accept = await rejectIndexContent(names.history);
  const plan = newPlan();
  await planbase.create(plan);
  await until('it has failed', waitMs, async () => (await planbase.pipeline()).history.failed === 1);
  await accept();
  // Earlier versions stored no dead letter yet.
  await redis.store.redis.del(await redis.store.redis.keys(names.key('dead-letter*')));

  const queues = ['history', 'history.bulk', 'history.retry.100', 'history.dead'];
  await onChannel(async (channel) => {
    await channel.assertExchange(names.exchange, 'topic');
    for (const name of queues)
      await channel.assertQueue(names.queue(name), { arguments: { 'x-queue-type': 'quorum' } });
    await channel.bindQueue(names.queue('history'), names.exchange, 'plan.changed');
  }, rabbitmqUrl);
  const content = (revision: string) => Buffer.from(JSON.stringify({ plan: 'p', revision, trace: '' }));
  await send('history.retry.100', content('1'), {}, rabbitmqUrl);
  await send('history.dead', content('2'), { messageId: 'dead' }, rabbitmqUrl);

  // A consumer of an earlier version still runs.
  await onChannel(async (channel) => {
    await channel.consume(names.queue('history'), () => {});
    await planbase.replace('relay');
    for (const round of ['first', 'second']) {
      const before = await countedAt();
      await until(
        `the relay counts the queues (${round})`,
        waitMs,
        async () => (await countedAt()) !== before,
      );
    }
    expect((await channel.checkQueue(names.queue('history'))).consumerCount).toBe(1);
  }, rabbitmqUrl);

  await until('the queues are deleted', waitMs, () =>
    onChannel((channel) => channel.checkQueue(names.queue('history')), rabbitmqUrl).then(
      () => false,
      () => true,
    ),
  );
  expect(await deadLetters()).toMatchObject([{ queue: 'history', objectId: 'p', revision: 2 }]);
  await planbase.expectProjected([plan]);
});
