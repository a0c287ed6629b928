import { distanceFromNowMs, redisNowMs, type Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import { deleteNotes, setNotes } from './notes.ts';

/** A part of a process that is paused because one of its dependencies fails; it resumes by itself. */
export interface Pause {
  /** Unique id of the process. */
  readonly process: string;
  /** The part of the process that is paused. */
  readonly part: string;
  readonly reason: string;
  /** When the pause began, in milliseconds of Redis' clock. */
  readonly sinceMs: number;
  /** When the process last reported the pause. */
  readonly seenMs: number;
}

/** A pause without a report for this time has ended, or its process is dead: reports come every five seconds. */
export const pauseLastsMs = 15_000;

/** Records that a part is paused, since `sinceMs` of this process' clock. */
export async function notePause(
  store: Store,
  pause: Pick<Pause, 'process' | 'part' | 'reason' | 'sinceMs'>,
): Promise<void> {
  const seenMs = redisNowMs(store);
  const noted: Pause = { ...pause, sinceMs: pause.sinceMs + Math.round(store.clockOffsetMs), seenMs };
  await setNotes(store, 'pauses', { [toField(pause)]: JSON.stringify(noted) });
}

/** Records that a part has resumed. */
export async function endPause(store: Store, pause: Pick<Pause, 'process' | 'part'>): Promise<void> {
  await deleteNotes(store, 'pauses', [toField(pause)]);
}

/** Removes the pauses of dead processes. */
export async function forgetPauses(store: Store): Promise<void> {
  const all = parse(await store.redis.hvals(store.names.key('pauses')));
  const stale = all.filter((pause) => !isFresh(store, pause));
  // If this removes a pause that was just reported, the next report follows within five seconds.
  await deleteNotes(store, 'pauses', stale.map(toField));
}

/** Returns the current pauses of live processes. Throws `Failure('unavailable')`. */
export async function readPauses(store: Store): Promise<Pause[]> {
  return parse(await mapRedisErrors(store.redis.hvals(store.names.key('pauses')))).filter((pause) =>
    isFresh(store, pause),
  );
}

function isFresh(store: Store, { seenMs }: Pause): boolean {
  return distanceFromNowMs(store, seenMs) < pauseLastsMs;
}

function toField({ process, part }: Pick<Pause, 'process' | 'part'>): string {
  return `${process} ${part}`;
}

/** The cast is safe, because only `notePause` writes these values. */
function parse(values: readonly string[]): Pause[] {
  return values.map((value) => JSON.parse(value) as Pause);
}
