import { delay } from '../../lib/delay.ts';
import { blame, toEngineReason } from '../../lib/engine-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { backoffMs } from '../../lib/retry.ts';
import type { RelayMeter } from '../../metrics/relay.ts';
import type { Blocking } from '../../store/connection.ts';
import {
  acknowledge,
  type Backlogs,
  type Change,
  ensureGroup,
  readBacklogs,
  readNew,
  removeIdleRelays,
  takeOver,
  trim,
} from '../../store/indexing/changes.ts';
import { recordSpans } from '../../tracing/trace.ts';
import { logEntry } from '../entries.ts';
import type { Announcement } from '../generated/messages.ts';
import { maxBatchChanges } from '../queues/announcements.ts';
import { announce, type Broker } from '../queues/broker.ts';
import { type Lane, maxQuickBytes } from '../queues/topology.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';

/*
 * The relay reads changes from the stream in Redis and announces each in RabbitMQ, at least once.
 *
 *   reading ──► publishing ── confirmed ──► acknowledging ──► reading
 *                   └── any failure, or an alarm of the broker ──► backing off ──► publishing the failed changes again
 *
 * Each message is acknowledged on its own, so that a slow or failed one does not cause the others to be repeated.
 *
 * All relays share a consumer group, so each change is read by one of them. On SIGKILL its unacknowledged changes stay
 * in the group, and another relay takes them over after `takeOverAfterMs`. Announcing a change twice is harmless,
 * because consumers read the current state. Between two reads, the relay also trims the stream.
 *
 * There are two lanes (work queues): `quick` for small writes, and `bulk` for large plans and backlogs. Changes from
 * one read share messages if they use the same lane. After a read of several changes, the relay waits for `gatherMs`,
 * so that the next message has more of them. It does not wait after a full read, or if a client is waiting for one of
 * the changes to become searchable.
 */
const maxChanges = 512;
const gatherMs = 40;
const blockMs = 1_000;
const maintenanceEveryMs = 2_000;
const retireAfterMs = 3_600_000;
const maxBackoffMs = 2_000;
/** Maximum number of pending plans (not indexed yet) with which an organization may use the quick lane. */
const maxQuickPending = 1_000;
/** Maximum total size of those pending plans, estimated as if each were as large as the announced plan. */
const maxQuickPendingBytes = 524_288;
/**
 * The bulk lane is first in, first out. It counts as congested if other organizations have more pending plans than
 * this.
 */
const maxPlansAhead = 100;
/**
 * While the bulk lane is congested, an organization may use the quick lane with up to this many pending bytes, so that
 * it does not wait behind somebody else's import. By default, a consumer's batch holds this much.
 */
const maxPassingBytes = 8_388_608;
/** Maximum total size of the bodies of the plans in one message. A larger plan gets a message of its own. */
const maxBatchBytes = 1_048_576;

/** The changes in one message, at least one. */
interface Batch {
  readonly lane: Lane;
  readonly changes: readonly Change[];
}

export interface RelayDeps extends StallDeps {
  /** A separate connection for blocking reads. */
  readonly blocking: Blocking;
  readonly broker: Broker;
  /** Names this process in the consumer group. */
  readonly name: string;
  readonly streamKeepMs: number;
  readonly streamBytes: number;
  /** Changes that another relay has held for longer are taken over. */
  readonly takeOverAfterMs: number;
  readonly relaying: RelayMeter;
}

/** Runs until the signal is aborted, then returns when no change is in flight. */
export async function relay(deps: RelayDeps, signal: AbortSignal): Promise<void> {
  const { store, blocking, name, relaying } = deps;
  const stallReporter = new StallReporter(deps, 'relay');
  let maintenanceDueMs = 0;
  let failures = 0;
  let inFlight: Change[] = [];
  while (!signal.aborted) {
    try {
      if (performance.now() >= maintenanceDueMs) {
        // The due time is 0 at the start and after a failure. In both cases the consumer group may be missing, because
        // Redis may be new, or may have lost its data.
        if (maintenanceDueMs === 0) {
          await failpoint('relay.group', () => ensureGroup(store));
          await failpoint('relay.retire', () => removeIdleRelays(store, retireAfterMs));
        }
        relaying.recordTrimmed(
          await failpoint('trim', () => trim(store, deps.streamKeepMs, deps.streamBytes)),
        );
        // Take over abandoned changes only when none are in flight. While the broker is unreachable, this relay's own
        // changes look abandoned, too.
        if (inFlight.length === 0) {
          inFlight = await failpoint('relay.takeOver', () =>
            takeOver(store, name, maxChanges, deps.takeOverAfterMs),
          );
          relaying.recordTakeover(inFlight.length);
        }
        maintenanceDueMs = performance.now() + maintenanceEveryMs;
      }
      if (inFlight.length === 0)
        inFlight = await failpoint('relay.read', () => readNew(store, blocking, name, maxChanges, blockMs));
      const readMs = performance.now();
      const isGathering =
        inFlight.length > 1 && inFlight.length < maxChanges && !inFlight.some(({ waits }) => waits);
      const { failed, error } = await announceAll(deps, inFlight);
      inFlight = failed;
      if (error !== undefined) throw error;
      failures = 0;
      stallReporter.end();
      if (isGathering) await delay(Math.max(readMs + gatherMs - performance.now(), 0), signal);
    } catch (error) {
      maintenanceDueMs = 0;
      failures++;
      stallReporter.begin(toEngineReason('Redis', error));
      await delay(backoffMs(failures, maxBackoffMs), signal);
    }
  }
  await stallReporter.end();
}

/** Announces changes. Returns those that failed, and the first error. */
async function announceAll(
  { store, broker, relaying, logger }: RelayDeps,
  changes: readonly Change[],
): Promise<{ readonly failed: Change[]; readonly error?: unknown }> {
  if (changes.length === 0) return { failed: [] };
  const publishedMs = performance.now();
  const orgs = [...new Set(changes.map(({ org }) => org))];
  const backlogs = await failpoint('relay.backlogs', () => readBacklogs(store, orgs));
  const failed: Change[] = [];
  const errors: unknown[] = [];
  const announceBatch = async ({ lane, changes: batch }: Batch) => {
    try {
      await failpoint('relay.announce', () => announce(broker, batch.map(toAnnouncement), lane)).catch(
        blame('RabbitMQ'),
      );
      recordSpans('announce', batch, publishedMs);
      relaying.recordAnnounced(
        batch.map(({ revision }) => revision),
        (performance.now() - publishedMs) / 1_000,
      );
      await failpoint('relay.acknowledge', () => acknowledge(store, batch, publishedMs));
      const entries = batch.map(({ plan, revision, trace }) => logEntry(plan, revision, trace));
      logger.info({ entries }, 'changes announced');
    } catch (error) {
      failed.push(...batch);
      errors.push(error);
    }
  };
  await Promise.all(groupBatches(changes, backlogs).map(announceBatch));
  return { failed, error: errors[0] };
}

/**
 * Groups changes by lane, and splits each lane into messages within their limits. Keeps the order of a lane. Large
 * plans, and those of an organization with a backlog, use the bulk lane, so that they do not delay others. But a small
 * backlog never lines up behind a large one.
 */
export function groupBatches(changes: readonly Change[], { total, byOrg }: Backlogs): Batch[] {
  const toLane = ({ org, size }: Change): Lane => {
    const pending = byOrg.get(org) ?? 0;
    const isCongested = total - pending > maxPlansAhead;
    const fits = isCongested
      ? pending * size <= maxPassingBytes
      : pending * size <= maxQuickPendingBytes && size <= maxQuickBytes;
    return fits && pending <= maxQuickPending ? 'quick' : 'bulk';
  };
  return [...Map.groupBy(changes, toLane)].flatMap(([lane, ofLane]) =>
    splitIntoMessages(ofLane).map((batch) => ({ lane, changes: batch })),
  );
}

function splitIntoMessages(changes: readonly Change[]): Change[][] {
  const batches: Change[][] = [];
  let batch: Change[] = [];
  let bytes = 0;
  for (const change of changes) {
    bytes += change.size;
    if (batch.length === 0 || batch.length >= maxBatchChanges || bytes > maxBatchBytes) {
      batch = [];
      batches.push(batch);
      bytes = change.size;
    }
    batch.push(change);
  }
  return batches;
}

function toAnnouncement({ plan, revision, trace, waits }: Change): Announcement {
  return { plan, revision, trace, ...(waits && { waits }) };
}
