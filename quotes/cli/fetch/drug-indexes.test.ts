/** Every URL here leads to a server that the test has started on loopback. */
import { expect, test } from 'bun:test';
import { once } from 'node:events';
import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { readText } from '../../../files/text/decode.ts';
import { atEnd, makeFolder } from '../../../test/support/at-end.ts';
import { toDrugsJson } from '../drugs/drugs-json.fixture.ts';
import { followIndexes, readIndexUrls, usualLimits } from './drug-indexes.ts';

const text = toDrugsJson([5], ['11111TX0010001']);

/** Stands for a service in the private network. */
const inner = { connections: 0, port: 0 };
const innerServer = createServer((socket) => {
  inner.connections++;
  socket.destroy();
});
await once(innerServer.listen(0, '127.0.0.1'), 'listening');
inner.port = innerServer.address().port;
atEnd(() => innerServer.close());

const toEndless = (bytes) =>
  new Response(
    new ReadableStream({
      async pull(controller) {
        await Bun.sleep(1);
        controller.enqueue(new Uint8Array(bytes).fill(0x20));
      },
    }),
  );
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  routes: {
    '/index': ({ url }) => Response.json({ formulary_urls: new URL(url).searchParams.getAll('url') }),
    '/redirect': ({ url }) => Response.redirect(new URL(url).searchParams.get('url') ?? url),
    '/drugs': () => new Response(text, { headers: { 'last-modified': 'Mon, 02 Nov 2020 10:00:00 GMT' } }),
    '/page': () => new Response('<!doctype html><title>Sign in</title>'),
    '/forbidden': () => new Response('', { status: 403 }),
    '/endless': () => toEndless(200_000),
    '/slow': () => toEndless(1),
  },
});
atEnd(() => server.stop(true));
const { origin } = server.url;
const at = (path, ...urls) => `${origin}/${path}?${new URLSearchParams(urls.map((url) => ['url', url]))}`;

async function follow(indexes, { limits, ...more } = {}) {
  const folder = makeFolder();
  const options = {
    folder,
    allowedOrigin: origin,
    signal: new AbortController().signal,
    limits: { ...usualLimits, fileBytes: 2 ** 20, filesPerIndex: 2, ...limits },
    ...more,
  };
  const insurers = Object.keys(indexes).map((issuerId) => ({ issuerId }));
  const urls = new Map(Object.entries(indexes).map(([issuerId, url]) => [issuerId, url ? [url] : []]));
  return { folder, batches: await Array.fromAsync(followIndexes(urls, insurers, options, { at() {} })) };
}

test('a drug index is fetched once for all of its insurers, and a failure affects no other index', async () => {
  const index = at('index', at('redirect', at('drugs')));
  const { batches } = await follow({ 11111: index, 22222: at('forbidden'), 33333: index, 44444: undefined });
  expect(batches).toMatchObject([
    {
      insurers: [{ issuerId: '11111' }, { issuerId: '33333' }],
      files: [{ date: '2020-11-02', size: text.length }],
    },
    {
      failure: expect.stringMatching(
        /^Insurer 22222: could not download .*: the server responded 403 Forbidden\.$/,
      ),
    },
    { failure: 'Insurer 44444: the Machine-Readable URL PUF has no index.' },
  ]);
});

test('files beyond maxKeptBytes are deleted once they are read, and the oldest stay', async () => {
  const insurers = ['11111', '22222', '33333'].map((issuerId) => ({ issuerId }));
  const urls = new Map(insurers.map(({ issuerId }) => [issuerId, [at('index', at('drugs', issuerId))]]));
  const folder = makeFolder();
  const sizeOf = (names) => names.reduce((sum, name) => sum + Bun.file(join(folder, name)).size, 0);
  async function run(some, maxKeptBytes?: number) {
    const options = { folder, allowedOrigin: origin, signal: new AbortController().signal, maxKeptBytes };
    for await (const { files } of followIndexes(urls, some, options, { at() {} }))
      expect(await readText(files[0].read())).toBe(text);
    return readdirSync(folder).sort();
  }
  const first = await run(insurers.slice(0, 1));
  for (const name of first) utimesSync(join(folder, name), 0, 0);
  const bytes = sizeOf(first);
  expect(await run(insurers.slice(1), bytes)).toEqual(first);
  expect(await run(insurers, 0)).toEqual([]);
});

test.each([
  ['the server sent a web page instead', at('page')],
  ['has no list of formulary_urls', at('drugs')],
  ['the index lists more than 2 files', at('index', 'a', 'b', 'c')],
  ['it is not a valid URL', at('index', 'drugs.json')],
  ['the server sent a web page instead', at('index', at('drugs'), at('page'))],
  ['it redirects more than 5 times', at('index', at('redirect'))],
])('fetching a drug index fails with the cause "%s"', async (cause, index) => {
  expect((await follow({ 11111: index })).batches).toMatchObject([
    { failure: expect.stringContaining(cause) },
  ]);
});

test('an endless response ends at the limit of size or of time, and a large one leaves no file', async () => {
  const large = await follow({ 11111: at('endless') }, { limits: { indexBytes: 2 ** 20 } });
  expect(large.batches[0].failure).toEndWith('it is larger than 1 MiB.');
  expect(readdirSync(large.folder)).toEqual([]);
  const slow = await follow({ 11111: at('slow') }, { limits: { startMs: 60 } });
  expect(slow.batches[0].failure).toEndWith('it arrives at less than 100 kB a second.');
});

test.each([
  [`https://127.0.0.1:${inner.port}/`, '127.0.0.1 is a private or reserved address.'],
  [`https://localhost:${inner.port}/`, 'is a private or reserved address.'],
  [`http://127.0.0.1:${inner.port}/`, '127.0.0.1 is a private or reserved address.'],
  [`ftp://127.0.0.1:${inner.port}/`, 'it is not an HTTPS address.'],
])('neither an index, nor a file, nor a redirect leads to %s', async (url, cause) => {
  const { batches } = await follow({
    11111: url,
    22222: at('index', url),
    33333: at('index', at('redirect', url)),
  });
  expect(batches.map(({ failure }) => failure.slice(-cause.length))).toEqual([cause, cause, cause]);
  expect(batches[2].failure).toContain(`it redirects to ${url.replace('http:', 'https:')}, and `);
  expect(inner.connections).toBe(0);
});

test('a mirror at a private address is refused unless its origin is allowed', async () => {
  const { batches } = await follow({ 11111: at('index', at('drugs')) }, { allowedOrigin: undefined });
  expect(batches[0].failure).toEndWith(' over HTTPS: 127.0.0.1 is a private or reserved address.');
});

test("reads each insurer's URLs from the table of CMS", async () => {
  const path = join(makeFolder(), 'urls.csv');
  writeFileSync(path, 'State,Issuer ID,URL Submitted\nTX,11111,a\nTX,11111,a\nTX,11111,b\nTX,2222,\n');
  expect([...(await readIndexUrls(path))]).toEqual([
    ['11111', ['a', 'b']],
    ['02222', []],
  ]);
});
