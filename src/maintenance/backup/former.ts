/** Reads the backup that a folder already has, so that the next backup loses nothing of it. */
import { dirname, join } from 'node:path';
import type { HistoryDocument } from '../../es/history-index.ts';
import { toShellWord } from '../../lib/shell-word.ts';
import { program } from '../../lib/terminal/program.ts';
import type { ChangeRecord, PlanRecord } from '../../store/backup.ts';
import { type BackupFile, isIntact, type Manifest, readRecords } from './folder.ts';

export interface Former {
  readonly folder: string;
  readonly manifest: Manifest;
  /** The files whose checksums are right. */
  readonly intact: readonly BackupFile[];
  /** The revisions that were still in the stream of changes, oldest first. Only the `store-*` file has them. */
  readonly changes: readonly number[];
  /** The backup's last commit: the newest of `changes`, or else `manifest.position`. */
  readonly last: number;
}

export async function readFormer(folder: string, manifest: Manifest, signal: AbortSignal): Promise<Former> {
  const intact: BackupFile[] = [];
  for (const file of manifest.files) if (await isIntact(folder, file, signal)) intact.push(file);
  const changes: number[] = [];
  for await (const page of readRevisions({ folder, intact }, 'store', signal))
    for (const { revision } of page) if (revision > manifest.position) changes.push(revision);
  return { folder, manifest, intact, changes, last: changes.at(-1) ?? manifest.position };
}

type Line = PlanRecord | ChangeRecord | (HistoryDocument & { kind?: undefined }) | { kind: 'other' };

/**
 * Yields the revisions in the intact files of one kind. A plan record holds a plan whose last change had already left
 * the stream, or was unreadable there. Such a record is yielded as a `replace` revision without a `base` (the link to
 * the plan's previous revision).
 */
export async function* readRevisions(
  { folder, intact }: Pick<Former, 'folder' | 'intact'>,
  kind: 'store' | 'history',
  signal: AbortSignal,
): AsyncGenerator<HistoryDocument[]> {
  for (const { name } of intact.filter((file) => file.name.startsWith(kind))) {
    for await (const lines of readRecords(join(folder, name))) {
      signal.throwIfAborted();
      // The cast is safe, because the checksum shows that `backup` has written the file.
      yield (lines as readonly Line[])
        .filter((line) => 'revision' in line)
        .map(({ kind: _, ...line }) => ({ operation: 'replace', previous: line.revision - 1, ...line }));
    }
  }
}

export function adviseNewFolder(folder: string): string {
  const minute = new Date().toISOString().slice(0, 16).replace(':', '');
  const advice = `To back up to a new folder, run: ${program} backup ${toShellWord(`${folder}-${minute}`)}`;
  // Compose mounts the folder itself at /backup, and nothing beside it is writable.
  const mayBeMounted = dirname(folder) === '/';
  return mayBeMounted ? `${advice}\nIn a container, mount a new folder at ${folder} instead.` : advice;
}
