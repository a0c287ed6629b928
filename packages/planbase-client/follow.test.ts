import { expect, test } from 'bun:test';
import { follow } from './index.ts';
import { failure, lost, open, problem } from './network.fixture.ts';

const events = (text: string) => new Response(text, { headers: { 'content-type': 'text/event-stream' } });
const change = (position: number) => `id: ${position}\nevent: change\ndata: {"position":"${position}"}\n\n`;

test.concurrent('follow resumes after a heartbeat, and not after a change that was cut', async () => {
  const { planbase, requests } = open([
    events(`: heartbeat\nid: 5\n\n${change(6).slice(0, -5)}`),
    events(change(6)),
  ]);
  const feed = follow(planbase, { since: '1' });
  for await (const _ of feed) break;
  expect(requests[1].url).toEndWith('since=5');
  expect(feed.since).toBe('5');
});

test.concurrent.each([
  ['no-response', 'it has never connected', [lost]],
  ['unexpected-response', 'the server sends no events', [Response.json({})]],
  ['too-old', 'its position has expired', [events('event: resync\ndata: {"reason":"Too old."}\n\n')]],
  ['invalid-token', 'its token cannot be renewed', [events(''), problem(401, 'invalid-token')]],
])('follow throws %s if %s', async (code, _, answers) => {
  const feed = follow(open(answers).planbase, { retries: 0 });
  expect((await failure(Array.fromAsync(feed))).code).toBe(code);
});

test('a signal ends follow while it waits for a change', async () => {
  const stop = new AbortController();
  const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from(change(1))) });
  const changes = follow(open([events(body)], { signal: stop.signal }).planbase)[Symbol.asyncIterator]();
  await changes.next();
  const next = changes.next();
  stop.abort('stopped');
  expect(await failure(next)).toBe('stopped');
});
