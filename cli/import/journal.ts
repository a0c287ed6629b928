import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, makeFolder } from '../../local/instance.ts';
import type { Target } from './sender.ts';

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
}

export const beginning: Position = { offset: 0, lines: 0, failedBytes: 0, outcomes: {} };

/**
 * Saves the position of an import, so that it can resume if neither its files nor their conversion have changed.
 *
 * @param conversion what the plans of a table depend on besides the files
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

function identify(path: string): readonly unknown[] {
  const { dev, ino, size, mtimeMs } = statSync(path);
  return [path, dev, ino, size, mtimeMs];
}

function read(file: string, identity: string): Position {
  try {
    // Only `save` writes this file.
    const found = JSON.parse(readFileSync(file, 'utf8')) as { identity: string; position: Position };
    return found.identity === identity ? found.position : beginning;
  } catch {
    return beginning;
  }
}
