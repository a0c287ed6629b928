/** Reads the entries of a zip archive as streams. A workbook is such an archive, too. */
import {
  BlobReader,
  configure,
  type FileEntry,
  Uint8ArrayReader,
  ZipReader,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { toReason } from '../../src/lib/error-reason.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Chunks, readStream } from '../text/decode.ts';

// Workers are unlimited, because an import reads several entries at once, and none may wait for another. Chunks are
// small, so that each unpacks to at most 16 MiB.
configure({ useWebWorkers: false, maxWorkers: Number.MAX_SAFE_INTEGER, chunkSize: 16_384 });

/** Seven times the size of the federal file of premium rates. Entries are streamed, so this bounds time, not memory. */
const maxUnpackedBytes = 2 * 2 ** 30;
const maxEntries = 10_000;

export interface ZipEntry {
  /** The path within the archive, including folders. */
  readonly path: string;
  /** The uncompressed size in bytes. An entry that turns out larger is damaged. */
  readonly size: number;
  /** @throws {ExplainedError} if the entry is damaged; a wrong checksum shows only after its last chunk */
  read(): Chunks;
}

/**
 * Lists the files in an archive.
 *
 * @throws {ExplainedError} if it is damaged, too large, or has a password
 */
export async function openZip(archive: Blob | Uint8Array, name: string): Promise<ZipEntry[]> {
  const source = archive instanceof Uint8Array ? new Uint8ArrayReader(archive) : new BlobReader(archive);
  // Some programs write headers that disagree in harmless ways. Sizes and checksums are still compared.
  const reader = new ZipReader(source, { strictness: 'tolerant' });
  const files: FileEntry[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (!entry.directory) files.push(entry);
      if (files.length > maxEntries) break;
    }
  } catch (cause) {
    throw explainDamage(name, cause);
  }
  if (files.length > maxEntries)
    throw new ExplainedError(`${name} contains more than 10,000 files. Unpack it, and import its tables.`);
  if (files.some(({ encrypted }) => encrypted))
    throw new ExplainedError(`${name} is password-protected. Unpack it, and import its tables.`);
  if (files.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0) > maxUnpackedBytes)
    throw new ExplainedError(`${name} unpacks to more than 2 GiB. Import its tables as CSV files.`);
  return files.map((file) => ({
    path: file.filename.replaceAll('\\', '/'),
    size: file.uncompressedSize,
    read: () => unpack(file, name),
  }));
}

/** Files to skip: those that macOS and Excel add to a folder, and publishers' documentation. */
const isExtra = (path: string): boolean =>
  /(?:^|\/)(?:__MACOSX\/|\.[^./]|~\$)|read[ _-]?me[^/]*$/i.test(path);

/** Says by its name what an entry is; undefined if it is of no use to an import. */
export function findEntryKind({ path }: ZipEntry): 'archive' | 'workbook' | 'csv' | 'json' | undefined {
  if (isExtra(path)) return undefined;
  if (/\.(?:zip|gz)$/i.test(path)) return 'archive';
  if (/\.(?:xls[xmb]?|ods)$/i.test(path)) return 'workbook';
  if (/\.(?:csv|tsv|txt)$/i.test(path)) return 'csv';
  return /\.(?:json|ndjson|jsonl)$/i.test(path) ? 'json' : undefined;
}

/**
 * Verifies an entry's checksum before the entry is used. A mismatch shows only after the last chunk, and by then an
 * import would have stored damaged plans.
 */
export async function verifyEntry(entry: ZipEntry): Promise<void> {
  for await (const _ of entry.read());
}

async function* unpack(file: FileEntry, name: string): Chunks {
  let controller: TransformStreamDefaultController | undefined;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start(started) {
      controller = started;
    },
  });
  // The stream ends only after the checksum has been compared.
  file
    .getData(writable, { checkCrc32: true, preventClose: true })
    .then(() => writable.close())
    .catch((error) => controller?.error(error));
  try {
    yield* readStream(readable);
  } catch (cause) {
    throw explainDamage(name, cause);
  }
}

function explainDamage(name: string, cause: unknown): ExplainedError {
  const problem = `${name} is damaged or incomplete (${toReason(cause)}).`;
  return new ExplainedError(`${problem} Download or save it again.`, { cause });
}
