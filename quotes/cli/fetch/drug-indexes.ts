/** Follows the insurers' indexes to their `drugs.json` files. Third parties write these URLs and what is behind them. */
import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { recognize } from '../../../files/plans/cms/kinds.ts';
import { readRows } from '../../../files/sheets/header.ts';
import { textOf } from '../../../files/sheets/row.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { readText } from '../../../files/text/decode.ts';
import type { ProgressBar } from '../../../src/commands/progress-bar.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import type { ListFile } from '../drugs/collect.ts';
import { toListFile } from '../drugs/drug-files.ts';
import type { Batch } from '../drugs/import-drugs.ts';
import type { Insurer } from '../drugs/insurers.ts';
import { checkFile } from './check-file.ts';
import { download } from './download.ts';
import { guardFetch, isUpgraded } from './guarded-fetch.ts';

export const usualLimits = {
  indexBytes: 4 * 2 ** 20,
  fileBytes: 2 * 2 ** 30,
  /** The longest known index has 130. */
  filesPerIndex: 500,
  bytesPerIndex: 16 * 2 ** 30,
  /** A download may take this long, plus the time that its bytes need at the lowest speed. */
  startMs: 60_000,
  minBytesPerS: 100_000,
};

export interface IndexOptions {
  readonly folder: string;
  readonly allowedOrigin: string | undefined;
  /** How much may stay in the folder for the next run. Default: everything. */
  readonly maxKeptBytes?: number | undefined;
  readonly signal: AbortSignal;
  readonly limits?: typeof usualLimits;
}

/** Returns the URLs that each insurer has submitted, by its ID. */
export async function readIndexUrls(path: string): Promise<Map<string, string[]>> {
  const tables = (await openTables(Bun.file(path))) ?? [];
  const file = tables.map(recognize).find((found) => found?.kind.name === 'Machine-Readable URL');
  if (file === undefined) throw new ExplainedError(`${path} has no Machine-Readable URL PUF. Check its URL.`);
  const { table, header, columns } = file;
  const urls = new Map<string, string[]>();
  for await (const { cells } of readRows(table, { row: header.row, columns })) {
    const [issuerId = '', url = ''] = ['IssuerId', 'URL Submitted'].map((name) =>
      textOf(cells[columns.get(name) ?? -1]),
    );
    const known = getOrAdd(urls, issuerId.padStart(5, '0'), () => []);
    if (url !== '' && !known.includes(url)) known.push(url);
  }
  return urls;
}

/**
 * Downloads the files of one index at a time, which must be read before the next batch is requested. An index speaks only
 * for the insurers that have submitted it.
 */
export async function* followIndexes(
  indexUrls: ReadonlyMap<string, readonly string[]>,
  all: readonly Insurer[],
  options: IndexOptions,
  bar: ProgressBar,
): AsyncGenerator<Batch> {
  const groups = groupBy(all, ({ issuerId }) => (indexUrls.get(issuerId) ?? []).toSorted().join('\n'));
  let done = 0;
  for (const [urls, insurers] of groups) {
    const who = `${insurers.length === 1 ? 'Insurer' : 'Insurers'} ${insurers.map(({ issuerId }) => issuerId).join(', ')}`;
    const onProgress = (text: string) => bar.at({ done, total: groups.size, text: `${who}: ${text}` });
    try {
      if (urls === '') throw new Error('the Machine-Readable URL PUF has no index');
      yield {
        insurers,
        isOneSource: true,
        files: await downloadLists(urls.split('\n'), options, onProgress),
      };
    } catch (error) {
      options.signal.throwIfAborted();
      yield { insurers, failure: `${who}: ${toReason(error).replace(/\.$/, '')}.` };
    }
    if (options.maxKeptBytes !== undefined) await trim(options.folder, options.maxKeptBytes);
    done++;
  }
}

/**
 * Deletes the downloads that don't fit. The oldest stay: each run reads the same files in the same order, so keeping the
 * newest would delete every file before its next use.
 */
async function trim(folder: string, maxBytes: number): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  const files = await Promise.all(
    names.map(async (name) => {
      const { size, mtimeMs } = await stat(join(folder, name));
      return { name, size, mtimeMs };
    }),
  );
  files.sort((a, b) => a.mtimeMs - b.mtimeMs);
  let left = maxBytes;
  // A download's version and its unfinished part have the same name, with further extensions.
  for (const group of groupBy(files, ({ name }) => name.split('.')[0]).values()) {
    const bytes = group.reduce((sum, { size }) => sum + size, 0);
    if (bytes <= left) left -= bytes;
    else for (const { name } of group) await rm(join(folder, name));
  }
}

async function downloadLists(
  indexUrls: readonly string[],
  options: IndexOptions,
  onProgress: (text: string) => void,
): Promise<ListFile[]> {
  const { limits = usualLimits } = options;
  const urls = new Set<string>();
  for (const indexUrl of indexUrls) {
    const index = await downloadGuarded(indexUrl, limits.indexBytes, options, () => onProgress('index'));
    for (const url of await readIndex(index, limits.indexBytes)) urls.add(url);
  }
  if (urls.size > limits.filesPerIndex)
    throw new Error(`the index lists more than ${limits.filesPerIndex} files`);
  const files: ListFile[] = [];
  let left = limits.bytesPerIndex;
  for (const url of urls) {
    const file = await downloadGuarded(url, Math.min(limits.fileBytes, left), options, (bytes) =>
      onProgress(`file ${files.length + 1} of ${urls.size}, ${Math.round(bytes / 1e6)} MB`),
    );
    files.push(file);
    left -= file.size;
  }
  return files;
}

async function readIndex({ name, read }: ListFile, maxBytes: number): Promise<string[]> {
  const index = await readText(read(), maxBytes)
    .then(JSON.parse)
    .catch((cause) => {
      throw new Error(`${name} is cut off or is not valid JSON`, { cause });
    });
  const urls: unknown = index?.formulary_urls;
  if (Array.isArray(urls) && urls.length > 0 && urls.every((url) => typeof url === 'string'))
    return urls.map((url) => url.trim());
  throw new Error(`${name} has no list of formulary_urls`);
}

async function downloadGuarded(
  url: string,
  maxBytes: number,
  { folder, allowedOrigin, signal, limits = usualLimits }: IndexOptions,
  onProgress: (bytes: number) => void,
): Promise<ListFile> {
  const name = hidePasswords(url).slice(0, 200);
  const path = join(folder, `${new Bun.CryptoHasher('sha256').update(url).digest('hex').slice(0, 32)}.json`);
  const late = new AbortController();
  const startedMs = performance.now();
  let furthest = 0;
  const clock = setInterval(() => {
    if (performance.now() - startedMs > limits.startMs + (1_000 * furthest) / limits.minBytesPerS)
      late.abort(new Error(`it arrives at less than ${limits.minBytesPerS / 1_000} kB a second`));
  }, limits.startMs / 60);
  try {
    const { lastModified } = await download({
      url,
      path,
      maxBytes,
      request: guardFetch(allowedOrigin),
      signal: AbortSignal.any([signal, late.signal]),
      check: (part) => checkFile(part, 'drugs.json'),
      onProgress(bytes) {
        furthest = Math.max(furthest, bytes);
        onProgress(bytes);
      },
      onWait() {},
    });
    return toListFile(path, name, lastModified);
  } catch (cause) {
    const how = isUpgraded(URL.parse(url), allowedOrigin) ? ' over HTTPS' : '';
    throw new Error(`could not download ${name}${how}: ${toReason(cause)}`);
  } finally {
    clearInterval(clock);
  }
}
