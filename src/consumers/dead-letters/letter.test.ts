import { expect, test } from 'bun:test';
import type { GetMessage } from 'amqplib';
import { Names } from '../../names.ts';
import { retryInfoHeader } from '../queues/retry-info.ts';
import { toLetters } from './letter.ts';

const names = new Names();
const changes = ['p', 'q'].map((plan, i) => ({ plan, revision: `${i + 1}`, trace: '' }));

function summarize(headers: object) {
  // No other properties are read.
  const properties = { messageId: 'id', headers } as GetMessage['properties'];
  const content = Buffer.from(JSON.stringify({ changes }));
  return toLetters(names, 'search', { content, properties }, 9_000).map(({ summary }) => summary);
}

test('each change of a message becomes a dead letter of its own, always with the same id', () => {
  const letters = summarize({});
  expect(letters).toMatchObject([
    { plan: 'p', revision: '1' },
    { plan: 'q', revision: '2' },
  ]);
  expect(new Set([...letters, ...summarize({})].map(({ id }) => id)).size).toBe(2);
});

const noted = { attempts: 2, firstMs: 1_000, lastMs: 2_000, reason: 'no good' };

test.each([
  [
    'search',
    'delivery_limit',
    { attempts: 103, firstMs: 1_000, lastMs: 5_000, reason: expect.stringContaining('101 times') },
  ],
  ['search.bulk', 'rejected', { attempts: 3, reason: 'Rejected by a consumer.' }],
  // Expiring from a retry queue only ends the delay, and does not count as a failed attempt.
  ['search.retry.100', 'expired', noted],
])('a dead letter counts the attempts of a message that has left %s as %s', (queue, reason, expected) => {
  const death = { queue: names.queue(queue), reason, time: { value: 5 } };
  expect(summarize({ [retryInfoHeader]: noted, 'x-death': [death] })[0]).toMatchObject(expected);
});
