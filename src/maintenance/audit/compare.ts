import type { Engines } from '../../engines.ts';
import { inBuckets } from '../../es/checksums.ts';
import type { Query } from '../../es/client.ts';
import { orphans } from '../../es/orphans.ts';
import { readHead } from '../../store/feed/exports.ts';
import {
  countChanges,
  countFailed,
  countPlans,
  type DueRevision,
  readKept,
  readLiving,
} from '../../store/indexing/audit.ts';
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
import { openIndexReader } from './index-reader.ts';
import { collect, type RecheckDeps } from './recheck.ts';

/*
 * The audit compares an index with Redis, document by document, while others may write. It has four parts:
 *
 * 1. Plans: the index must have all documents of every existing plan.
 * 2. Documents: every document in the index must belong to a plan.
 * 3. Orphans: searches must find the parent of every child.
 * 4. Revisions, if requested: the history must have every revision in the Redis stream of changes.
 *
 * Pending plans (not indexed yet) and failed plans (rejected by the index) are skipped. Plans are read by revision up
 * to the newest one at the start, so a plan that is written meanwhile may be skipped, too. Any other difference is
 * flagged, checked several more times (`recheck.ts`), and reported only if it persists. So writes in progress cause no
 * findings.
 *
 * The audit writes nothing, and its memory does not grow with the number of plans. On SIGKILL it leaves a search
 * context open in Elasticsearch, which expires.
 */
const defaultPauseMs = 1_000;

/** Progress of an audit. */
export interface AuditProgress {
  readonly part: 'plans' | 'documents' | 'orphans' | 'revisions';
  readonly done: number;
  /** An estimate of the number of items, made when this part began. */
  readonly total: number;
}

/** The index to compare, and the callbacks for findings and progress. */
export interface AuditOptions {
  /** Name of the index, or the alias. */
  readonly index: string;
  /** Compares only the plans and documents of these buckets. A bucket is a group of plans, by the hash of their IDs. */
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
  const query = buckets ? inBuckets(buckets) : { match_all: {} };
  const rechecks = [
    await collect(run, flagPlans(run, buckets), comparePlansAgain),
    await collect(run, flagDocuments(run, query), recheckSurplus),
  ];
  if (buckets === undefined) rechecks.push(await collect(run, flagOrphans(run), recheckOrphans));
  if (options.history) {
    const history = { ...run, reader: await openIndexReader(deps.search, deps.search.names.history) };
    rechecks.push(await collect(history, flagRevisions(history), recheckUnkept));
  }
  // The rechecks run in parallel, because they spend most of their time pausing.
  await Promise.all(rechecks.map((finish) => finish()));
  run.counts.failed = await countFailed(deps.store);
  return run.counts;
}

interface Run extends RecheckDeps {
  readonly counts: Counts;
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
  return {
    store,
    reader: await openIndexReader(search, index),
    pauseMs,
    counts,
    async report(finding) {
      counts.findings[finding.kind]++;
      await onFinding(finding, index);
    },
    progress(progress) {
      signal?.throwIfAborted();
      onProgress?.(progress);
    },
  };
}

async function* flagPlans(
  { store, reader, counts, progress }: Run,
  buckets?: readonly number[],
): AsyncGenerator<string> {
  const head = await readHead(store);
  const total = await countPlans(store);
  for (let after = '0', done = 0; ;) {
    const page = await readLiving(store, after, head, buckets);
    if (page === undefined) break;
    after = page.reached;
    for (const { flagged } of await comparePlans(store, reader, page.plans)) yield flagged;
    for (const { state } of page.plans) {
      if (state === 'searchable') counts.plans++;
      else if (state === 'pending') counts.pending++;
    }
    done += page.plans.length;
    progress({ part: 'plans', done, total: Math.max(total, done) });
  }
}

async function* flagDocuments(
  { store, reader, counts, progress }: Run,
  query: Query,
): AsyncGenerator<Flagged> {
  for await (const { documents, total } of reader.scan(query, [planField])) {
    yield* await findMisplaced(store, documents);
    counts.documents += documents.length;
    progress({ part: 'documents', done: counts.documents, total });
  }
}

async function* flagOrphans({ reader, progress }: Run): AsyncGenerator<Flagged> {
  let done = 0;
  for await (const { documents, total } of reader.scan(orphans(), [planField])) {
    yield* documents.map(toFlagged);
    done += documents.length;
    progress({ part: 'orphans', done, total });
  }
}

async function* flagRevisions({ store, reader, counts, progress }: Run): AsyncGenerator<DueRevision> {
  const head = await readHead(store);
  const total = await countChanges(store);
  for (let after = '0', done = 0; ;) {
    const page = await readKept(store, after, head);
    if (page === undefined) break;
    after = page.reached;
    yield* await findUnkept(reader, page.revisions);
    counts.revisions += page.revisions.length;
    done += page.entries;
    progress({ part: 'revisions', done, total: Math.max(total, done) });
  }
}
