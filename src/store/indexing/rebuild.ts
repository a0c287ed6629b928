import { inGroups } from '../../lib/groups.ts';
import type { Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import { call, type FunctionName } from '../library.ts';
import { setNotes } from './notes.ts';

/** How a rebuild ended: `failed` if the new index (the next generation) could not replace the live one. */
export type RebuildOutcome = 'finished' | 'failed' | 'abandoned';

export type RebuildState = 'wanted' | 'filling' | 'auditing' | 'swapping' | 'abandoning' | 'ended';

/** A plan that the next generation rejects and the live one accepts. */
interface RebuildRejection {
  readonly plan: string;
  readonly revision: string;
  readonly reason: string;
}

/** The state of a rebuild at one moment. Times are milliseconds of Redis' clock. */
export interface Rebuild {
  readonly id: string;
  /** Name of the index that it fills. */
  readonly generation: string;
  /** Hash of its mapping. */
  readonly mapping: string;
  readonly actor: string;
  /** Whether it is requested or running. */
  readonly runs: boolean;
  /** Whether every consumer writes to its generation. */
  readonly begun: boolean;
  /** Whether its generation is complete and about to be live. */
  readonly closed: boolean;
  readonly abandoning: boolean;
  /** Number of plans when it began; 0 before that. */
  readonly total: number;
  /** Number of plans that must still be written. */
  readonly left: number;
  readonly requestedMs: number;
  readonly beganMs: number | undefined;
  readonly endedMs: number | undefined;
  readonly outcome: RebuildOutcome | undefined;
  /** Why it did not finish. */
  readonly reason: string | undefined;
  /** The plans that the new index has rejected. With `tooManyRejections`, the list is incomplete. */
  readonly rejections: readonly RebuildRejection[];
  readonly tooManyRejections: boolean;
}

/**
 * Requests a rebuild with the mapping of this hash, unless there is a rebuild already. Returns the id of the rebuild,
 * and whether it is new. Throws `Failure('unavailable')`.
 */
export async function requestRebuild(
  store: Store,
  mapping: string,
  actor: string,
): Promise<{ readonly id: string; readonly isNew: boolean }> {
  // The Lua function returns these two strings.
  const [id, isNew] = (await mapRedisErrors(call(store, 'rebuild_request', mapping, actor))) as [
    string,
    string,
  ];
  return { id, isNew: isNew === '1' };
}

/**
 * Reads a rebuild, by default the requested or running one; undefined if there is none. The newest hundred are kept.
 * Throws `Failure('unavailable')`.
 */
export async function readRebuild(store: Store, id = ''): Promise<Rebuild | undefined> {
  const answer = await mapRedisErrors(call(store, 'rebuild_read', id));
  // The Lua function returns JSON of this shape.
  return answer === null ? undefined : toRebuild(JSON.parse(String(answer)) as RebuildAnswer);
}

/** A rebuild as Lua returns it. `record` has numbers as text, and `rejections` alternates plan IDs and JSON. */
export interface RebuildAnswer
  extends Pick<Rebuild, 'id' | 'generation' | 'runs' | 'begun' | 'closed' | 'abandoning' | 'left'> {
  readonly record: Readonly<Record<string, string>>;
  readonly rejections?: readonly string[];
}

export function toRebuild({ record, rejections = [], ...state }: RebuildAnswer): Rebuild {
  const time = (name: string) => (record[name] === undefined ? undefined : Number(record[name]));
  return {
    ...state,
    mapping: record['mapping'] ?? '',
    actor: record['actor'] ?? '',
    total: Number(record['total'] ?? 0),
    requestedMs: Number(record['requestedAt']),
    beganMs: time('beganAt'),
    endedMs: time('endedAt'),
    // The cast is safe, because only Planbase's Lua functions write this field.
    outcome: record['outcome'] as RebuildOutcome | undefined,
    reason: record['reason'],
    rejections: toRejections(rejections),
    tooManyRejections: record['tooMany'] !== undefined,
  };
}

/** Returns the current state of a rebuild. */
export function toState({ runs, begun, closed, abandoning, left }: Rebuild): RebuildState {
  if (!runs) return 'ended';
  if (!begun) return 'wanted';
  if (abandoning) return 'abandoning';
  if (closed) return 'swapping';
  return left > 0 ? 'filling' : 'auditing';
}

/** Begins a rebuild whose index exists: from now on all consumers write to it. Returns false if it has ended. */
export function beginRebuild(store: Store, id: string): Promise<boolean> {
  return succeeds(store, 'rebuild_begin', id);
}

/**
 * Marks the next generation as complete and about to go live. Returns false while a plan must still be written or is
 * rejected, or while the rebuild is being abandoned.
 */
export function closeRebuild(store: Store, id: string): Promise<boolean> {
  return succeeds(store, 'rebuild_close', id);
}

/**
 * Abandons a rebuild, so that it cannot finish any more. Returns false if it has ended, or is already being abandoned.
 */
export function abandonRebuild(
  store: Store,
  id: string,
  outcome: Exclude<RebuildOutcome, 'finished'>,
  reason: string,
): Promise<boolean> {
  return succeeds(store, 'rebuild_abandon', id, outcome, reason);
}

/** Ends an abandoned rebuild after its index was removed. With `isRepeated`, it requests a new rebuild. */
export function clearRebuild(store: Store, id: string, isRepeated = false): Promise<boolean> {
  return succeeds(store, 'rebuild_clear', id, isRepeated ? '1' : '');
}

/**
 * Records that the generation `seen`, which searches use already, has replaced `live`. Either a rebuild is complete, or
 * Redis was restored to a state before a rebuild ended. Returns false if the state has changed meanwhile.
 */
export function adoptGeneration(store: Store, live: string, seen: string): Promise<boolean> {
  return succeeds(store, 'adopt_generation', live, seen);
}

/**
 * Counts an audit of the next generation that has found differences. Returns the count. Only the process that controls
 * the rebuild calls this.
 */
export async function noteRound(store: Store, id: string): Promise<number> {
  const name = `rebuild:${id}` as const;
  const rounds = Number(await store.redis.hget(store.names.key(name), 'rounds')) + 1;
  await setNotes(store, name, { rounds });
  return rounds;
}

async function succeeds(store: Store, name: FunctionName, ...args: string[]): Promise<boolean> {
  return (await call(store, name, ...args)) === 1;
}

function toRejections(pairs: readonly string[]): RebuildRejection[] {
  return inGroups(pairs, 2).map(([plan = '', rejection = '']) => {
    // The cast is safe, because only `reject` in `functions/rebuild.lua` writes this JSON.
    const { revision, reason } = JSON.parse(rejection) as Omit<RebuildRejection, 'plan'>;
    return { plan, revision, reason };
  });
}
