import { expect, test } from 'bun:test';
import type { Store } from '../../store/connection.ts';
import { entry } from '../../store/feed/entry.fixture.ts';
import { Feed } from '../../store/feed/feed.ts';
import type { Client, Context } from '../context.ts';
import { EventStream } from './event-stream.ts';
import { readItems } from './items.ts';

const caller = { org: undefined, all: true };

/** A feed with the changes 1 to 5 in memory, of 100 kB each. */
const feed = new Feed({} as Store, 1_000_000);
const run = [1, 2, 3, 4, 5].map((revision) => entry(revision, revision - 1, 'p', `"${'x'.repeat(100_000)}"`));
feed.restart({ run, plans: [], position: 5, sentMs: Number.POSITIVE_INFINITY, hasQualifiedKeys: false });

test.each([
  ['expired', { leftS: 0.01 }],
  ['stopping', { closing: AbortSignal.abort() }],
  ['slow', { feedSlowMs: 1 }],
])('an event stream ends as %s, with the position to continue from', async (reason, given) => {
  const usual = { leftS: 600, closing: new AbortController().signal, feedSlowMs: 600_000 };
  const { leftS, ...settings } = { ...usual, ...given };
  const principal = { expiresAtS: Date.now() / 1_000 + leftS };
  const ended = Promise.withResolvers<string>();
  const { body } = new EventStream({
    context: { feed, feedHeartbeatMs: 600_000, ...settings } as Context,
    client: { principal, signal: new AbortController().signal } as Client,
    caller,
    since: 1,
    onEnd: ended.resolve,
  });
  const reader = body.getReader();
  await reader.read();
  reader.releaseLock();
  expect(await ended.promise).toBe(reason);
  const text = Buffer.concat(await Array.fromAsync(body)).toString();
  const since = [...text.matchAll(/^id: (.+)$/gm)].at(-1)?.[1] ?? '1';
  expect(text.split('\n\n').at(-2)).toMatch(new RegExp(`^event: ${reason}\ndata: .*"since":"${since}"`));
});

test('a page of large changes has fewer items than its limit', async () => {
  expect(await readItems(feed, caller, 0, 100)).toMatchObject({ items: { length: 3 }, position: 3 });
});
