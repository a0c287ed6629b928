import { test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MessageProviderPact, Verifier } from '@pact-foundation/pact';
import { onChannel } from '../support/broker.ts';
import { importAll, planLine } from '../support/imports.ts';
import { names } from '../support/names.ts';
import { api, token, until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { stateHandlers } from './states.ts';

const folder = 'contracts/pacts';
const files = readdirSync(folder).map((file) => join(folder, file));
const { http = [], messages = [] } = Object.groupBy(files, (file) =>
  readFileSync(file, 'utf8').includes('"Asynchronous/Messages"') ? 'messages' : 'http',
);
const bearer = await token();

test.each(http)('Planbase fulfils %s', async (file) => {
  const verifier = new Verifier({
    provider: 'planbase',
    providerBaseUrl: api,
    pactUrls: [file],
    stateHandlers,
    logLevel: 'error',
    requestFilter(request, _response, next) {
      if (request.headers.authorization !== undefined) request.headers.authorization = `Bearer ${bearer}`;
      next();
    },
  });
  await verifier.verifyProvider();
});

/** Writes this many plans at once. Returns a matching message of the relay. */
function announce(plans: number, matches: (message: object) => boolean): Promise<unknown> {
  return onChannel(async (channel) => {
    const received: object[] = [];
    const { queue } = await channel.assertQueue('', { exclusive: true, autoDelete: true });
    await channel.bindQueue(queue, names.exchange, '#');
    await channel.consume(queue, (message) => void received.push(JSON.parse(`${message?.content}`)), {
      noAck: true,
    });
    // Writes again until one arrives, because the relay may put a single change into a message with others.
    await until('a matching message arrives', 20_000, async () => {
      const lines = Array.from({ length: plans }, () => planLine(unique()));
      await importAll(`${api}/v1/imports`, bearer, lines.join('\n'));
      return received.some(matches);
    });
    return received.find(matches);
  });
}

test.each(messages)('Planbase sends messages as in %s', async (file) => {
  await new MessageProviderPact({
    provider: 'planbase',
    pactUrls: [file],
    logLevel: 'error',
    stateHandlers: {
      'one plan was written': async () => {},
      'several plans were written at once': async () => {},
    },
    messageProviders: {
      'an announcement of one change': () => announce(1, (message) => !('changes' in message)),
      // Enough for the relay to read several together.
      'an announcement of several changes': () => announce(60, (message) => 'changes' in message),
    },
  }).verify();
});
