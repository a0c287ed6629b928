import { delay } from '../lib/delay.ts';

/**
 * One request to index a plan: a change from an unacknowledged message, or a plan that the consumer has claimed
 * (leased) directly from Redis.
 */
export interface Delivery {
  /** The plan to write. */
  readonly key: string;
  /** The revision in decimal digits; `0` for a claimed plan, or if the message names no particular change. */
  readonly revision: string;
  readonly trace: string;
  /** Whether a client waits until the change is searchable. */
  readonly isUrgent: boolean;
  /**
   * Whether the change may have been delivered before. The earlier consumer may have died, and its bulk request may
   * still reach Elasticsearch.
   */
  readonly mayRepeat: boolean;
  /** Arrival time by `performance.now()`. */
  readonly deliveredMs: number;
  /** The claim (lease) on the plan, from `search/claims.ts`; absent if the change came in a message. */
  readonly claim?: string;
  /** Handles a change that was rejected for its content, and acknowledges it. */
  reject(reason: string): Promise<void>;
  /**
   * Acknowledges the change. The message is acknowledged when all of its changes are. Does nothing if the broker has
   * taken the message back.
   */
  ack(): void;
  /** Returns the message to its queue, with all of its changes. Does nothing if the broker has taken it back. */
  requeue(): void;
  /** Whether the broker has taken the message back, to deliver it again. */
  lost(): boolean;
}

/** All deliveries for the same plan. Indexing the plan once satisfies them all. */
export interface DeliveryGroup {
  readonly key: string;
  /** At least one, in the order of arrival. */
  readonly deliveries: readonly Delivery[];
  /** Whether one of the deliveries may repeat an earlier announcement, or was tried before. */
  readonly mayRepeat: boolean;
  /** When an engine first failed to write the plan, by `performance.now()`. */
  readonly failedMs?: number;
}

/** How long `take` waits. By default, not at all. */
export interface TakeOptions {
  /** How long to wait for a first delivery. */
  readonly waitMs?: number;
  /** The time of `performance.now()` until which further deliveries are collected. */
  readonly collectUntil?: number;
  /** How long to wait for more deliveries if `collectUntil` has passed and several plans are waiting. */
  readonly lingerMs?: number;
}

/** Once this many plans are waiting, the consumer has a backlog, and writes them without waiting for more. */
const maxCollected = 50;

/** Collects deliveries, and groups them by key. The prefetch of the subscription limits its size. */
export class BatchBuffer {
  #groups = new Map<string, DeliveryGroup>();
  #lastAddedMs = Number.NEGATIVE_INFINITY;
  #lastTakenMs = Number.NEGATIVE_INFINITY;
  /** The current wait of `take`, which ends early when `isOver` returns true. */
  #waiting: { readonly isOver: () => boolean; readonly end: AbortController } | undefined;

  /** Arrival time of the newest delivery, by `performance.now()`. */
  get lastAddedMs(): number {
    return this.#lastAddedMs;
  }

  /** When deliveries were last taken, by `performance.now()`. */
  get lastTakenMs(): number {
    return this.#lastTakenMs;
  }

  add(delivery: Delivery): void {
    this.#lastAddedMs = performance.now();
    const { key, mayRepeat } = delivery;
    const group = { key, deliveries: [delivery], mayRepeat };
    this.#groups.set(key, join(this.#groups.get(key), group));
    this.#notify();
  }

  /** Puts groups back to the front. */
  putBack(groups: readonly DeliveryGroup[]): void {
    if (groups.length === 0) return;
    const waiting = this.#groups.values();
    this.#groups = new Map();
    for (const group of [...groups, ...waiting]) {
      this.#groups.set(group.key, join(this.#groups.get(group.key), group));
    }
    this.#notify();
  }

  /** Removes the buffered group with the same key as `group`, if any, and returns the two merged. */
  complete(group: DeliveryGroup): DeliveryGroup {
    const waiting = this.#groups.get(group.key);
    if (waiting === undefined) return group;
    this.#groups.delete(group.key);
    return join(group, waiting);
  }

  /** Drops the deliveries whose messages the broker has taken back. */
  dropLost(): void {
    for (const [key, group] of this.#groups) {
      const deliveries = group.deliveries.filter((delivery) => !delivery.lost());
      if (deliveries.length === 0) this.#groups.delete(key);
      else this.#groups.set(key, { ...group, deliveries });
    }
  }

  /** Removes and returns all waiting deliveries. */
  drain(): Delivery[] {
    const waiting = this.groups.flatMap(({ deliveries }) => deliveries);
    this.#groups.clear();
    return waiting;
  }

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  /** The waiting groups. */
  get groups(): DeliveryGroup[] {
    return [...this.#groups.values()];
  }

  /** Number of waiting deliveries. */
  get size(): number {
    let size = 0;
    for (const { deliveries } of this.#groups.values()) size += deliveries.length;
    return size;
  }

  /** Ends the wait of `take`. */
  wake(): void {
    this.#waiting?.end.abort();
  }

  /** Removes and returns at most `max` groups. Stops waiting as soon as a delivery is urgent, or many have arrived. */
  async take(
    max: number,
    { waitMs = 0, collectUntil = 0, lingerMs = 0 }: TakeOptions = {},
  ): Promise<DeliveryGroup[]> {
    if (this.#groups.size === 0) await this.#wait(waitMs, () => this.#groups.size > 0);
    // Round up, because timers count whole milliseconds. If the wait ended just before `collectUntil`, when the next
    // index refresh is due, the bulk request would not include the refresh.
    const collectMs = Math.ceil(collectUntil - performance.now());
    if (this.#groups.size > 0 && collectMs > 0) {
      await this.#wait(collectMs, () => this.#isComplete());
    } else if (this.#groups.size > 1 && this.#groups.size < max) {
      await this.#wait(lingerMs, () => this.#isComplete());
    }
    const batch = [...this.#groups.values().take(max)];
    for (const { key } of batch) this.#groups.delete(key);
    if (batch.length > 0) this.#lastTakenMs = performance.now();
    return batch;
  }

  async #wait(ms: number, isOver: () => boolean): Promise<void> {
    if (isOver()) return;
    const end = new AbortController();
    this.#waiting = { isOver, end };
    await delay(ms, end.signal);
    this.#waiting = undefined;
  }

  #notify(): void {
    if (this.#waiting?.isOver()) this.#waiting.end.abort();
  }

  /** Whether the next batch should not wait: for an urgent delivery, or with `maxCollected` groups. */
  #isComplete(): boolean {
    return this.#groups.size >= maxCollected || isAwaited(this.#groups.values());
  }
}

/** Returns one group with the deliveries of both; `first` may be absent. */
export function join(first: DeliveryGroup | undefined, second: DeliveryGroup): DeliveryGroup {
  if (first === undefined) return second;
  return {
    ...first,
    deliveries: [...first.deliveries, ...second.deliveries],
    mayRepeat: first.mayRepeat || second.mayRepeat,
  };
}

/** Whether a client waits for one of these groups. */
export function isAwaited(groups: Iterable<DeliveryGroup>): boolean {
  return Iterator.from(groups).some(({ deliveries }) => deliveries.some(({ isUrgent }) => isUrgent));
}
