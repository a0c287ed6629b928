import { expect, test } from 'bun:test';
import { readLines } from '../../src/lib/json/lines.ts';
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

const fromTexts = (texts: readonly string[]) =>
  readLines(new Blob([texts.join('\n')]).stream().getReader(), 2_000_000);

/** An API that creates every line, and records each request. `respond` can replace a response. */
function serveImports(respond = (results: string, _body: string) => new Response(results)) {
  const requests = [];
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const body = await request.text();
      const texts = body.split('\n').filter(Boolean);
      requests.push({ texts, changeSet: request.headers.get('change-set') });
      return respond(texts.map((_, at) => `{"line":${at + 1},"status":201}\n`).join(''), body);
    },
  });
  const countLines = () => requests.map(({ texts }) => texts.length);
  return { url: server.url, requests, countLines, [Symbol.asyncDispose]: () => server.stop(true) };
}

const ignore = () => {};

test.each([
  ['many lines', Array(2_975).fill(4), [125, 250, 500, 1_000, 1_000, 100]],
  ['long lines', [...Array(6).fill(400_000), 1_500_000, 4], [1, 1, 1, 2, 1, 1, 1]],
  ['no lines', [], [0]],
])('%s are sent in order, in growing requests of one change set', async (_, lengths, linesPerRequest) => {
  await using api = serveImports();
  const texts = lengths.map((length, at) => `${at}`.padEnd(length, '.'));
  const connection = connect(api, ignore);
  const target = { ...connection.target, change: { 'change-set': 'one' } };
  await sendAll(new Sender(fromTexts(texts), ignore), { ...connection, target });
  expect(api.countLines()).toEqual(linesPerRequest);
  expect(api.requests.flatMap((request) => request.texts)).toEqual(texts);
  expect(new Set(api.requests.map(({ changeSet }) => changeSet))).toEqual(new Set(['one']));
});

test('a line is sent although the next one never comes, and Ctrl-C ends the wait for that', async () => {
  await using api = serveImports();
  async function* paused() {
    yield* lines();
    await new Promise(ignore);
  }
  const interrupt = new AbortController();
  const sender = new Sender(paused(), () => setTimeout(() => interrupt.abort(), 20));
  const isFinished = await sendAll(sender, { ...connect(api, ignore), signal: interrupt.signal });
  expect({ isFinished, answered: sender.answered }).toEqual({ isFinished: false, answered: 1 });
});

/** Returns a body that begins with `first`, and ends with `rest` once that resolves. */
async function* inTwoParts(first: string, rest: Promise<string>) {
  yield first;
  yield await rest;
}

const sixLines = Array(6).fill('.'.repeat(15_000));

test('after a request stalls behind a proxy, the rest is sent in small ones', async () => {
  const stall = () => inTwoParts('\n', new Promise(ignore));
  await using api = serveImports((results, body) => new Response(body.length > 32_000 ? stall() : results));
  const said = [];
  await sendAll(
    new Sender(fromTexts(sixLines), ignore),
    connect(api, (text) => said.push(text)),
    2_000,
  );
  expect(api.countLines().slice(-3)).toEqual([2, 2, 2]);
  expect(said).toEqual([expect.stringContaining('a proxy may be holding the request back')]);
});

test('a slow request is not sent again if the API has read all of it', async () => {
  const headers = { 'preference-applied': 'read-ahead' };
  await using api = serveImports(
    (results) =>
      new Response(
        inTwoParts(
          '\n',
          Bun.sleep(2_200).then(() => results),
        ),
        { headers },
      ),
  );
  await sendAll(new Sender(fromTexts(sixLines), ignore), connect(api, ignore), 2_000);
  expect(api.countLines()).toEqual([6]);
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
    ['Bearer t0 1\n3\n', 'Bearer t1 3\n'],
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

const isFull = { detail: 'The store is full.' };

test.each([
  [
    'a refused request',
    () => Response.json(isFull, { status: 503 }),
    'The server answered 503 (The store is full.); retrying.',
  ],
  [
    'a refused line',
    () => new Response(`${JSON.stringify({ status: 503, problem: isFull })}\n`),
    'The server answered 503 (The store is full.); retrying.',
  ],
  [
    "a proxy's error page",
    () => new Response('<h1>Bad Gateway</h1>', { status: 502 }),
    'The server answered 502 (no reason was given); retrying.',
  ],
  [
    'a response that ends early',
    () => new Response('\n'),
    'Connection lost (the response ended before all lines were answered); reconnecting.',
  ],
])('the message before a retry describes %s', async (_, fail, message) => {
  await using api = serveImports((results) => (api.requests.length === 1 ? fail() : new Response(results)));
  const said = [];
  await sendAll(
    new Sender(lines(), ignore),
    connect(api, (text) => said.push(text)),
  );
  expect(said).toEqual([message]);
});
