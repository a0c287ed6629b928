import type { Mappings } from '../../es/mappings.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { sinceDriftMs, writeDrift } from '../../store/indexing/drift.ts';
import { readGenerations } from '../../store/indexing/generations.ts';
import { requestRepairs } from '../../store/indexing/repair.ts';
import { compareBuckets } from '../audit/compare-buckets.ts';
import { repairDifferences } from '../audit/repair-differences.ts';
import { findExternalWrites, type IndexDeps } from './external-writes.ts';
import { flushIfDue } from './flush.ts';
import { type Holder, runUnderLease } from './lease.ts';
import { repairOutdatedPlans } from './outdated-plans.ts';

/*
 * Anti-entropy detects changes to the search index that no consumer has made, and requests repairs. Each check has
 * three parts:
 *
 * 1. Find plans that an earlier version has indexed (`outdated-plans.ts`). This part also runs as soon as the process
 *    may write, because another version's rebuild may just have been abandoned.
 * 2. Find external writes since the last check (`external-writes.ts`). After any writes, flush the index, at most once
 *    a minute (`flush.ts`).
 * 3. Compare counts and checksums of all documents with Redis, by bucket: a group of plans, by the hash of their IDs
 *    (`../audit/compare-buckets.ts`). If a bucket differs, or was changing in two consecutive checks, audit its
 *    documents to find the plans that differ.
 *
 * Only the search consumer that holds the lease checks. It does not correct plans itself: a repair queues a plan for
 * indexing, and a consumer then writes it again. On SIGKILL the lease expires, and another process continues from the
 * last stored position.
 */
const maxTickMs = 5_000;
/** Maximum number of always-changing buckets that one check audits, because an audit reads all their documents. */
const maxChanging = 16;
/** Maximum time until a failed check is repeated. */
const maxRetryMs = 30_000;

/** Dependencies of anti-entropy. */
interface AntiEntropyDeps extends IndexDeps, Holder {
  readonly mappings: Mappings;
  /** Interval of checks. */
  readonly antiEntropyMs: number;
}

/** Runs until the signal is aborted. */
export function runAntiEntropy(deps: AntiEntropyDeps, signal: AbortSignal): Promise<void> {
  const { store, mappings, antiEntropyMs } = deps;
  const changing = new Set<number>();
  const rounds = { lease: 'antiEntropy', everyMs: Math.min(antiEntropyMs / 2, maxTickMs) };
  // The earliest time of the next check. Only a successful check stores its time in Redis. Without this limit, a
  // failing one would be repeated in every round, although it loads Elasticsearch like any other.
  let nextMs = 0;
  let isFirstRound = true;
  return runUnderLease(deps, rounds, signal, async () => {
    if (performance.now() < nextMs) return;
    const isDue = (await failpoint('antiEntropy.due', () => sinceDriftMs(store))) >= antiEntropyMs;
    if (!isDue && !isFirstRound) return;
    const index = (await failpoint('antiEntropy.live', () => readGenerations(store)))?.live;
    // Skip an index that another version of Planbase built, because its document counts and checksums may differ.
    if (index === undefined || !(await failpoint('antiEntropy.mapping', () => mappings.of(index))).own)
      return;
    nextMs = performance.now() + Math.min(antiEntropyMs, maxRetryMs);
    await repairOutdatedPlans(deps, index, signal);
    isFirstRound = false;
    if (isDue) await compareIndex(deps, index, changing, signal);
  });
}

/**
 * Checks once whether the live index matches Redis, requests repairs of all differences, and stores the result. Throws
 * if an engine fails; repairs that were requested before that remain requested.
 *
 * @param changing buckets that could not be compared; kept from check to check
 * @param signal ends the check early
 */
async function compareIndex(
  deps: IndexDeps,
  index: string,
  changing: Set<number>,
  signal: AbortSignal,
): Promise<void> {
  const { store, logger } = deps;
  const { plans: affected, isNew, ...external } = await findExternalWrites(deps, index, signal);
  if (isNew) await flushIfDue(deps, index);
  const sums = await compareBuckets(deps, index);
  const compared = sums?.live === index ? sums : undefined;
  const found = {
    ...external,
    ...(compared !== undefined && { buckets: compared.differing.length }),
    plans: affected.size,
  };
  const suspects = [
    ...(compared?.differing ?? []),
    ...[...(compared?.changing ?? [])].filter((bucket) => changing.has(bucket)).slice(0, maxChanging),
  ];
  if (compared !== undefined) {
    changing.clear();
    for (const bucket of compared.changing) changing.add(bucket);
  }
  const repair = async (plans: readonly string[]) => {
    found.plans += plans.length;
    found.repairs += await failpoint('antiEntropy', () => requestRepairs(store, plans));
  };
  if (suspects.length > 0) {
    await failpoint('antiEntropy.compare', () =>
      repairDifferences(deps, { index, buckets: suspects, signal }, repair),
    );
  }
  await failpoint('antiEntropy.note', () => writeDrift(store, found));
  if (found.plans > 0) logger.warn({ index, ...found }, 'index drift found');
  else logger.debug({ index, ...found }, 'index checked');
}
