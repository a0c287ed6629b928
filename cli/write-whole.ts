import { mkdtemp, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { replaceFile } from './replace-file.ts';

/**
 * Writes a file in a new folder next to its place, and moves it there when it is complete. So `write` can still read an
 * earlier file, and nobody finds half of the new one. `write` may put other files beside it. A pipe or a device such as
 * `/dev/null` stays, and is written directly.
 */
export async function writeWhole(
  file: string,
  signal: AbortSignal,
  write: (path: string) => Promise<void>,
): Promise<void> {
  let folder: string | undefined;
  try {
    const isReplaced = await stat(file).then(
      (found) => found.isFile(),
      () => true,
    );
    if (!isReplaced) return await write(file);
    folder = await mkdtemp(`${file}.`);
    const path = join(folder, basename(file));
    await write(path);
    await replaceFile(path, file);
  } catch (error) {
    signal.throwIfAborted();
    // The system refuses it.
    if (error instanceof Error && 'syscall' in error)
      throw new ExplainedError(`Cannot write ${file}: ${error.message}`, { cause: error });
    throw error;
  } finally {
    if (folder !== undefined) await rm(folder, { recursive: true });
  }
}
