import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { isWorkbook, openIfZip } from '../../sheets/table.ts';
import { findEntryKind, verifyEntry, type ZipEntry } from '../../sheets/zip.ts';
import { type Chunks, type NamedFile, nameOf, readChunks } from '../../text/decode.ts';

/**
 * Returns the JSON file in an archive that has no tables; undefined for any other file.
 *
 * @throws {ExplainedError} if the archive has several, or is damaged
 */
export async function findZippedJson(file: NamedFile): Promise<ZipEntry | undefined> {
  const all = (await openIfZip(file, nameOf(file))) ?? [];
  const entries = all.filter(findEntryKind);
  if (isWorkbook(all) || entries.some((entry) => findEntryKind(entry) !== 'json')) return undefined;
  const [first, second] = entries;
  if (second !== undefined)
    throw new ExplainedError(
      `${nameOf(file)} contains several JSON files, such as ${first?.path} and ${second.path}. Unpack it, and import each by itself.`,
    );
  return first;
}

/** Yields the bytes of a JSON file, which may be in an archive. */
export async function* readJsonBytes(file: NamedFile): Chunks {
  const entry = await findZippedJson(file);
  if (entry === undefined) return yield* readChunks(file);
  await verifyEntry(entry);
  yield* entry.read();
}
