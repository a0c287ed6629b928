import type { Model } from './action.ts';
import type { Redis, State } from './state.ts';

/** Returns the score `R + 1`, which is above R but not above any later number. */
export const after = (revision: number): number => revision + 1;

/** Lower than any revision, so that waits for all revisions continue. */
export const lowestScore = 1;

/** Returns the next revision or version; all come from the same counter. */
export function nextNumber(state: State, { rules }: Model): number {
  const beyond = (n: number): number => (n | 1) + 1;
  const number = rules.clockNumbers ? beyond(state.top) : beyond(lastRemembered(state.redis));
  if (number <= state.top) state.repeated = 1;
  state.top = Math.max(state.top, number);
  return number;
}

function lastRemembered(redis: Redis): number {
  return redis.changes.reduce((max, { revision }) => Math.max(max, revision), 0);
}

/** A new, unique token or epoch, until the codec gives it another name. */
export const freshToken = 4;
