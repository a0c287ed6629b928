import { inGroups } from '../../lib/groups.ts';
import { type Follower, freshMs } from '../cache/follower.ts';
import type { Recent } from '../cache/recent.ts';
import type { Caller } from '../caller.ts';
import type { Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import { call } from '../library.ts';
import { toCallerArgs } from '../reads.ts';
import type { MaxRead } from './entry-queue.ts';
import { FeedSubscription } from './feed-subscription.ts';
import { type Following, NewestChanges } from './newest-changes.ts';
import { parseChange, type StreamEntry, toStreamEntry } from './stream.ts';
import { UnreadableEntryError } from './unreadable.ts';

/**
 * The result of a read from the Redis stream of changes. A position is the revision of the last change already read.
 */
export type Page =
  /** The next changes that the caller may see, without a gap. */
  | (Following & { readonly kind: 'changes' })
  /** The position, or a change after it, is no longer in the stream. The feed can be followed from `oldest` on. */
  | { readonly kind: 'lost'; readonly oldest: number }
  /** The position is higher than any revision that can have been issued so far. */
  | { readonly kind: 'future' };

/** Limits of one read from Redis, which blocks it for about a millisecond. */
const maxRead: MaxRead = { changes: 128, bytes: 262_144 };

/**
 * Serves the changes that a caller may see, in order, from any position that the stream still has. The loop in
 * `../cache/tail.ts` follows the stream, and keeps the newest changes in memory; older ones are read from Redis.
 *
 * A position is valid only if it is 0 or the revision of a change, of any organization. Each change names the one
 * before. So the changes after a valid position have no gaps and no duplicates, whichever process returned the
 * position, and positions that a rewound Redis has lost are detected.
 *
 * The cost of a read depends only on the changes that the caller may see, in memory and in Redis.
 */
export class Feed implements Follower {
  readonly #store: Store;
  readonly #maxBytes: number;
  /** The changes in memory; undefined from a `reset` until the next `restart`. */
  #newest: NewestChanges | undefined;
  #confirmedMs = Number.NEGATIVE_INFINITY;
  readonly #subscriptions = new Set<FeedSubscription>();
  /** Subscriptions that see all changes. */
  readonly #unrestricted = new Set<FeedSubscription>();
  readonly #byOrg = new Map<string, Set<FeedSubscription>>();

  /** @param maxBytes how much of the newest changes stays in memory */
  constructor(store: Store, maxBytes: number) {
    this.#store = store;
    this.#maxBytes = maxBytes;
  }

  /**
   * Returns the next changes after the position, at most `max`. Reads from Redis if memory cannot answer, because it
   * lacks the changes or may be out of date. Throws `Failure('unavailable')` if Redis is then unreachable.
   *
   * @param isSubscribed whether the client gets later changes as they arrive. Any other client must find its own writes
   *   in this answer. So its read goes to Redis while memory lacks a commit of this process.
   */
  async read(caller: Caller, position: number, max: MaxRead, isSubscribed = false): Promise<Page> {
    const isComplete = isSubscribed || this.#store.cache?.isBehind !== true;
    // Use memory only if it matched Redis within the last second. Otherwise, it may lack changes, or still have some
    // that an operator has erased.
    const known = isComplete && this.#isFresh() ? this.#newest?.after(caller, position, max) : undefined;
    if (known !== undefined) return { kind: 'changes', ...known };
    return readStream(this.#store, caller, position, max);
  }

  /** Subscribes to every change from now on that the caller may see, until the subscription is closed. */
  subscribe({ all, org }: Caller): FeedSubscription {
    const own = all ? this.#unrestricted : org === undefined ? undefined : this.#subscriptionsOf(org);
    const subscription = new FeedSubscription((closed) => {
      this.#subscriptions.delete(closed);
      own?.delete(closed);
      if (org !== undefined && own?.size === 0 && this.#byOrg.get(org) === own) this.#byOrg.delete(org);
    });
    this.#subscriptions.add(subscription);
    own?.add(subscription);
    return subscription;
  }

  reset(): void {
    this.#newest = undefined;
    this.#signalAll();
  }

  restart({ run, position, sentMs }: Recent): void {
    this.#confirmedMs = sentMs;
    this.#newest = new NewestChanges(this.#maxBytes, run[0]?.previous ?? position);
    for (const entry of run) this.apply(entry);
    this.#signalAll();
  }

  apply(entry: StreamEntry): void {
    this.#newest?.add(entry);
    for (const subscription of this.#unrestricted) subscription.add(entry.revision);
    for (const subscription of this.#byOrg.get(entry.org) ?? []) subscription.add(entry.revision);
  }

  trim(oldest: number): void {
    this.#newest?.dropBefore(oldest);
  }

  confirm(sentMs: number): void {
    this.#confirmedMs = sentMs;
  }

  #isFresh(): boolean {
    return performance.now() - this.#confirmedMs < freshMs;
  }

  #subscriptionsOf(org: string): Set<FeedSubscription> {
    const known = this.#byOrg.get(org) ?? new Set();
    this.#byOrg.set(org, known);
    return known;
  }

  #signalAll(): void {
    for (const subscription of this.#subscriptions) subscription.signal();
  }
}

async function readStream(store: Store, caller: Caller, position: number, max: MaxRead): Promise<Page> {
  const args = [
    ...toCallerArgs(caller),
    position,
    Math.min(max.changes, maxRead.changes),
    Math.min(max.bytes, maxRead.bytes),
  ];
  // The Lua function returns the kind of result first.
  const [kind, number = '', hasMore = '', ...rest] = (await mapRedisErrors(
    call(store, 'feed_page', ...args),
  )) as ['changes' | 'lost' | 'future', ...string[]];
  if (kind === 'future') return { kind };
  if (kind === 'lost') return { kind, oldest: Number(number) };
  const changes: StreamEntry[] = [];
  for (const [revision = '', change = '', body = ''] of inGroups(rest, 3)) {
    try {
      changes.push(toStreamEntry({ ...parseChange(change, revision), revision: Number(revision) }, body));
    } catch (error) {
      if (!(error instanceof UnreadableEntryError)) throw error;
      store.unreadable.report('feed', error);
    }
  }
  return { kind, changes, reached: Number(number), hasMore: hasMore !== '' };
}
