import type { Engines } from '../engines.ts';
import { inBuckets } from '../es/checksums.ts';
import type { Query } from '../es/client.ts';
import { orphans } from '../es/orphans.ts';
import { readHead } from '../store/feed/exports.ts';
import {
  countChanges,
  countFailed,
  countPlans,
  type DueRevision,
  readKept,
  readLiving,
} from '../store/indexing/audit.ts';
import {
  type Flagged,
  findMisplaced,
  planField,
  recheckOrphans,
  recheckSurplus,
  toFlagged,
} from './compare-documents.ts';
import { comparePlans, comparePlansAgain } from './compare-plans.ts';
import { findUnkept, recheckUnkept } from './compare-revisions.ts';
import { type Counts, type Finding, kinds } from './finding.ts';
import { type IndexReader, openIndexReader } from './index-reader.ts';
import { Recheck, type RecheckDeps } from './recheck.ts';

/*
 * The audit compares an index with Redis, document by document, while others may write. It has four parts:
 *
 * 1. Plans: the index must have all documents of every existing plan.
 * 2. Documents: every document in the index must belong to a plan.
 * 3. Orphans: searches must find the parent of every child.
 * 4. Revisions, if requested: the history must have every revision in the stream.
 *
 * Pending and failed plans are skipped. Plans are read by revision up to the newest one at the start, so a plan that is
 * written meanwhile may be skipped, too. Any other difference is flagged, checked several more times (`recheck.ts`),
 * and reported only if it persists. So writes in progress cause no findings.
 *
 * The audit writes nothing, and its memory does not grow with the number of plans. On SIGKILL it leaves a scan in the
 * cluster, which expires.
 */
const defaultPauseMs = 1_000;

/** Progress of an audit. */
export interface AuditProgress {
  readonly part: 'plans' | 'documents' | 'orphans' | 'revisions';
  readonly done: number;
  /** Estimate from the start of the part. */
  readonly total: number;
}

/** The index to compare, and the callbacks for findings and progress. */
export interface AuditOptions {
  /** Name of the index, or the alias. */
  readonly index: string;
  /** Compares only the plans and documents of these buckets. */
  readonly buckets?: readonly number[];
  /** Whether to compare the history, too. */
  readonly history?: boolean;
  /** The audit waits for the promise, so it runs only as fast as its findings are processed. */
  onFinding(finding: Finding, index: string): void | Promise<void>;
  onProgress?(progress: AuditProgress): void;
  /** Time between two checks of a flagged plan or document; 1 000 by default. */
  readonly pauseMs?: number;
  /** Ends the audit: it then throws the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Compares an index with Redis. Throws `Failure('unavailable')` if an engine does not answer, or the index is deleted
 * meanwhile; the findings until then are incomplete.
 */
export async function compare(deps: Engines, options: AuditOptions): Promise<Counts> {
  const run = await begin(deps, options);
  const { buckets } = options;
  const rechecks = [
    await checkPlans(run, buckets),
    await checkDocuments(run, buckets ? inBuckets(buckets) : { match_all: {} }),
  ];
  if (buckets === undefined) rechecks.push(await checkOrphans(run));
  if (options.history) rechecks.push(await checkRevisions(run));
  // In parallel, because they spend most of the time in pauses.
  await Promise.all(rechecks.map((each) => each.finish()));
  run.counts.failed = await countFailed(deps.store);
  return run.counts;
}

interface Run extends Engines {
  readonly reader: IndexReader;
  readonly counts: Counts;
  /** Returns a `Recheck` of items in this index, which reports those that stay wrong. */
  confirm<Flagged>(reader: IndexReader, recheck: RecheckDeps<Flagged>['recheck']): Recheck<Flagged>;
  /** Reports the progress, and throws if the audit was aborted. Must be called after every page. */
  progress(progress: AuditProgress): void;
}

async function begin(
  { store, search }: Engines,
  { index, onFinding, onProgress, pauseMs = defaultPauseMs, signal }: AuditOptions,
): Promise<Run> {
  // TypeScript does not infer the keys.
  const findings = Object.fromEntries(kinds.map((kind) => [kind, 0])) as Counts['findings'];
  const counts: Counts = { plans: 0, pending: 0, failed: 0, documents: 0, revisions: 0, findings };
  const report = async (finding: Finding) => {
    counts.findings[finding.kind]++;
    await onFinding(finding, index);
  };
  return {
    store,
    search,
    reader: await openIndexReader(search, index),
    counts,
    confirm: ({ refresh }, recheck) => new Recheck({ pauseMs, refresh, recheck, report }),
    progress(progress) {
      signal?.throwIfAborted();
      onProgress?.(progress);
    },
  };
}

/** A part of the audit whose flagged items must still be rechecked. */
type Unfinished = Pick<Recheck<unknown>, 'finish'>;

async function checkPlans(
  { store, reader, counts, confirm, progress }: Run,
  buckets?: readonly number[],
): Promise<Unfinished> {
  const rechecks = confirm<string>(reader, (plans) => comparePlansAgain(store, reader, plans));
  const head = await readHead(store);
  const total = await countPlans(store);
  for (let after = '0', done = 0; ; ) {
    const page = await readLiving(store, after, head, buckets);
    if (page === undefined) break;
    after = page.reached;
    for (const { flagged } of await comparePlans(store, reader, page.plans)) await rechecks.add(flagged);
    for (const { state } of page.plans) {
      if (state === 'searchable') counts.plans++;
      else if (state === 'pending') counts.pending++;
    }
    done += page.plans.length;
    progress({ part: 'plans', done, total: Math.max(total, done) });
  }
  return rechecks;
}

async function checkDocuments(
  { store, reader, counts, confirm, progress }: Run,
  query: Query,
): Promise<Unfinished> {
  const rechecks = confirm<Flagged>(reader, (some) => recheckSurplus(store, reader, some));
  for await (const { documents, total } of reader.scan(query, [planField])) {
    for (const flagged of await findMisplaced(store, documents)) await rechecks.add(flagged);
    counts.documents += documents.length;
    progress({ part: 'documents', done: counts.documents, total });
  }
  return rechecks;
}

async function checkOrphans({ store, reader, confirm, progress }: Run): Promise<Unfinished> {
  const rechecks = confirm<Flagged>(reader, (some) => recheckOrphans(store, reader, some));
  let done = 0;
  for await (const { documents, total } of reader.scan(orphans(), [planField])) {
    for (const document of documents) await rechecks.add(toFlagged(document));
    done += documents.length;
    progress({ part: 'orphans', done, total });
  }
  return rechecks;
}

async function checkRevisions({ store, search, counts, confirm, progress }: Run): Promise<Unfinished> {
  const reader = await openIndexReader(search, search.names.history);
  const rechecks = confirm<DueRevision>(reader, (some) => recheckUnkept(store, reader, some));
  const head = await readHead(store);
  const total = await countChanges(store);
  for (let after = '0', done = 0; ; ) {
    const page = await readKept(store, after, head);
    if (page === undefined) break;
    after = page.reached;
    for (const flagged of await findUnkept(reader, page.revisions)) await rechecks.add(flagged);
    counts.revisions += page.revisions.length;
    done += page.entries;
    progress({ part: 'revisions', done, total: Math.max(total, done) });
  }
  return rechecks;
}
