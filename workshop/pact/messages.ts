/** The provider states of messages. Each writes plans, and returns what the relay really sends. */
import { makePlan } from '../../contracts/consumers/plans.ts';
import type { Api } from '../../local/api.ts';
import { Names } from '../../src/names.ts';
import { onChannel } from '../../test/support/broker.ts';
import { until } from '../../test/support/until.ts';
import { writeAndWait } from './organization.ts';

type Announce = (api: Api, rabbitmqUrl: string) => Promise<object | undefined>;

export const messageStates: ReadonlyMap<string, Announce> = new Map([
  ['one plan was written', announce(1, (message) => !('changes' in message))],
  ['several plans were written at once', announce(10, (message) => 'changes' in message)],
]);

function announce(plans: number, matches: (message: object) => boolean): Announce {
  return (api, rabbitmqUrl) =>
    onChannel(async (channel) => {
      const received: object[] = [];
      const { queue } = await channel.assertQueue('', { exclusive: true, autoDelete: true });
      await channel.bindQueue(queue, new Names(process.env['NAME_PREFIX'] || undefined).exchange, '#');
      await channel.consume(queue, (message) => void received.push(JSON.parse(`${message?.content}`)), {
        noAck: true,
      });
      // Writes again until one arrives, because the relay may put a single change into a message with others.
      await until('the relay sends such a message', 20_000, async () => {
        const writes = Array.from({ length: plans }, () => {
          const plan = makePlan(`pact-${crypto.randomUUID()}`);
          return { action: 'put', objectId: plan.objectId, revision: 0, plan };
        });
        await writeAndWait(api, 'POST', '/v1/transactions', { body: { writes } });
        return received.some(matches);
      });
      return received.find(matches);
    }, rabbitmqUrl);
}
