import type { StreamEntry } from '../feed/stream.ts';
import type { Recent } from './recent.ts';

/** How long a follower's state counts as current, from the time that was last passed to `confirm`. */
export const freshMs = 1_000;

/** In-memory state, such as the plan cache, that `tail.ts` keeps up to date from the stream of changes. */
export interface Follower {
  /** Drops the state, which may be wrong. */
  reset(): void;
  /** Starts again from the end of the stream, always after a `reset`. */
  restart(recent: Recent): void;
  /**
   * Does slow work for an entry before `apply`, possibly over several turns of the event loop. It must not change what
   * requests see, and must never reject.
   */
  prepare?(entry: StreamEntry): Promise<void> | undefined;
  /** Applies the next entry. */
  apply(entry: StreamEntry): void;
  /** Learns that the stream has no entries before this revision any longer. Called before `confirm`. */
  trim?(oldest: number): void;
  /** Records that the follower had every change as of `atMs`, on the clock of `performance.now()`. */
  confirm(atMs: number): void;
}
