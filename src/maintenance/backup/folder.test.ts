import { afterAll, expect, test } from 'bun:test';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeFolder } from '../../../test/support/at-end.ts';
import { isIntact, readManifest, readRecords, verifyFiles, writeManifest, writeRecords } from './folder.ts';

const folder = await mkdtemp(join(tmpdir(), 'planbase-backup-'));
afterAll(() => rmSync(folder, { recursive: true }));
const { signal } = new AbortController();

async function* pages(...of: unknown[][]) {
  yield* of;
}

async function write(number: number, ...records: unknown[]) {
  const file = await writeRecords(folder, `store-${number}.jsonl.gz`, pages([], records));
  const of = { store: 's', prefix: 'p', born: '1', position: 2, at: '2026-01-02T03:04:05Z' };
  return writeManifest(folder, { ...of, files: [file] });
}

test('a file returns its records, however long', async () => {
  const records = [
    { text: '\u{1F600}\n"' },
    { text: 'é'.repeat(3_000_000) },
    ...Array.from({ length: 5_000 }, (_, i) => i),
  ];
  const manifest = await write(1, ...records);
  for (const name of readdirSync(folder)) expect(statSync(join(folder, name)).mode & 0o77).toBe(0);
  await verifyFiles(folder, manifest, signal);
  const found: unknown[] = [];
  for await (const page of readRecords(join(folder, 'store-1.jsonl.gz'))) found.push(...page);
  expect(found).toEqual(records);
});

test('an interrupted backup leaves the former one, and the next one removes the rest', async () => {
  const former = await write(2, 'former');
  const interrupted = async function* () {
    yield ['new'];
    throw new Error('killed');
  };
  await expect(writeRecords(folder, 'store-3.jsonl.gz', interrupted())).rejects.toThrow('killed');
  expect(await readManifest(folder)).toEqual(former);
  await verifyFiles(folder, former, signal);
  writeFileSync(join(folder, 'notes.txt'), 'of the operator');
  await write(4, 'next');
  expect(readdirSync(folder).sort()).toEqual(['manifest.json', 'notes.txt', 'store-4.jsonl.gz']);
});

test('damaged, shortened and missing files are reported', async () => {
  const manifest = await write(5, 'x'.repeat(100));
  const path = join(folder, 'store-5.jsonl.gz');
  appendFileSync(path, 'x');
  await expect(verifyFiles(folder, manifest, signal)).rejects.toThrow('store-5.jsonl.gz');
  truncateSync(path, 20);
  await expect(verifyFiles(folder, manifest, signal)).rejects.toThrow('store-5.jsonl.gz');
  rmSync(path);
  await expect(verifyFiles(folder, manifest, signal)).rejects.toThrow('store-5.jsonl.gz');
});

test('a damaged manifest is refused', async () => {
  await write(6);
  const path = join(folder, 'manifest.json');
  const text = readFileSync(path, 'utf8');
  for (const damaged of [text.slice(0, -20), text.replace('"position": 2', '"position": 3'), '', 'null']) {
    writeFileSync(path, damaged);
    await expect(readManifest(folder)).rejects.toThrow('manifest.json is damaged');
  }
});

test('a file that cannot be read is not taken for a damaged one, which a backup would delete', async () => {
  const [file] = (await write(7)).files;
  const path = join(folder, file.name);
  expect(await isIntact(folder, file, signal)).toBe(true);
  rmSync(path);
  expect(await isIntact(folder, file, signal)).toBe(false);
  // Even root cannot read a folder as a file.
  mkdirSync(path);
  await expect(isIntact(folder, file, signal)).rejects.toThrow('EISDIR');
});

test('one file of three that is damaged is reported, and one that is missing keeps the former backup', async () => {
  const own = makeFolder();
  const writeFile = (number: number) => writeRecords(own, `history-${number}.jsonl.gz`, pages([number]));
  const files = [await writeFile(1), await writeFile(2), await writeFile(3)];
  const of = { store: 's', prefix: 'p', born: '1', position: 2, at: '2026-01-02T03:04:05Z' };
  const former = await writeManifest(own, { ...of, files });

  const newer = [await writeFile(4), await writeFile(5), await writeFile(6)];
  rmSync(join(own, newer[1].name));
  await expect(writeManifest(own, { ...of, files: newer })).rejects.toThrow('history-5.jsonl.gz was removed');
  // A folder of this name makes the new manifest fail, as a full disk would.
  mkdirSync(join(own, 'manifest.json.new'));
  await expect(writeManifest(own, { ...of, files: [newer[0]] })).rejects.toThrow('EISDIR');
  expect(await readManifest(own)).toEqual(former);
  await verifyFiles(own, former, signal);

  const path = join(own, files[1].name);
  writeFileSync(path, readFileSync(path).reverse());
  await expect(verifyFiles(own, former, signal)).rejects.toThrow(': history-2.jsonl.gz. Use another backup.');
});
