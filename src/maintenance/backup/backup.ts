import { randomUUID } from 'node:crypto';
import type { Engines } from '../../engines.ts';
import type { Search } from '../../es/client.ts';
import { refreshHistory } from '../../es/history-index.ts';
import { scan } from '../../es/stored-documents.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { withLease } from '../../lib/with-lease.ts';
import {
  type ChangePage,
  type ChangeRecord,
  type KeyRecord,
  type LetterRecord,
  type MarketRecord,
  type PlanRecord,
  readChanges,
  readIdempotencyKeys,
  readLetters,
  readMarkets,
  readPlans,
  requireKnownStore,
} from '../../store/backup.ts';
import type { Store } from '../../store/connection.ts';
import { mapRedisErrors } from '../../store/errors.ts';
import { readHead } from '../../store/feed/exports.ts';
import { readBirth, readStoreId } from '../../store/identity.ts';
import { takeLease } from '../../store/indexing/changes.ts';
import {
  BackupError,
  type BackupFile,
  isPresent,
  type Manifest,
  readManifest,
  writeManifest,
  writeRecords,
} from './folder.ts';

/*
 * A backup is the state of a store at one position of its stream of changes, although others write meanwhile. It has
 *
 * - every change that is still in the stream, from its first position to the last one;
 * - plans that have not changed since the first position. The changes are followed while these plans are read, so a plan
 *   that changes then is in the backup all the same;
 * - idempotency keys, dead letters, market declarations and drug data, read at the end;
 * - the history up to the first position, which is complete: the stream drops a change only when the history has it.
 *
 * A restore writes plans and changes again in the order in which they were read.
 *
 * The history never changes, so a backup adds only what the folder lacks. The rest is written anew.
 */

/** A line in the file of a store. That of a history has the documents of the index. */
export type BackupRecord = PlanRecord | ChangeRecord | KeyRecord | LetterRecord | MarketRecord;

/** Receives the number of records, plans for example, that were read or written so far. */
export type OnProgress = (records: number) => void;

const leaseMs = 10_000;
/** A page of the history is held in memory, and a plan can have 1 MB. */
const pageRevisions = 20;

/** Writes a backup to a folder, which may have an earlier one of the same store. Throws `Failure`. */
export async function backup(
  engines: Engines,
  folder: string,
  signal: AbortSignal,
  onProgress: OnProgress,
): Promise<Manifest> {
  const { store } = engines;
  const id = await mapRedisErrors(readStoreId(store));
  if (id === undefined)
    throw new BackupError(
      'Redis has no store with indices yet. Check REDIS_URL and NAME_PREFIX, or wait until the consumers have reached Elasticsearch.',
    );
  const holder = randomUUID();
  const take = (ms: number) => mapRedisErrors(takeLease(store, 'backup', holder, ms));
  let written: Manifest | undefined;
  await withLease({ take, leaseMs }, signal, async (held) => {
    written = await write(engines, id, folder, counting(held, onProgress));
  });
  if (written === undefined)
    throw new BackupError('Another backup of this store is running. Wait for it to finish.');
  return written;
}

/** Passes on pages of records. */
export type Counted = <Item>(pages: AsyncIterable<readonly Item[]>) => AsyncGenerator<readonly Item[]>;

/** Returns a function that counts the records of all pages that it passes on, and throws once the signal is aborted. */
export function counting(signal: AbortSignal, onProgress: OnProgress): Counted {
  let records = 0;
  return async function* (pages) {
    for await (const page of pages) {
      signal.throwIfAborted();
      records += page.length;
      onProgress(records);
      yield page;
    }
  };
}

async function write(engines: Engines, id: string, folder: string, counted: Counted): Promise<Manifest> {
  const former = await readManifest(folder);
  if (former !== undefined && former.store !== id) {
    throw new BackupError(`${folder} has a backup of another store (${former.store}). Use another folder.`);
  }
  const born = await readBirth(engines.store);
  if (former !== undefined && former.born !== born) {
    throw new BackupError(
      `The store has lost its data since the backup in ${folder}. Restore that backup, or use another folder.`,
    );
  }
  await requireKnownStore(engines.store);
  const first = await readFirstChanges(engines.store);
  const file = await writeRecords(
    folder,
    `store-${Date.now()}.jsonl.gz`,
    counted(readStore(engines.store, first)),
  );
  const at = new Date().toISOString();
  const history = await extendHistory(engines.search, folder, former?.files ?? [], first.position, counted);
  const { position } = first;
  const manifest = {
    store: id,
    prefix: engines.store.names.scope,
    born,
    position,
    at,
    files: [file, ...history],
  };
  return failpoint('backup.complete', () => writeManifest(folder, manifest));
}

type First = ChangePage & { readonly position: number };

/** Reads the oldest changes of the stream, and the position before them. */
export async function readFirstChanges(store: Store): Promise<First> {
  for (let position = 0; ; ) {
    const page = await readChanges(store, position);
    if (!('oldest' in page)) return { ...page, position };
    position = page.oldest;
  }
}

/** Yields all records of a store, which has its state at the end. Throws `Failure`. */
export async function* readStore(store: Store, first: First): AsyncGenerator<readonly BackupRecord[]> {
  yield first.records;
  let { reached } = first;
  const readNext = async (upTo = Number.POSITIVE_INFINITY) => {
    const page = await readChanges(store, reached);
    if ('oldest' in page) {
      throw new BackupError(
        'Changes were trimmed from the stream before they were read. Try again when there are fewer writes.',
      );
    }
    reached = Math.min(page.reached, upTo);
    return page.records.filter(({ revision }) => revision <= upTo);
  };
  // A page can end within a transaction, but the head never is.
  const readAll = async function* () {
    const head = Number(await readHead(store));
    if (head < reached) throw new BackupError('Redis lost changes during the backup. Try again.');
    while (reached < head) yield await readNext(head);
  };
  yield* readAll();
  for (let after = '0'; ; ) {
    const page = await readPlans(store, after, first.position);
    if (page === undefined) break;
    yield page.records;
    after = page.reached;
    yield await readNext();
  }
  yield* readAll();
  yield* readIdempotencyKeys(store, reached);
  yield* readLetters(store);
  yield* readMarkets(store);
}

/** Adds the revisions up to a position that the files lack. Returns all files of the history. */
async function extendHistory(
  search: Search,
  folder: string,
  files: readonly BackupFile[],
  upTo: number,
  counted: Counted,
): Promise<readonly BackupFile[]> {
  const known = files.filter(({ name }) => name.startsWith('history-'));
  const isComplete = (await Promise.all(known.map((file) => isPresent(folder, file)))).every(Boolean);
  const kept = isComplete ? known : [];
  // The name of a file has its last position.
  const after = Math.max(0, ...kept.map(({ name }) => Number(/\d+/.exec(name)?.[0])));
  if (after >= upTo) return kept;
  await refreshHistory(search);
  const range = { range: { revision: { gt: after, lte: upTo } } };
  const revisions = async function* () {
    let missing: number | undefined;
    for await (const { documents, total } of scan(
      search,
      search.names.history,
      range,
      ['*'],
      pageRevisions,
    )) {
      missing = (missing ?? total) - documents.length;
      yield documents.map(({ source }) => source);
    }
    // A page is skipped if its answer was lost and the client has asked again.
    if (missing) throw new BackupError('Elasticsearch did not return all revisions. Try again.');
  };
  return [...kept, await writeRecords(folder, `history-${upTo}.jsonl.gz`, counted(revisions()))];
}
