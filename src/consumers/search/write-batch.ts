import { BulkOverloadError, type StepResult, sendBulk } from '../../es/bulk.ts';
import { refresh } from '../../es/refresh.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { SearchMeter } from '../../metrics/search.ts';
import { failPlan, mark, targetGenerations, type WrittenPlan } from '../../store/indexing/projection.ts';
import { recordSpans } from '../../tracing/trace.ts';
import type { BatchLimits } from '../batch-budget.ts';
import type { DeliveryGroup } from '../batch-buffer.ts';
import { logEntry } from '../entries.ts';
import type { Claims } from './claims.ts';
import { type BatchDeps, type Prepared, prepare } from './prepare-batch.ts';
import { rewriteAbove, type VersionConflict } from './version-conflicts.ts';

/**
 * Maximum time between reading plans and sending them. Elasticsearch remembers a delete only for `index.gc_deletes`,
 * and an outdated write that arrives after that would bring the document back. Both limits are far below that time.
 * Repairs, which also delete a plan's stray documents, get longer, because they first refresh and search every index.
 */
const maxAgeMs = 3_000;
const maxRepairAgeMs = 60_000;

/** Dependencies of the steps of a batch. */
export interface WriteDeps extends BatchDeps {
  readonly searching: SearchMeter;
  readonly claims: Claims;
}

/** Result of a batch. Plans that are neither rejected, unfinished nor unread are done. */
interface Written {
  readonly written: readonly WrittenPlan[];
  /** Plan → why its content was rejected. */
  readonly rejected: ReadonlyMap<string, string>;
  /** Plan → why an engine failed to write it. */
  readonly unfinished: ReadonlyMap<string, string>;
  /** Plans that must be read again: they did not fit into the batch, or changed meanwhile. */
  readonly unread: ReadonlySet<string>;
  /** Whether the next batch must be smaller. */
  readonly isTooLarge: boolean;
  /** Actual size of the batch. */
  readonly used: BatchLimits;
}

/**
 * Steps 1 to 3 of the search projection (src/store/PROTOCOL.md) for distinct plans: reads as many as fit into
 * `maxBytes`, at least one, and writes them to every generation in one bulk request. A generation is a physical search
 * index: the live one, or the next one that a rebuild is filling. Each plan succeeds or fails independently. A plan
 * that only the next generation rejects counts as written, with the reason in `refusedByNext`. Plans in none of the
 * lists need no write: the index had them already, or they had a version conflict and were rewritten in Redis.
 *
 * `isRefreshing`: whether the bulk should refresh the shards that it writes to. Each plan's `isVisible` has the
 * outcome.
 *
 * Throws if an engine fails before the bulk, and `MappingMismatchError` if the newest generation is of another version
 * of Planbase.
 */
export async function writeBatch(
  deps: WriteDeps,
  groups: readonly DeliveryGroup[],
  maxBytes: number,
  isRefreshing: boolean,
): Promise<Written> {
  const readAtMs = performance.now();
  const requests = groups.map(({ key, mayRepeat, deliveries }) => ({
    plan: key,
    redelivered: mayRepeat,
    claim: deliveries.at(-1)?.claim,
  }));
  const { prepared, used, unread } = await prepare(deps, requests, maxBytes);
  // A process that was frozen or slow must not send stale plans.
  const hasRepairs = prepared.some(({ snapshot }) => snapshot.token !== '');
  if (performance.now() - readAtMs > (hasRepairs ? maxRepairAgeMs : maxAgeMs))
    return toStaleBatch(prepared, used, unread);
  const steps = prepared.map(({ encoded }) => encoded);
  const plans = prepared.map(({ snapshot }) => snapshot);
  const startedMs = performance.now();
  const results = await failpoint('consumer.bulk', () => sendBulk(deps, steps, isRefreshing));
  recordSpans('search.bulk', plans, startedMs);
  const { written, ...others } = await settlePlans(deps, prepared, results);
  return { written: logAndAddTimings(deps, written, groups, readAtMs), ...others, unread, used };
}

/**
 * Steps 4 and 5 of the search projection: refreshes the indices of all plans that are not visible yet, and marks the
 * plans as searchable in Redis. Throws `IndexNotFoundError`.
 */
export async function refreshAndMark(
  { store, search, searching, claims }: WriteDeps,
  written: readonly WrittenPlan[],
): Promise<void> {
  const notYetVisible = written.filter(({ isVisible }) => !isVisible);
  const startedMs = performance.now();
  for (const index of new Set(notYetVisible.flatMap(targetGenerations))) {
    await failpoint('consumer.refresh', () => refresh(search, index));
  }
  const refreshedMs = performance.now();
  const results = await failpoint('consumer.mark', () => mark(store, written));
  recordSpans('search.refresh', notYetVisible, startedMs, refreshedMs);
  recordSpans('search.mark', written, refreshedMs);
  searching.recordMarks(results);
  searching.recordBackfilled(written.filter(({ claim }) => claim !== undefined).length);
  if (results.includes('repair')) claims.expectRepair();
}

/** Logs the written plans, and adds when each was delivered and indexed. */
function logAndAddTimings(
  { logger }: WriteDeps,
  written: readonly WrittenPlan[],
  groups: readonly DeliveryGroup[],
  readAtMs: number,
): WrittenPlan[] {
  const indexedMs = performance.now();
  const byPlan = new Map(groups.map(({ key, deliveries }) => [key, deliveries]));
  const entries = written.map(({ plan, revision, trace }) => {
    const traces = byPlan.get(plan)?.map((delivery) => delivery.trace);
    return logEntry(plan, revision, trace, traces);
  });
  if (entries.length > 0) logger.info({ entries }, 'plans indexed');
  return written.map((snapshot) => {
    const deliveries = byPlan.get(snapshot.plan) ?? [];
    const own = deliveries.find(({ revision }) => revision === snapshot.revision) ?? deliveries[0];
    const deliveredMs = own?.deliveredMs ?? indexedMs;
    recordSpans('search.deliver', [snapshot], Math.min(deliveredMs, readAtMs), readAtMs);
    return { ...snapshot, timings: { deliveredMs, indexedMs } };
  });
}

/**
 * Derives the result of each plan from the results of its steps. Resolves version conflicts, and marks rejected plans
 * as failed in Redis.
 */
async function settlePlans(
  { store, logger }: BatchDeps,
  prepared: readonly Prepared[],
  results: readonly StepResult[],
): Promise<Omit<Written, 'unread' | 'used'>> {
  const written: WrittenPlan[] = [];
  const rejected = new Map<string, string>();
  const unfinished = new Map<string, string>();
  let isTooLarge = false;
  let from = 0;
  for (const { snapshot, encoded, rejection } of prepared) {
    const { plan, revision, trace, next = '' } = snapshot;
    const { targets } = encoded;
    const own = results.slice(from, from + targets.length);
    from += targets.length;
    const errors = own.flatMap((each) => (each.result === 'unfinished' ? [each.error] : []));
    if (errors[0] !== undefined) {
      unfinished.set(plan, errors[0].message);
      isTooLarge ||= errors.some((error) => error instanceof BulkOverloadError);
      continue;
    }
    // For each index that rejects the plan, this holds the reason. Only a rejection by the live index fails the plan.
    const reasons = new Map(rejection && [[rejection.index, rejection.reason]]);
    const conflicts: VersionConflict[] = [];
    for (const [position, { action, index, id }] of targets.entries()) {
      const each = own[position];
      if (each?.result === 'rejected') reasons.set(index, each.reason);
      if (each?.result === 'conflict' && action === 'index')
        conflicts.push({ index, id, version: each.version });
    }
    try {
      const outcome = conflicts.length > 0 ? await rewriteAbove(store, snapshot, conflicts) : undefined;
      if (outcome === 'rewritten') continue;
      // A plan that has changed meanwhile counts as written. `mark` later requests a repair if this bulk request may
      // have brought back a removed object.
      if (typeof outcome === 'object') reasons.set(outcome.index, outcome.reason);
      const reason = reasons.get(snapshot.live);
      if (reason !== undefined) {
        await failpoint('dead-letter.fail', () => failPlan(store, snapshot, reason));
        rejected.set(plan, reason);
        logger.error({ ...logEntry(plan, revision, trace), reason }, 'plan rejected by index');
        continue;
      }
    } catch (error) {
      unfinished.set(plan, toReason(error));
      continue;
    }
    const refusedByNext = reasons.get(next);
    if (refusedByNext !== undefined)
      logger.error(
        { ...logEntry(plan, revision, trace), next, reason: refusedByNext },
        'plan rejected by next generation',
      );
    const isVisible = own.length > 0 && own.every((each) => each.result === 'done' && each.isVisible);
    written.push({ ...snapshot, isVisible, ...(refusedByNext !== undefined && { refusedByNext }) });
  }
  return { written, rejected, unfinished, isTooLarge };
}

/** Returns the result of a batch that took too long to prepare, because of many repairs or a slow cluster. */
function toStaleBatch(
  prepared: readonly Prepared[],
  used: BatchLimits,
  unread: ReadonlySet<string>,
): Written {
  const plans = prepared.map(({ snapshot }) => snapshot.plan);
  const batch = { written: [], rejected: new Map(), isTooLarge: true, used };
  // Several plans are read again in a smaller batch. A batch of one cannot shrink, so it is retried with backoff.
  if (plans.length > 1) return { ...batch, unfinished: new Map(), unread: new Set([...plans, ...unread]) };
  const reason = 'the batch grew old before it was sent';
  return { ...batch, unfinished: new Map(plans.map((plan) => [plan, reason])), unread };
}
