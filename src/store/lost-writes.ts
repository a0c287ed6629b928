/** The result of the last check for confirmed writes that Redis has lost. `src/maintenance/losses/` finds them. */
import { Failure } from '../lib/failure.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { setNotes } from './indexing/notes.ts';
import { call } from './library.ts';

export interface LossCheck {
  /** The number of plans with a lost write that no operator has recovered or accepted. */
  readonly plans: number;
  /** The store's newest revision at the time of the check; 0 before the first check. */
  readonly head: number;
}

/** Throws `Failure('unavailable')`. */
export async function readLossCheck({ redis, names }: Store): Promise<LossCheck> {
  const { plans = 0, head = 0 } = await mapRedisErrors(redis.hgetall(names.key('gauges:losses')));
  return { plans: Number(plans), head: Number(head) };
}

/** Throws `Failure('unavailable')`. */
export function writeLossCheck(store: Store, check: Partial<LossCheck>): Promise<void> {
  return mapRedisErrors(setNotes(store, 'gauges:losses', check));
}

/**
 * Records that an operator has accepted a lost write, by committing the plan unchanged with `reason`. If there is no
 * such plan, it commits a deletion for `org` instead. Returns the new revision; undefined if the plan no longer has the
 * revision `stored`. Throws `Failure('unavailable')`.
 */
export async function confirmPlan(
  store: Store,
  { plan, stored, org, reason }: Readonly<Record<'plan' | 'stored' | 'org' | 'reason', string>>,
): Promise<string | undefined> {
  const answer = await mapRedisErrors(
    call(store, 'confirm_plan', plan, stored, org, reason, store.streamBytes),
  );
  if (answer === 'full')
    throw new Failure('unavailable', 'The stream of changes is full. Run the same command again later.');
  return String(answer) || undefined;
}
