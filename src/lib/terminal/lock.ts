import { constants, Database, SQLiteError } from 'bun:sqlite';
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ExplainedError } from '../explained-error.ts';
import { repeat, TryAgain } from '../repeat.ts';
import { program } from './program.ts';

/**
 * How long to wait for the lock before printing a notice. Processes hold it only briefly, unless they install
 * something.
 */
const silentMs = 1_000;
const retryMs = 50;

/**
 * Runs `work` while holding a lock on a file or a folder. Waits as long as another process holds it, or until `signal` is
 * aborted. The lock is released when this process ends for any reason.
 *
 * The lock is a transaction on an empty SQLite database, because SQLite has the operating system's file locks on Linux,
 * macOS, and Windows. `work` must not open that file: closing it would release the lock (fcntl(2)).
 */
export async function withLock<T>(path: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  const file = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, '.planbase-lock') : path;
  mkdirSync(dirname(file), { recursive: true });
  const lock = await acquire(file, signal);
  try {
    return await work();
  } finally {
    release(lock, file);
  }
}

async function acquire(file: string, signal: AbortSignal | undefined): Promise<Database> {
  const notice = setTimeout(() => {
    console.error(`Waiting for another ${program} command, which holds the lock ${file} …`);
  }, silentMs);
  try {
    signal?.throwIfAborted();
    // Two processes that try at the same moment can both fail. The random delay keeps them from colliding again.
    return await repeat(
      async () => tryAcquire(file) ?? new TryAgain(retryMs * (0.5 + Math.random())),
      signal,
    );
  } finally {
    clearTimeout(notice);
  }
}

function tryAcquire(file: string): Database | undefined {
  let database: Database | undefined;
  try {
    database = new Database(file);
    database.run('PRAGMA journal_mode = MEMORY');
    database.run('BEGIN EXCLUSIVE');
    if (!wasRemoved(database)) return database;
  } catch (cause) {
    if (!(cause instanceof SQLiteError)) throw cause;
    if (!cause.code?.startsWith('SQLITE_BUSY')) {
      database?.close();
      throw new ExplainedError(`Cannot write to ${file}: ${cause.message}. Check the permissions.`, {
        cause,
      });
    }
  }
  database?.close();
  return undefined;
}

/** Windows can't remove a file that is open. */
const removesOpenFiles = process.platform !== 'win32';

/** Whether the previous holder removed the file after this process had opened it. A lock on it would exclude nobody. */
function wasRemoved(database: Database): boolean {
  // The result is one integer, but Bun requires a buffer that is large enough for a pointer.
  const answer = new Int32Array(2);
  if (removesOpenFiles) database.fileControl('main', constants.SQLITE_FCNTL_HAS_MOVED, answer);
  return answer[0] === 1;
}

/** Removes the file, too, which would otherwise be uploaded with a published folder. */
function release(lock: Database, file: string): void {
  if (!removesOpenFiles) lock.close();
  try {
    rmSync(file);
  } catch {
    // The next holder has it open, and will remove it.
  }
  lock.close();
}
