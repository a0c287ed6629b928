import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { makeFolder } from '../../../test/support/at-end.ts';
import { download } from './download.ts';
import { FileServer } from './file-server.fixture.ts';

const first = 'a'.repeat(500) + 'b'.repeat(500);
const second = 'c'.repeat(1_000);

async function setUp() {
  const server = await FileServer.start();
  server.publish('file', first);
  const folder = makeFolder();
  const path = join(folder, 'file');
  const job = {
    url: `${server.url}/file`,
    path,
    signal: new AbortController().signal,
    check: async () => {},
    onProgress: () => {},
    onWait: () => {},
  };
  /** Interrupts a download after 400 bytes. */
  const begin = async () => {
    const controller = new AbortController();
    server.faults.push({ stallsAfter: 400 });
    const onProgress = (bytes) => bytes === 400 && controller.abort(new Error('Interrupted.'));
    await expect(download({ ...job, signal: controller.signal, onProgress })).rejects.toThrow('Interrupted.');
  };
  return { server, job, begin, read: () => Bun.file(path).text(), list: () => readdirSync(folder).sort() };
}

test.each(['strong', 'weak', 'none'])(
  'with a %s entity tag, only a changed file is downloaded again',
  async (etag) => {
    const { server, job, read, list } = await setUp();
    server.etag = etag;
    expect(await download(job)).toEqual({ isChanged: true, lastModified: expect.stringContaining('2020') });
    expect(await download(job)).toEqual({ isChanged: false, lastModified: expect.stringContaining('2020') });
    server.publish('file', second);
    expect((await download(job)).isChanged).toBe(true);
    expect([server.statuses, await read(), list()]).toEqual([[200, 304, 200], second, ['file', 'file.json']]);
  },
);

test('a copy that was damaged, or came from another address, is downloaded again', async () => {
  const { server, job, read } = await setUp();
  await download(job);
  await Bun.write(job.path, second);
  await download(job);
  await download({ ...job, url: `${job.url}?mirror` });
  expect([server.statuses, await read()]).toEqual([[200, 200, 200], first]);
});

test.each([
  ['strong', 206],
  ['none', 206],
  ['weak', 200],
])('with a %s entity tag, an interrupted download continues with %d', async (etag, status) => {
  const { server, job, begin, read } = await setUp();
  server.etag = etag;
  await begin();
  await download(job);
  expect([server.statuses, await read()]).toEqual([[200, status], first]);
});

test.each([
  ['honors', 'strong', [200, 200]],
  ['ignores', 'strong', [200, 206, 200]],
  ['ignores', 'none', [200, 206, 200]],
])(
  'two versions are never joined if the server %s If-Range (entity tag: %s)',
  async (way, etag, statuses) => {
    const { server, job, begin, read } = await setUp();
    server.etag = etag;
    await begin();
    server.publish('file', second);
    server.faults.push({ ignoresIfRange: way === 'ignores' });
    await download(job);
    expect([server.statuses, await read()]).toEqual([statuses, second]);
  },
);

test('a broken connection, 408 and 429 are retried, but a missing file is not', async () => {
  const { server, job, read } = await setUp();
  server.faults.push({ breaksAfter: 300 }, { status: 408 }, { status: 429 });
  await download(job);
  expect(await read()).toBe(first);
  await expect(download({ ...job, url: `${server.url}/other` })).rejects.toThrow('responded 404');
  expect(server.statuses.slice(1)).toEqual([408, 429, expect.any(Number), 404]);
});

test('download attempts that make progress do not count toward the retry limit', async () => {
  const { server, job, read } = await setUp();
  server.faults.push(...Array(6).fill({ stallsAfter: 100 }), { status: 503 });
  await download({ ...job, onProgress: (bytes) => bytes <= 600 && server.disconnect() });
  expect([server.statuses, await read()]).toEqual([[200, ...Array(5).fill(206), 503, 206], first]);
});

test.each([
  [{ 'retry-after': '120' }],
  [{ 'retry-after': 'Thu, 01 Oct 2020 00:02:00 GMT', date: 'Thu, 01 Oct 2020 00:00:00 GMT' }],
])('a download waits two minutes after a 429 with the headers %j', async (headers) => {
  const { server, job } = await setUp();
  server.faults.push({ status: 429, headers });
  const controller = new AbortController();
  // Longer than the first backoff.
  const onWait = (ms) => setTimeout(() => controller.abort(new Error(`Waiting for ${ms} ms.`)), 200);
  await expect(download({ ...job, signal: controller.signal, onWait })).rejects.toThrow('for 120000 ms');
  expect(server.statuses).toEqual([429]);
});

test('a pause of more than five minutes is left to the user', async () => {
  const { server, job } = await setUp();
  server.faults.push({ status: 503, headers: { 'retry-after': '3600' } });
  await expect(download(job)).rejects.toThrow('asks to try again in 60 minutes');
});

test('a file that stays short or fails its check never replaces the earlier copy', async () => {
  const { server, job, read, list } = await setUp();
  await download(job);
  server.publish('file', second);
  server.etag = 'weak';
  server.faults.push(...Array(5).fill({ breaksAfter: 100 }));
  await expect(download(job)).rejects.toThrow();
  const check = () => Promise.reject(new Error('damaged'));
  await expect(download({ ...job, check })).rejects.toThrow('damaged');
  expect([await read(), list()]).toEqual([first, ['file', 'file.json']]);
});

test('a file of more than 1 GiB is refused', async () => {
  const { server, job } = await setUp();
  server.faults.push({ stallsAfter: 10, announces: 2 ** 31 });
  await expect(download(job)).rejects.toThrow('larger than 1 GiB');
});

test('asks for compression, stores the file unpacked, and limits its unpacked size', async () => {
  const { server, job, read } = await setUp();
  server.compresses = true;
  await expect(download({ ...job, maxBytes: 999 })).rejects.toThrow('larger than');
  const totals = [];
  await download({ ...job, onProgress: (_, total) => totals.push(total) });
  await download(job);
  // Only a compressed response does not tell the size.
  expect([server.statuses, totals, await read()]).toEqual([[200, 200, 304], [undefined], first]);
});

test('after a compressed download breaks, a plain one starts over and is resumed', async () => {
  const { server, job, read } = await setUp();
  server.compresses = true;
  server.faults.push({ breaksAfter: 20 }, { stallsAfter: 400 });
  await download({ ...job, onProgress: (bytes, total) => bytes === 400 && total && server.disconnect() });
  expect([server.statuses, await read()]).toEqual([[200, 200, 206], first]);
});

test('a compressed range is not joined to a plain beginning', async () => {
  const { server, job, begin, read } = await setUp();
  await begin();
  server.faults.push({ headers: { 'content-encoding': 'gzip' } });
  server.compresses = true;
  await download(job);
  expect([server.statuses, await read()]).toEqual([[200, 206, 200], first]);
});

test.each([
  ['gzip', gzipSync],
  ['deflate', deflateSync],
  ['br', brotliCompressSync],
])('%s is unpacked, and never accepted if it is cut off', async (coding, pack) => {
  const { server, job, read } = await setUp();
  const fault = { headers: { 'content-encoding': coding } };
  server.publish('file', pack(first));
  server.faults.push(fault);
  await download(job);
  server.publish('file', pack(second).subarray(0, -3));
  server.faults.push(fault, { status: 404 });
  await expect(download(job)).rejects.toThrow('404');
  expect(await read()).toBe(first);
});
