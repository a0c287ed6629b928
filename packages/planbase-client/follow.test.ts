import { expect, jest, test } from 'bun:test';
import { follow, PlanbaseError } from './index.ts';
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

test('follow waits for onHeartbeat between two changes, and never takes its error for an outage', async () => {
  const { planbase } = open([events(`${change(4)}: heartbeat\nid: 5\n\n${change(6)}: heartbeat\nid: 7\n\n`)]);
  const saved: string[] = [];
  const error = new PlanbaseError('no-response', 'Not saved.');
  async function onHeartbeat(position: string) {
    await new Promise(setImmediate);
    if (position === '7') throw error;
    saved.push(position);
  }
  const feed = follow(planbase, { onHeartbeat });
  expect(await failure(Array.fromAsync(feed, ({ position }) => saved.push(position)))).toBe(error);
  expect(saved).toEqual(['4', '5', '6']);
});

test('with a short timeoutMs, a silent stream is an outage only once a heartbeat is overdue', async () => {
  jest.useFakeTimers();
  using _ = { [Symbol.dispose]: () => jest.useRealTimers() };
  const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from(change(1))) });
  const onOutage = jest.fn((error) => {
    throw error;
  });
  const changes = follow(open([events(body)]).planbase, { timeoutMs: 1_000, onOutage })[
    Symbol.asyncIterator
  ]();
  await changes.next();
  const next = failure(changes.next());
  await new Promise(setImmediate);
  jest.advanceTimersByTime(25_000);
  await new Promise(setImmediate);
  expect(onOutage).not.toHaveBeenCalled();
  jest.advanceTimersByTime(5_000);
  expect((await next).code).toBe('no-response');
});

test.each([
  { heartbeats: 'every second', gapsMs: [1_000, 1_000, 1_000], pauseMs: 3_000 },
  { heartbeats: 'every five seconds', gapsMs: [5_000, 5_000, 5_000], pauseMs: 10_000 },
  { heartbeats: 'of which one was late', gapsMs: [5_000, 9_000, 1_000, 5_000], pauseMs: 18_000 },
  { heartbeats: 'that arrive together', gapsMs: [0, 0, 0], pauseMs: 30_000 },
])(
  'after heartbeats $heartbeats, a timeoutMs of 3000 allows a pause of $pauseMs',
  async ({ gapsMs, pauseMs }) => {
    jest.useFakeTimers();
    using _ = { [Symbol.dispose]: () => jest.useRealTimers() };
    async function pass(durationMs: number) {
      await new Promise(setImmediate);
      jest.advanceTimersByTime(durationMs);
      await new Promise(setImmediate);
    }
    const { readable, writable } = new TransformStream();
    const server = writable.getWriter();
    const onOutage = jest.fn((error) => {
      throw error;
    });
    const feed = follow(open([events(readable)]).planbase, { timeoutMs: 3_000, onOutage });
    const ended = failure(Array.fromAsync(feed));
    for (const [position, gapMs] of gapsMs.entries()) {
      await pass(gapMs);
      await server.write(Buffer.from(`: heartbeat\nid: ${position}\n\n`));
    }
    await pass(pauseMs - 1);
    expect(onOutage).not.toHaveBeenCalled();
    await pass(2);
    expect(onOutage).toHaveBeenCalled();
    expect((await ended).code).toBe('no-response');
  },
);

test('a signal ends follow while it waits for a change', async () => {
  const stop = new AbortController();
  const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from(change(1))) });
  const changes = follow(open([events(body)], { signal: stop.signal }).planbase)[Symbol.asyncIterator]();
  await changes.next();
  const next = changes.next();
  stop.abort('stopped');
  expect(await failure(next)).toBe('stopped');
});
