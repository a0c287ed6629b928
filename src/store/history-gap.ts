/**
 * When the history last lost revisions. It may lack some writes of any change set (a group of related writes) that
 * began before that time.
 */
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { call } from './library.ts';

/**
 * Records that the history has lost revisions. Throws `Failure('unavailable')`.
 *
 * @param untilMs no change set that began later has lost a write; by default, now
 */
export async function noteGap(store: Store, untilMs?: number): Promise<void> {
  await mapRedisErrors(call(store, 'note_gap', untilMs ?? ''));
}

/** Returns the time of the last gap, in ms since 1970; undefined if there is none. Throws `Failure('unavailable')`. */
export async function readGap(store: Store): Promise<number | undefined> {
  return Number(await mapRedisErrors(call(store, 'read_gap'))) || undefined;
}
