import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, makeFolder } from '../../local/instance.ts';
import { version } from '../../package.json' with { type: 'json' };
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
  /** The ID under which the history groups the import's writes for an undo. */
  readonly changeSet?: string;
}

interface Saved {
  /** The version of Planbase that saved the position. A file without it counts as that of another version. */
  readonly version?: string;
  /**
   * A JSON array that identifies the files and the target, followed by the conversion of tables or the `--org` of JSON,
   * and any `--encoding`.
   */
  readonly identity: string;
  readonly position: Position;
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
  target: Omit<Target, 'token'> & { readonly encoding?: string | undefined },
  conversion: string | undefined,
) {
  const [real = '', ...others] = paths.map((path) => realpathSync(path));
  const files = [...identify(real), target.url, target.existing, ...others.flatMap(identify)];
  // A table's conversion includes its organization.
  const choices = conversion ?? target.org;
  const identity = JSON.stringify([...files, choices, target.encoding].filter((each) => each !== undefined));
  const folder = join(instance.top, 'imports');
  const name = createHash('sha256').update(real).digest('hex').slice(0, 32);
  const file = join(folder, `${name}.json`);
  const saved = read(file);
  // The position in a table counts plans, which another version may convert differently, or in another order. The
  // position in a JSON file counts bytes, so it holds for every version.
  const isFromOtherVersion =
    conversion !== undefined && saved?.version !== version && hasFiles(saved?.identity, files);
  return {
    position: saved && (isFromOtherVersion || saved.identity === identity) ? saved.position : beginning,
    /** If so, the import must start again, but its writes so far belong to the position's change set. */
    isFromOtherVersion,
    save(position: Position): void {
      makeFolder(folder);
      // Replace the file atomically, in case the process is killed.
      writeFileSync(`${file}.part`, JSON.stringify({ version, identity, position }));
      renameSync(`${file}.part`, file);
    },
    /** Deletes the saved position. */
    remove: () => rmSync(file, { force: true }),
  };
}

/** Returns the newer of two writes: the newest one so far, and the one that `answer` reports. */
export function findNewest({ newest }: Position, answer: Answer): Position['newest'] {
  const { objectId, org } = answer;
  const revision = readRevision(answer) ?? 0;
  return objectId !== undefined && revision > (newest?.revision ?? 0) ? { objectId, org, revision } : newest;
}

/** Returns `position` if the store still has the writes up to it, and otherwise the beginning. */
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

/** Whether an identity is that of these files and their target, with any conversion. */
const hasFiles = (identity: string | undefined, files: readonly unknown[]): boolean =>
  identity?.startsWith(`${JSON.stringify(files).slice(0, -1)},`) === true;

function read(file: string): Saved | undefined {
  try {
    // The cast is safe, because only `save` writes this file.
    return JSON.parse(readFileSync(file, 'utf8')) as Saved;
  } catch {
    return undefined;
  }
}
