import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, makeFolder } from '../../local/instance.ts';
import type { Api } from './api.ts';
import { isCurrentOrAncestor, type SavedWrite } from './saved-write.ts';
import { type Answer, readRevision, type Target } from './sender.ts';

/** The progress of an import. */
export interface Position {
  /** Bytes of the completed lines. */
  readonly offset: number;
  /** Number of completed lines. */
  readonly lines: number;
  /** Size of the file of failed lines, without lines that are not completed. */
  readonly failedBytes: number;
  /** Number of lines by outcome. */
  readonly outcomes: Readonly<Record<string, number>>;
  /** The newest revision among the completed lines, which shows whether the store still has them. */
  readonly newest?: SavedWrite | undefined;
  /** The ID under which the history groups the import's writes for an undo. Versions up to 1.0.0 did not save it. */
  readonly changeSet?: string;
}

export const beginning: Position = { offset: 0, lines: 0, failedBytes: 0, outcomes: {} };

/**
 * Saves the position of an import, so that it can resume if neither its files nor their conversion have changed.
 *
 * @param conversion the serialized options that affect how a table is converted to plans
 */
export function openJournal(
  instance: Instance,
  paths: readonly string[],
  target: Omit<Target, 'token'>,
  conversion: string | undefined,
) {
  const [real = '', ...others] = paths.map((path) => realpathSync(path));
  const identity = JSON.stringify([
    ...identify(real),
    target.url,
    target.existing,
    ...others.flatMap(identify),
    ...(conversion === undefined ? [] : [conversion]),
  ]);
  const folder = join(instance.top, 'imports');
  const name = createHash('sha256').update(real).digest('hex').slice(0, 32);
  const file = join(folder, `${name}.json`);
  return {
    position: read(file, identity),
    save(position: Position): void {
      makeFolder(folder);
      // Replace the file atomically, in case the process is killed.
      writeFileSync(`${file}.part`, JSON.stringify({ identity, position }));
      renameSync(`${file}.part`, file);
    },
    /** Deletes the saved position. */
    remove: () => rmSync(file, { force: true }),
  };
}

/** Returns the newer of two writes: the newest one so far, and the one that `answer` reports. */
export function findNewest({ newest }: Position, answer: Answer): Position['newest'] {
  const { objectId } = answer;
  const revision = readRevision(answer) ?? 0;
  return objectId !== undefined && revision > (newest?.revision ?? 0) ? { objectId, revision } : newest;
}

/**
 * Returns `position` if the store still has the writes up to it, and otherwise the beginning. Versions up to 1.0.0
 * saved no `newest`, and could save a position beyond lines that were never stored. Their imports always start over.
 */
export async function confirmPosition(position: Position, api: Api, signal: AbortSignal): Promise<Position> {
  const { newest, outcomes } = position;
  // A deletion's result has no revision, so the deletion may be newer than `newest`, and cannot be confirmed.
  if (newest === undefined || outcomes['deleted'] !== undefined) return beginning;
  return (await isCurrentOrAncestor(api, newest, signal)) ? position : beginning;
}

function identify(path: string): readonly unknown[] {
  const { dev, ino, size, mtimeMs } = statSync(path);
  return [path, dev, ino, size, mtimeMs];
}

function read(file: string, identity: string): Position {
  try {
    // The cast is safe, because only `save` writes this file.
    const found = JSON.parse(readFileSync(file, 'utf8')) as { identity: string; position: Position };
    return found.identity === identity ? found.position : beginning;
  } catch {
    return beginning;
  }
}
