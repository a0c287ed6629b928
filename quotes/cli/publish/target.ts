import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFile } from '../../../cli/replace-file.ts';
import type { ReadFile } from '../../published/folder.ts';
import { type Manifest, manifestPath } from '../../published/format.ts';

/** Where plans are published. */
export interface Target {
  readonly read: ReadFile;
  write(path: string, bytes: Uint8Array<ArrayBuffer>): Promise<void>;
}

/** The temporary file for atomic writes. If an interrupted run leaves it behind, the next run overwrites it. */
const partialName = '.planbase-partial';

/**
 * Returns a target that writes files atomically. Writes must not overlap. An unchanged file is not rewritten, so that
 * it keeps its modification time for upload tools.
 */
export function toFolder(folder: string, signal: AbortSignal): Target {
  const read = (path: string) => readFile(join(folder, path));
  return {
    read,
    async write(path, bytes) {
      signal.throwIfAborted();
      if ((await read(path).catch(() => undefined))?.equals(bytes)) return;
      const [file, partial] = [join(folder, path), join(folder, partialName)];
      await mkdir(dirname(file), { recursive: true });
      await writeFile(partial, bytes);
      await replaceFile(partial, file);
    },
  };
}

export function toMemory(): Target {
  const files = new Map<string, Uint8Array<ArrayBuffer>>();
  return {
    read: async (path) => files.get(path) ?? Promise.reject(new Error('no such file')),
    write: async (path, bytes) => void files.set(path, bytes),
  };
}

export const writeManifest = (target: Target, manifest: Manifest): Promise<void> =>
  target.write(manifestPath, Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
