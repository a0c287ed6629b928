import { join } from 'node:path';
import { sayDetail } from '../../../src/commands/details.ts';
import { ProgressBar } from '../../../src/commands/progress-bar.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { toShellWord } from '../../../src/lib/shell-word.ts';
import { withLock } from '../../../src/lib/terminal/lock.ts';
import { program } from '../../../src/lib/terminal/program.ts';
import { checkFile } from './check-file.ts';
import { Absence, download, readKept } from './download.ts';
import { checkOptionalFile, findFault, openArchive } from './optional-tables.ts';
import { type FileSet, networks, type Source } from './sources.ts';

/** The command that does with downloaded files what this fetch would have done: its words before the files, and after. */
export interface ByHand {
  readonly command: readonly string[];
  readonly options: readonly string[];
}

interface Failed {
  readonly source: Source;
  readonly reason: string;
  readonly isAbsent: boolean;
  readonly isUnreadable: boolean;
}

/** An optional table has arrived, but no import could read it. */
class Unreadable extends Error {}

/** A required file could not be downloaded. */
export class DownloadFailure extends ExplainedError {
  /** Each file's URL and what came back, without advice. */
  readonly details: string;
  /** Whether the server answered for each that it has no such file. */
  readonly isAbsent: boolean;

  constructor(message: string, failures: readonly Failed[]) {
    super(message);
    this.details = failures.map(describe).join('\n');
    this.isAbsent = failures.every(({ isAbsent }) => isAbsent);
  }
}

/** An optional file that could not be downloaded or read. */
export interface Missed extends Failed {
  /** The path of the earlier copy or release that is used instead, if there is one. */
  readonly standIn: string | undefined;
}

export interface Downloads {
  /** The files to import, in the order of their sources. */
  readonly paths: readonly string[];
  readonly missed: readonly Missed[];
  /** How to get the file with the rating areas, if it failed. Only the rates tell whether a state needs it. */
  readonly ratingAreasRemedy: string | undefined;
}

/**
 * Brings the files in a folder up to date. Throws a DownloadFailure if a required one fails, after trying all, so that one
 * message names everything that must be fetched by hand.
 */
export async function downloadAll(
  { sources, schedule }: Pick<FileSet, 'sources' | 'schedule'>,
  folder: string,
  { command, options }: ByHand,
  signal: AbortSignal,
): Promise<Downloads> {
  const paths: string[] = [];
  const failures: Failed[] = [];
  const missed: Missed[] = [];
  const downloadEach = async () => {
    for (const source of sources) {
      const path = join(folder, source.name);
      try {
        await downloadWithProgress(source, path, signal);
        paths.push(...(source.content === 'exchange' ? await takeArchive(source, path, missed) : [path]));
      } catch (error) {
        signal.throwIfAborted();
        const failed = {
          source,
          reason: toReason(error),
          isAbsent: error instanceof Absence,
          isUnreadable: error instanceof Unreadable,
        };
        const standIn = source.without === undefined ? undefined : await replace(failed, folder, signal);
        if (source.without !== undefined) missed.push({ ...failed, standIn });
        if (standIn !== undefined) paths.push(standIn);
        else if (source.without === undefined || source.hasRatingAreas) failures.push(failed);
      }
    }
  };
  await withLock(join(folder, '.lock'), downloadEach, signal);
  if (failures.length === 0) return { paths, missed, ratingAreasRemedy: undefined };
  const byHand = { command, options: [...paths, ...options] };
  if (failures.some(({ source }) => source.without === undefined))
    throw new DownloadFailure(
      describeFailures(failures, `Nothing was imported. ${schedule}`, byHand),
      failures,
    );
  const outcome = 'No plans from the federal files were imported.';
  return { paths, missed, ratingAreasRemedy: describeFailures(failures, outcome, byHand) };
}

/** Returns what to import of an exchange's archive, and adds its unreadable optional tables to `missed`. */
async function takeArchive(archive: Source, path: string, missed: Missed[]): Promise<readonly string[]> {
  const { paths, unreadable } = await openArchive(path);
  for (const { name, kind, reason } of unreadable) {
    const source = {
      ...archive,
      ...(kind === 'Network' && networks),
      name: `${archive.name}/${toPrintable(name)}`,
    };
    const failed = { source, reason, isAbsent: false, isUnreadable: true };
    sayDetail(`Warning: ${describeFailure(failed)}`);
    if (source.without !== undefined) sayDetail(`  Without this file, ${source.without}.`);
    missed.push({ ...failed, standIn: undefined });
  }
  return paths;
}

/** Returns why an optional table cannot be read. The import reports on all other files. */
async function findUnreadable({ name, without, content }: Source, path: string): Promise<string | undefined> {
  if (without === undefined || content !== undefined) return undefined;
  // A new download still has a temporary name.
  return (await findFault(checkOptionalFile(Bun.file(path))))?.replace(`${name}.part`, name);
}

async function downloadWithProgress(source: Source, path: string, signal: AbortSignal): Promise<void> {
  const { name, url } = source;
  async function requireReadable(file: string): Promise<void> {
    const reason = await findUnreadable(source, file);
    if (reason !== undefined) throw new Unreadable(reason);
  }
  const bar = new ProgressBar();
  try {
    const { isChanged, lastModified } = await download({
      url,
      path,
      signal,
      check: (part) => checkFile(part, name).then(() => requireReadable(part)),
      onProgress: (done, total) => bar.at({ done, total, text: `${name}, ${formatSize(done)}` }),
      onWait: (ms) => bar.say(`${name}: the server is busy. Trying again in ${Math.ceil(ms / 1_000)} s …`),
    });
    // Another version of Planbase may have kept this copy.
    if (!isChanged) await requireReadable(path);
    const day = new Date(lastModified ?? '').toJSON()?.slice(0, 10);
    const published = day === undefined ? '' : `, published ${day}`;
    const outcome = isChanged ? `downloaded ${formatSize(Bun.file(path).size)}` : 'unchanged';
    bar.say(`${name}: ${outcome}${published}`);
  } finally {
    bar.end();
  }
}

function formatSize(bytes: number): string {
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

/** Says what the failure of an optional file means. Returns the path of an earlier copy or release that can stand in. */
async function replace(failed: Failed, folder: string, signal: AbortSignal): Promise<string | undefined> {
  const { source } = failed;
  sayDetail(`Warning: ${describe(failed)}`);
  for (const each of [source, ...(source.earlier ?? [])]) {
    const path = join(folder, each.name);
    if (each !== source) await downloadWithProgress(each, path, signal).catch(() => signal.throwIfAborted());
    if ((await readKept({ url: each.url, path })) === undefined) continue;
    if ((await findUnreadable(each, path)) !== undefined) continue;
    sayDetail(
      `  Using ${each === source ? 'the copy from an earlier run' : `the earlier release ${each.name}`}.`,
    );
    return path;
  }
  sayDetail(`  Without this file, ${source.without}.`);
  return undefined;
}

export const describeFailure = ({ source, reason, isUnreadable }: Failed): string =>
  `Could not ${isUnreadable ? 'read' : 'download'} ${source.name}: ${toPrintable(reason).replace(/\.$/, '')}.`;

function describe(failed: Failed): string {
  const { url, option } = failed.source;
  return `${describeFailure(failed)}\n  ${hidePasswords(url)} (to use a different URL: --${option} URL)`;
}

function describeFailures(failures: readonly Failed[], outcome: string, byHand: ByHand): string {
  const words = [...byHand.command, ...failures.map(({ source }) => source.name), ...byHand.options];
  return [
    ...failures.map(describe),
    '',
    outcome,
    'Run the command again to resume, or download what is missing into the current folder by hand and run:',
    `  ${toCommandLine(words)}`,
  ].join('\n');
}

export const toCommandLine = (words: readonly string[]): string =>
  `${program} ${words.map(toShellWord).join(' ')}`;
