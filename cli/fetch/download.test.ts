import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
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
  'with a %s entity tag, only a changed file is sent again',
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
  ['honors', false, [200, 200]],
  ['ignores', true, [200, 206, 200]],
])('two versions are never joined if the server %s If-Range', async (_, ignoresIfRange, statuses) => {
  const { server, job, begin, read } = await setUp();
  await begin();
  server.publish('file', second);
  server.faults.push({ ignoresIfRange });
  await download(job);
  expect([server.statuses, await read()]).toEqual([statuses, second]);
});

test('a broken connection and a server error are retried, but a missing file is not', async () => {
  const { server, job, read } = await setUp();
  server.faults.push({ breaksAfter: 300 }, { status: 503 });
  await download(job);
  expect(await read()).toBe(first);
  await expect(download({ ...job, url: `${server.url}/other` })).rejects.toThrow('responded 404');
  expect(server.statuses.slice(1)).toEqual([503, expect.any(Number), 404]);
});

test('a file that stays short or fails its check never replaces the earlier copy', async () => {
  const { server, job, read, list } = await setUp();
  await download(job);
  server.publish('file', second);
  server.faults.push(...Array(4).fill({ breaksAfter: 100 }));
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
