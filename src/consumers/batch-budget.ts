/** Size of a batch. */
export interface BatchLimits {
  /** Number of plans or revisions. */
  readonly plans: number;
  /** Total size of their bodies. A batch has at least one plan, however large. */
  readonly bytes: number;
}

/** Factor by which a limit grows after a successful batch. */
const growth = 1.5;
/** The limit of bytes never shrinks below this. */
const minBytes = 65_536;
/** A batch should take at most this time: far less than the time-out, after which all of its work is repeated. */
const maxMs = 2_000;

/**
 * Adapts the size of batches to the load that the engines accept. Both limits are halved after a batch that was too
 * large, and the byte limit also after a slow one. Otherwise they grow, up to the configured maximum.
 */
export class BatchBudget {
  readonly #max: BatchLimits;
  #plans: number;
  #bytes: number;

  /** @param firstBytes the limit of bytes for the first batch */
  constructor(max: BatchLimits, firstBytes = minBytes) {
    this.#max = max;
    this.#plans = max.plans;
    this.#bytes = Math.min(firstBytes, max.bytes);
  }

  /** Limits of the next batch. */
  get limits(): BatchLimits {
    return { plans: Math.floor(this.#plans), bytes: Math.floor(this.#bytes) };
  }

  /** Limits the next batch to half of a batch that was too large. */
  shrink(used: BatchLimits): void {
    this.#plans = Math.max(Math.min(this.#plans, used.plans) / 2, 1);
    this.#shrinkBytes(used);
  }

  /** Raises each limit of which a successful batch has used at least half. A slow batch lowers the byte limit. */
  grow(used: BatchLimits, tookMs = 0): void {
    if (used.plans >= this.#plans / 2) this.#plans = Math.min(this.#plans * growth, this.#max.plans);
    if (tookMs > maxMs) this.#shrinkBytes(used);
    else if (used.bytes >= this.#bytes / 2) this.#bytes = Math.min(this.#bytes * growth, this.#max.bytes);
  }

  /** Whether a batch has used less than a quarter of the full size, by both measures. */
  isSmall(used: BatchLimits): boolean {
    return used.plans < this.#max.plans / 4 && used.bytes < this.#max.bytes / 4;
  }

  #shrinkBytes(used: BatchLimits): void {
    this.#bytes = Math.max(Math.min(this.#bytes, used.bytes) / 2, Math.min(minBytes, this.#max.bytes));
  }
}
