import { backoffMs } from '../lib/retry.ts';
import { type BatchBuffer, type DeliveryGroup, join } from './batch-buffer.ts';

/**
 * Plans that could not be indexed because Redis or Elasticsearch failed, each with its group of deliveries. They are
 * retried with backoff, separately from other plans, so that one that keeps failing delays no other.
 */
export class Retries {
  readonly #groups = new Map<string, DeliveryGroup>();
  #failures = 0;
  #dueMs = Number.POSITIVE_INFINITY;

  /** Time of the next retry by `performance.now()`; infinite if there is none. */
  get dueMs(): number {
    return this.#dueMs;
  }

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  /** The groups that wait for a retry, or are being retried. */
  get groups(): DeliveryGroup[] {
    return [...this.#groups.values()];
  }

  /** Merges each group into the waiting retry of the same plan, if there is one. Returns the other groups. */
  absorb(groups: readonly DeliveryGroup[]): DeliveryGroup[] {
    return groups.filter((group) => {
      const own = this.#groups.get(group.key);
      if (own !== undefined) this.#groups.set(group.key, join(own, group));
      return own === undefined;
    });
  }

  /**
   * Returns up to `max` groups to retry, each merged with the group of the same key in the buffer. They stay here until
   * `record` is called. Drops deliveries that the broker has taken back, because it sends them again.
   */
  next(max: number, buffer: BatchBuffer): DeliveryGroup[] {
    for (const [key, group] of this.#groups) {
      const deliveries = group.deliveries.filter((delivery) => !delivery.lost());
      if (deliveries.length === 0) this.#groups.delete(key);
      else this.#groups.set(key, { ...group, deliveries });
    }
    const next = [...this.#groups.values().take(max)].map((group) => buffer.complete(group));
    for (const group of next) this.#groups.set(group.key, group);
    if (this.isEmpty) this.#reset();
    return next;
  }

  /**
   * Records the result of a batch.
   *
   * @param tried all groups of the batch
   * @param failed the groups to retry
   */
  record(tried: readonly DeliveryGroup[], failed: readonly DeliveryGroup[]): void {
    for (const { key } of tried) this.#groups.delete(key);
    // Failed groups go to the end, so that those that fail every time do not starve the others.
    for (const group of failed)
      this.#groups.set(group.key, { failedMs: performance.now(), ...group, mayRepeat: true });
    if (this.isEmpty) {
      this.#reset();
    } else if (failed.length > 0) {
      this.#failures = failed.length < tried.length ? 1 : this.#failures + 1;
      this.#dueMs = performance.now() + backoffMs(this.#failures);
    }
  }

  /** Removes and returns all groups. */
  drain(): DeliveryGroup[] {
    const { groups } = this;
    this.#groups.clear();
    this.#reset();
    return groups;
  }

  #reset(): void {
    this.#failures = 0;
    this.#dueMs = Number.POSITIVE_INFINITY;
  }
}
