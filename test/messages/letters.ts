import { afterEach, expect } from 'bun:test';
import type { components } from '../../src/routes/generated/types.ts';
import { send } from '../support/broker.ts';
import { type Planbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';

type Schemas = components['schemas'];

/** Returns functions for tests that count dead letters, and drops all letters after each test of the calling block. */
export function useLetters({ deadLetters, request, rabbitmqUrl }: Planbase) {
  afterEach(async () => {
    for (const { deadLetterId } of await deadLetters())
      await request('DELETE', `/v1/dead-letters/${deadLetterId}`);
  });

  const untilStored = (count: number, query?: string) =>
    until(`there are ${count} dead letters`, waitMs, async () => {
      // If this fails, it shows the letters.
      expect(await deadLetters(query)).toHaveLength(count);
      return true;
    });
  const read = async (id = '') =>
    (await (await request('GET', `/v1/dead-letters/${id}`)).json()) as Schemas['DeadLetter'];
  const sendUnreadable = (queue: string, content: string | Buffer) =>
    send(queue, Buffer.from(content), { contentType: 'application/json' }, rabbitmqUrl);

  return { untilStored, read, sendUnreadable };
}
