/**
 * Adds to a backup folder the revisions of the history that it lacks.
 *
 * Normally, those are the revisions that have left the Redis stream of changes since the folder's previous (former)
 * backup. But the history can also gain older revisions, by a restore, and a file can be damaged. So each backup stores
 * a hash of the revision numbers that it has covered. If the next backup gets a different hash for that range, it reads
 * the folder to see which are missing.
 */
import { createHash } from 'node:crypto';
import type { Search } from '../../es/client.ts';
import { refreshHistory } from '../../es/history-index.ts';
import { readCommits } from '../../es/history-links.ts';
import { scan } from '../../es/stored-documents.ts';
import { inGroups } from '../../lib/groups.ts';
import { followChain } from '../losses/survey.ts';
import { BackupError, type BackupFile, type Covered, writeRecords } from './folder.ts';
import { adviseNewFolder, type Former, readRevisions } from './former.ts';

/** A page of the history is held in memory, and a plan can have 1 MB. */
const pageRevisions = 20;
/** Elasticsearch accepts 65,536 terms in a query. */
const queryRevisions = 10_000;

interface Target {
  readonly folder: string;
  readonly former: Former | undefined;
  /** The revision that precedes the first change in the new `store-*` file. */
  readonly position: number;
  /** The revisions of the changes in the new `store-*` file. */
  readonly changes: ReadonlySet<number>;
  /**
   * The history's highest revision before the store was read; undefined if Elasticsearch was unavailable. Between
   * `position` and this revision, the history may have writes that Redis has lost.
   */
  readonly highest: number | undefined;
  counted(pages: AsyncIterable<readonly unknown[]>): AsyncIterable<readonly unknown[]>;
}

/** Returns all files of the history, and what they cover. Throws `Failure`. */
export async function extendHistory(
  search: Search,
  { folder, former, position, changes, highest, counted }: Target,
  signal: AbortSignal,
): Promise<{ readonly files: readonly BackupFile[]; readonly covered: Covered | undefined }> {
  const kept = former?.intact.filter(isOfHistory) ?? [];
  // The old `store-*` file is about to be removed. If both Redis and Elasticsearch have lost one of its changes, that
  // file has the only copy. Such changes, the `orphans`, are copied into the new history file.
  const orphans = new Set(former?.changes.filter((revision) => !changes.has(revision)));
  // If no change has left the stream since the former backup, this backup can be made without Elasticsearch.
  const isCurrent = position === (former?.manifest.position ?? 0) && orphans.size === 0;
  const isIntact = former?.intact.length === former?.manifest.files.length;
  if (highest === undefined && isCurrent && isIntact)
    return { files: kept, covered: former?.manifest.files[0]?.history };

  await refreshHistory(search);
  const wanted: number[] = [];
  for await (const commits of readCommits(search, 0, Math.max(position, highest ?? 0))) {
    signal.throwIfAborted();
    for (const { revision } of commits) if (!changes.has(revision)) wanted.push(revision);
  }
  const { missing, keptCount } = former
    ? await findMissing(search, former, wanted, signal)
    : { missing: wanted, keptCount: 0 };
  for (const revision of wanted) orphans.delete(revision);

  const covered = { digest: toDigest(wanted), count: keptCount + missing.length + orphans.size };
  if (missing.length + orphans.size === 0) return { files: kept, covered };
  const readAll = async function* () {
    for (const revisions of inGroups(missing, queryRevisions)) yield* readDocuments(search, revisions);
    if (former === undefined || orphans.size === 0) return;
    for await (const page of readRevisions(former, 'store', signal))
      yield page.filter(({ revision }) => orphans.has(revision));
  };
  const file = await writeRecords(folder, chooseName(former, position), counted(readAll()));
  return { files: [...kept, file], covered };
}

const isOfHistory = ({ name }: BackupFile): boolean => name.startsWith('history-');

const toDigest = (revisions: readonly number[]): string =>
  createHash('sha256').update(new Float64Array(revisions)).digest('hex');

/**
 * Returns the wanted revisions that the folder lacks, and the number of revisions in its intact history files. Throws
 * `BackupError` if a damaged file cannot be replaced.
 */
async function findMissing(search: Search, former: Former, wanted: readonly number[], signal: AbortSignal) {
  const { files, position } = former.manifest;
  const covered = files[0]?.history;
  const damaged = files.filter((file) => isOfHistory(file) && !former.intact.includes(file));
  // The former history files cover all revisions up to `former.last` that its `store-*` file does not have as changes.
  // Above its position, those are writes that Redis had lost.
  const changes = new Set(former.changes);
  const isOld = (revision: number) => revision <= former.last && !changes.has(revision);
  if (damaged.length === 0 && covered?.digest === toDigest(wanted.filter(isOld)))
    return { missing: wanted.filter((revision) => !isOld(revision)), keptCount: covered.count };

  const lacking = new Set(wanted);
  let keptCount = 0;
  for await (const page of readRevisions(former, 'history', signal)) {
    for (const { revision } of page) lacking.delete(revision);
    keptCount += page.length;
  }
  const missing = [...lacking];
  if (damaged.length === 0) return { missing, keptCount };
  // A manifest of backup format 1 may have no count of revisions. Then check instead that the history has no gaps.
  const canReplace =
    covered === undefined
      ? await hasAllCommits(search, position, signal)
      : keptCount + missing.filter(isOld).length >= covered.count;
  if (canReplace) return { missing, keptCount };
  throw new BackupError(
    `Damaged files in ${former.folder}: ${damaged.map(({ name }) => name).join(', ')}. The history may no longer have ` +
      `all of their revisions, so no backup was made. Replace them from a copy. ${adviseNewFolder(former.folder)}`,
  );
}

/** Returns whether the history has every commit that has led to this position. */
async function hasAllCommits(search: Search, position: number, signal: AbortSignal): Promise<boolean> {
  const chain = await followChain({ search }, { head: position, born: 0, highest: position }, 0, signal);
  return chain.reached === 0 && chain.gapCount === 0;
}

/**
 * Returns a name `history-<number>.jsonl.gz` that the former backup does not use. It counts down from `position` to the
 * first free number, or up from position 0.
 */
function chooseName(former: Former | undefined, position: number): string {
  const step = position === 0 ? 1 : -1;
  for (let number = position; ; number += step) {
    const name = `history-${number}.jsonl.gz`;
    if (!former?.manifest.files.some((file) => file.name === name)) return name;
  }
}

async function* readDocuments(search: Search, revisions: readonly number[]) {
  const query = { terms: { revision: [...revisions] } };
  for await (const { documents } of scan(search, search.names.history, query, ['*'], pageRevisions))
    yield documents.map(({ source }) => source);
}
