import { expect, test } from 'bun:test';
import { readLines } from '../../src/json/lines.ts';
import { toLines } from './lines.ts';
import { sendAll } from './send-all.ts';
import { Sender } from './sender.ts';

async function* lines() {
  yield { number: 1, bytes: new TextEncoder().encode('{}'), end: 2 };
}

const connect = (server: { readonly url: URL }, say: (text: string) => void) => ({
  target: { url: server.url.origin, existing: 'keep' as const },
  newToken: async () => 'token',
  renewable: false,
  signal: new AbortController().signal,
  say,
});

test('names a proxy that holds the import back', async () => {
  const isSaid = Promise.withResolvers<string>();
  const proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      await request.text();
      await isSaid.promise;
      return new Response('{"line":1,"status":201,"outcome":"created"}\n');
    },
  });
  const sender = new Sender(lines(), () => {});
  const finished = sendAll(sender, connect(proxy, isSaid.resolve), 10);
  expect(await isSaid.promise).toContain('proxy_request_buffering off');
  expect(await finished).toBe(true);
  await proxy.stop(true);
});

test('an answer that cannot be recorded ends the import, and is not taken for a lost connection', async () => {
  const api = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: () => new Response('{"line":1,"status":409}\n'),
  });
  const sender = new Sender(lines(), () => {
    throw new Error('no space left on device');
  });
  await expect(
    sendAll(
      sender,
      connect(api, () => {}),
    ),
  ).rejects.toThrow('no space left on device');
  await api.stop(true);
});

test('a resumed import also sends the changed plans before its position', async () => {
  await using api = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const plans = (await request.text()).split('\n').filter((line) => line !== '');
      const answers = plans.map((line) => ({ objectId: JSON.parse(line).plan.objectId, status: 200 }));
      return new Response(answers.map((answer) => `${JSON.stringify(answer)}\n`).join(''));
    },
  });
  async function* decisions() {
    for (const objectId of ['a', 'b', 'c'])
      yield { kind: 'changed', objectId, plan: { objectId }, revision: 1 };
  }
  const answered = [];
  const sender = new Sender(toLines(decisions(), 2), (_, { objectId }) => answered.push(objectId));
  expect(
    await sendAll(
      sender,
      connect(api, () => {}),
    ),
  ).toBe(true);
  expect(answered).toEqual(['a', 'b', 'c']);
});

test.each([
  [429, true],
  [502, true],
  [503, true],
  [403, false],
])('after %i, an import sends its lines again: %p', async (status, isRepeated) => {
  const responses = [
    Response.json({ detail: 'Not now.' }, { status }),
    new Response('{"line":1,"status":201}\n'),
  ];
  await using api = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      await request.text();
      return responses.shift() ?? Response.error();
    },
  });
  const finished = sendAll(
    new Sender(lines(), () => {}),
    connect(api, () => {}),
  );
  expect(await finished.catch(String)).toEqual(isRepeated || expect.stringContaining('Not now.'));
});

test('a token that expires is renewed, and a line that is too long fails in its turn', async () => {
  async function* three() {
    for (const [at, text] of ['1', undefined, '3'].entries())
      yield { number: at + 1, bytes: text === undefined ? undefined : Buffer.from(text), end: at };
  }
  const received: string[] = [];
  const responses = ['{"status":201}\n{"status":401}\n{"token":"10"}\n', '{"status":200}\n{"token":"9"}\n'];
  await using api = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      received.push(`${request.headers.get('authorization')} ${await request.text()}`);
      return new Response(responses.shift());
    },
  });
  const statuses: number[] = [];
  const sender = new Sender(three(), (_, { status }) => statuses.push(status));
  await sendAll(sender, {
    ...connect(api, () => {}),
    renewable: true,
    newToken: async () => `t${received.length}`,
  });
  expect([received, statuses, sender.token]).toEqual([
    ['Bearer t0 1\n\n3\n', 'Bearer t1 \n3\n'],
    [201, 413, 200],
    '10',
  ]);
});

const created = (line: number) => ({ line, status: 201 });

test.each([
  ['later lines succeed after a 503', [created(1), { line: 2, status: 503 }, created(3)]],
  ['the API has waited too long', [created(1), { line: 2, status: 408 }]],
  ['a result is missing', [created(1), created(3)]],
  ['a result comes twice', [created(1), created(1), created(2)]],
])('sends all lines from the first open one again if %s', async (_, first) => {
  const received: string[] = [];
  await using api = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      received.push(await request.text());
      const answers = received.length === 1 ? first : [created(1), created(2)];
      return new Response(answers.map((answer) => `${JSON.stringify(answer)}\n`).join(''));
    },
  });
  const sender = new Sender(readLines(new Blob(['a\nb\nc']).stream().getReader(), 10), () => {});
  await sendAll(
    sender,
    connect(api, () => {}),
  );
  expect([received, sender.answered]).toEqual([['a\nb\nc\n', 'b\nc\n'], 3]);
});
