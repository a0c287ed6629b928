import { resolve } from 'node:path';
import { type ParseArgsConfig, parseArgs } from 'node:util';
import { counting, type OnProgress, backup as writeBackup } from '../maintenance/backup/backup.ts';
import { BackupError, type Manifest, readManifest, verifyFiles } from '../maintenance/backup/folder.ts';
import { restoreHistory, restore as restoreStore } from '../maintenance/backup/restore.ts';
import { withEngines } from '../roles/engines.ts';
import { exitCodes, type OneShot, UsageError } from './one-shot.ts';
import { ProgressBar } from './progress-bar.ts';

const backupUsage = `bun src/main.ts backup DIR

Writes a backup of the store to a folder: plans, history, idempotency keys, dead letters and the change feed, all as of
one moment. Writes may continue meanwhile. If the folder has an earlier backup, this one replaces it, and only adds to
the history. See docs/backup.md.

Arguments:
  DIR  The folder. It is created if necessary.

Options:
  --help  Show this help.

Exit codes: 0 success, 1 the folder cannot be used, 2 invalid options, 3 an engine is unreachable, 130 interrupted.

Example:
  bun src/main.ts backup /var/backups/planbase`;

/** The command `backup`. */
export const backup: OneShot = {
  usage: backupUsage,
  run(config, args, signal) {
    const { folder } = readArguments(args, {});
    return run('read', async (onProgress) => {
      const manifest = await withEngines(config, (engines) =>
        writeBackup(engines, folder, signal, onProgress),
      );
      return `The backup is complete: ${describe(manifest)}, in ${folder}.`;
    });
  },
};

const restoreUsage = `bun src/main.ts restore DIR [--check] [--history]

Restores a backup into a store without data. Start no other process of Planbase before it is complete. After an
interruption, the same command continues. See docs/backup.md.

Arguments:
  DIR  The folder with the backup.

Options:
  --check    Only check whether the backup is complete and undamaged.
  --history  Only add what the history lacks, for example after a loss of Elasticsearch. The store stays in use.
  --help     Show this help.

Exit codes: 0 success, 1 the backup or the store cannot be used, 2 invalid options, 3 an engine is unreachable,
130 interrupted.

Examples:
  bun src/main.ts restore /var/backups/planbase --check
  bun src/main.ts restore /var/backups/planbase`;

/** The command `restore`. */
export const restore: OneShot = {
  usage: restoreUsage,
  run(config, args, signal) {
    const flag = { type: 'boolean', default: false } as const;
    const { folder, check, history } = readArguments(args, { check: flag, history: flag });
    return run('written', async (onProgress) => {
      const manifest = await readManifest(folder);
      if (manifest === undefined) throw new BackupError(`There is no complete backup in ${folder}.`);
      await verifyFiles(folder, manifest, signal);
      if (check) return `The backup is undamaged: ${describe(manifest)}, in ${folder}.`;
      const source = { folder, manifest, counted: counting(signal, onProgress) };
      await withEngines(config, (engines) => (history ? restoreHistory : restoreStore)(engines, source));
      if (history) return 'The history has all revisions of the backup.';
      return `The store is restored: ${describe(manifest)}. Start the processes of Planbase.`;
    });
  },
};

function readArguments<Options extends NonNullable<ParseArgsConfig['options']>>(
  args: readonly string[],
  options: Options,
) {
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const [folder, ...more] = positionals;
  if (folder === undefined || more.length > 0) throw new UsageError('Give one folder.');
  return { ...values, folder: resolve(folder) };
}

/** Runs `work` with a progress bar, and prints its result. */
function run(verb: string, work: (onProgress: OnProgress) => Promise<string>): Promise<number> {
  const bar = new ProgressBar();
  const onProgress = (done: number) => bar.at({ done, total: undefined, text: `${done} records ${verb}` });
  return orFault(async () => {
    console.log(await work(onProgress).finally(() => bar.end()));
    return exitCodes.success;
  });
}

/** Runs `work`. If the folder or the store cannot be used, prints why, and returns the exit code for that. */
export async function orFault(work: () => Promise<number>): Promise<number> {
  try {
    return await work();
  } catch (error) {
    // Only the file system throws errors of the system here: those of the engines are failures.
    const isOfFolder = error instanceof Error && 'syscall' in error;
    if (!isOfFolder && !(error instanceof BackupError)) throw error;
    console.error(isOfFolder ? `The folder cannot be used: ${error.message}` : error.detail);
    return exitCodes.failure;
  }
}

function describe({ at, files }: Manifest): string {
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const size = bytes < 1_000_000 ? `${Math.ceil(bytes / 1_000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;
  return `state of ${at}, ${size}`;
}
