import type { Redis } from 'ioredis';
import { inGroups } from '../../lib/groups.ts';
import { untilReplicated } from '../barrier.ts';
import type { Store } from '../connection.ts';
import { type ChangeEntry, parseEach, type RawEntry } from '../feed/stream.ts';
import { call } from '../library.ts';

/**
 * The consumer group that all relays share. A relay is a process that reads the Redis stream of changes, and publishes
 * each change to RabbitMQ.
 */
export const group = 'relay';

/** The parts of a change that the relay needs. */
export interface Change {
  readonly plan: string;
  readonly revision: string;
  readonly trace: string;
  /** Whether a client is waiting for the change to become searchable. */
  readonly waits: boolean;
  /** The organization of the plan; empty for the repair of an unknown plan. */
  readonly org: string;
  /** Bytes of the plan's body. */
  readonly size: number;
}

/** Creates the relay's consumer group at the start of the stream, unless it exists. */
export async function ensureGroup(store: Store): Promise<void> {
  await call(store, 'ensure_group', group);
}

/**
 * Waits up to `blockMs` for changes that no relay has received yet. `blocking` must be a dedicated connection. Skips
 * unreadable entries: see `skipUnreadable`.
 */
export async function readNew(
  store: Store,
  blocking: Redis,
  relay: string,
  count: number,
  blockMs: number,
): Promise<Change[]> {
  const answer = await blocking.xreadgroup(
    'GROUP',
    group,
    relay,
    'COUNT',
    count,
    'BLOCK',
    blockMs,
    'STREAMS',
    store.names.changes,
    '>',
  );
  // Wait for the replicas to detect a former primary, which would otherwise just seem to have no new changes.
  await untilReplicated(blocking);
  // [[stream, [[id, [name, value, …]], …]]], or null after a time-out.
  const [first] = (answer ?? []) as [string, RawEntry[]][];
  return skipUnreadable(store, first?.[1] ?? []);
}

/**
 * Takes over changes that a relay has held for longer than `idleMs`: the relay is dead, or too slow. Skips unreadable
 * entries: see `skipUnreadable`.
 */
export async function takeOver(
  store: Store,
  relay: string,
  count: number,
  idleMs: number,
): Promise<Change[]> {
  // [next cursor, entries, ids that are no longer in the stream]
  const [, entries] = (await store.redis.xautoclaim(
    store.names.changes,
    group,
    relay,
    idleMs,
    '0',
    'COUNT',
    count,
  )) as [string, RawEntry[], string[]];
  if (entries.length === 0) await call(store, 'correct_idle_times', group, count);
  return skipUnreadable(store, entries);
}

/**
 * Acknowledges changes that were published to RabbitMQ, and stores the time of that in their plans.
 *
 * @param publishedMs when they were published, on the clock of `performance.now()`
 */
export async function acknowledge(
  store: Store,
  changes: readonly Pick<Change, 'plan' | 'revision'>[],
  publishedMs: number,
): Promise<void> {
  for (const page of inGroups(changes, maxAcknowledged)) {
    const args = page.flatMap(({ revision, plan }) => [revision, plan]);
    await call(store, 'announced', group, performance.now() - publishedMs, ...args);
  }
}

/** Maximum number of changes per call, because a call blocks Redis. */
const maxAcknowledged = 256;
/** Maximum number of pages per `trim`: more than is written between two calls. */
const maxTrimPages = 100;

/**
 * Removes entries that every reader has processed and that are older than `keepMs`; also younger ones, while the stream
 * takes more than three quarters of `maxBytes`. Works in pages, so that Redis can serve others in between. Returns the
 * number of removed entries.
 */
export async function trim(
  store: Store,
  keepMs: number,
  maxBytes = Number.MAX_SAFE_INTEGER,
): Promise<number> {
  let trimmed = 0;
  for (let page = 0; page < maxTrimPages; page += 1) {
    const removed = Number(await call(store, 'trim', group, keepMs * 1_000, Math.floor(maxBytes * 0.75)));
    if (removed === 0) break;
    trimmed += removed;
  }
  return trimmed;
}

/** Removes relays from the group that have been idle for `idleMs` and hold no changes. Returns their number. */
export async function removeIdleRelays(store: Store, idleMs: number): Promise<number> {
  return Number(await call(store, 'retire', group, idleMs));
}

/** Takes or renews a lease. Returns false if another holder has it. */
export async function takeLease(store: Store, name: string, holder: string, ttlMs: number): Promise<boolean> {
  return (await call(store, 'lease', name, holder, ttlMs)) === 1;
}

/** Numbers of pending plans, whose latest changes are not searchable yet. */
export interface Backlogs {
  readonly total: number;
  readonly byOrg: ReadonlyMap<string, number>;
}

/** Counts the pending plans of the whole store, and of each of these organizations. */
export async function readBacklogs({ redis, names }: Store, orgs: readonly string[]): Promise<Backlogs> {
  const [total, ...counts] = await Promise.all([
    redis.zcard(names.key('pending')),
    ...orgs.map((org) => redis.zcard(names.key(`pending:org:${org}`))),
  ]);
  return { total, byOrg: new Map(orgs.map((org, index) => [org, counts[index] ?? 0])) };
}

/**
 * Forgets deleted plans and removed objects that the index has been without for longer than `ageMs`. Returns
 * the number of plans that were checked: fewer than `limit` at the end.
 */
export async function forgetRemoved(store: Store, limit: number, ageMs: number): Promise<number> {
  return Number(await call(store, 'forget', limit, ageMs * 1_000));
}

/**
 * Returns the readable changes. The others are logged, counted and acknowledged, because there is nothing to announce.
 * Their plans stay pending, so consumers later pick them up as overdue (`claims.ts`).
 */
async function skipUnreadable(store: Store, entries: readonly RawEntry[]): Promise<Change[]> {
  const { readable, unreadable } = parseEach(entries);
  for (const entry of unreadable) store.unreadable.report('relay', entry);
  const skipped = unreadable.map(({ revision }) => ({ revision, plan: '' }));
  await acknowledge(store, skipped, performance.now());
  return readable.map(toChange);
}

function toChange({ revision, plan, trace, waits, org, size }: ChangeEntry): Change {
  return { plan, revision: `${revision}`, trace, waits: waits ?? false, org, size };
}
