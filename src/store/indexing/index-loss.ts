import type { Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import { call } from '../library.ts';

/** Maximum number of entries of the Redis stream of changes per call, because a call blocks Redis. */
const pageEntries = 500;

/** The indices as Redis knows them. A UUID is undefined until a process has read it from Elasticsearch. */
export interface Known {
  /** The id of the store; undefined if Redis is new, or has lost its data. */
  readonly store?: string;
  /** Name of the live search index, also called the live generation; undefined if no consumer has ever run. */
  readonly live?: string;
  /** The generation that a rebuild fills. */
  readonly next?: string;
  /** UUID of the live index, or the word `new` until that index is created. */
  readonly liveUuid?: string;
  /** Lost generations, whose indices must be removed. */
  readonly lost?: readonly string[];
  readonly historyUuid?: string;
  /** Whether all of the stream must be written to history again. */
  readonly restores: boolean;
  /** The number of plans that are not searchable yet. */
  readonly pending: number;
  /** Whether there are plans, and all are searchable. */
  readonly isComplete: boolean;
}

/** Reads the state of the indices at one moment. */
export async function readKnown(store: Store): Promise<Known> {
  // The Lua function returns JSON of this shape.
  return JSON.parse(String(await call(store, 'index_state'))) as Known;
}

/** Stores the UUID of the live generation. Returns false if the state has changed since `known`. */
export async function noteLive(
  store: Store,
  { live = '', liveUuid = '' }: Known,
  uuid: string,
): Promise<boolean> {
  return (await call(store, 'note_live_index', live, liveUuid, uuid)) === 1;
}

/**
 * Names a new live generation. All plans must be written to it, and each counts as searchable only once it is there.
 * Returns its name; undefined if the state has changed since `known`.
 *
 * @param lost generations that must be removed
 */
export async function replaceLive(
  store: Store,
  { live = '', liveUuid = '' }: Pick<Known, 'live' | 'liveUuid'>,
  lost: readonly string[],
): Promise<string | undefined> {
  return String(await call(store, 'replace_live_index', live, liveUuid, ...lost)) || undefined;
}

/** Removes a generation from the set of lost ones, because no index has its name any more. */
export async function forgetLost({ redis, names }: Store, generation: string): Promise<void> {
  await redis.srem(names.key('lost'), generation);
}

/** Stores the UUID of the history's index, to which the whole stream is then written (`restoreHistory`). */
export async function noteHistory(store: Store, { historyUuid = '' }: Known, uuid: string): Promise<void> {
  await call(store, 'note_history_index', historyUuid, uuid);
}

/**
 * Records that the history's index is lost. The stream is not trimmed until the next index has all of it. Returns the
 * first revision that the stream still has; undefined if the state has changed since `known`.
 */
export async function recordHistoryLoss(
  store: Store,
  { historyUuid = '' }: Known,
): Promise<string | undefined> {
  // The Lua function returns a revision, or nothing.
  return ((await call(store, 'replace_history_index', historyUuid)) as string | null) ?? undefined;
}

/** Clears the record that the history's index was lost, after an operator has restored what could be restored. */
export async function forgetHistoryLoss({ redis, names }: Store): Promise<void> {
  await mapRedisErrors(redis.hdel(names.state, 'historyLostAt', 'historyBefore'));
}

/** Makes the next entries of the stream pending for history again. Returns their number; 0 at the end. */
export async function restoreHistory(store: Store): Promise<number> {
  return Number(await call(store, 'restore_history', pageEntries));
}
