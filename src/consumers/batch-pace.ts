/* How much a lane writes at a time, and how often it makes that visible. */

/** Size of a batch. */
export interface BatchLimits {
  /** Number of plans or revisions. */
  readonly plans: number;
  /** Total size of their bodies. A batch has at least one plan, however large. */
  readonly bytes: number;
}

/** Factor by which a limit grows after a successful batch. */
const growth = 1.5;
/** The limit of bytes never shrinks below this, and begins here. */
const minBytes = 65_536;
/** A batch should take at most this time: far less than the time-out, after which all of its work is repeated. */
const maxMs = 2_000;

/**
 * Adapts the size of batches to the load that the engines accept. The limits are halved after a batch that was too
 * large, that of bytes also after a slow one. They grow with each other batch, up to the configured maximum.
 */
export class BatchBudget {
  readonly #max: BatchLimits;
  #plans: number;
  #bytes: number;

  constructor(max: BatchLimits) {
    this.#max = max;
    this.#plans = max.plans;
    this.#bytes = Math.min(minBytes, max.bytes);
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

  /** Raises each limit of which a successful batch has used at least half, unless it was slow. */
  grow(used: BatchLimits, tookMs: number): void {
    if (used.plans >= this.#plans / 2) this.#plans = Math.min(this.#plans * growth, this.#max.plans);
    if (tookMs > maxMs) this.#shrinkBytes(used);
    else if (used.bytes >= this.#bytes / 2) this.#bytes = Math.min(this.#bytes * growth, this.#max.bytes);
  }

  #shrinkBytes(used: BatchLimits): void {
    this.#bytes = Math.max(Math.min(this.#bytes, used.bytes) / 2, Math.min(minBytes, this.#max.bytes));
  }
}

/** Maximum share of the time that refreshes take, together with their marks and, without a backlog, their bulks. */
const maxShare = 0.2;
const maxBacklogShare = 0.1;
const maxBacklogMs = 30_000;
/** How many times as long a refresh waits while nobody looks; less than the time after which a plan is overdue. */
const unseenIntervals = 5;
const maxUnseenMs = 5_000;

/** Decides when a lane refreshes the index, unless a client waits. Times are those of `performance.now()`. */
export class RefreshSchedule {
  readonly #intervalMs: number;
  readonly #isSeen: () => boolean;
  #startedMs = Number.NEGATIVE_INFINITY;
  #tookMs = 0;

  /**
   * @param intervalMs time between two refreshes: at most, without a backlog; at least, with one
   * @param isSeen returns whether somebody may look at the index
   */
  constructor(intervalMs: number, isSeen = () => true) {
    this.#intervalMs = intervalMs;
    this.#isSeen = isSeen;
  }

  /**
   * Returns when the next refresh is due.
   *
   * @param hasBacklog whether there are always changes to be written
   */
  dueMs(hasBacklog = false): number {
    if (!hasBacklog && !this.#isSeen()) {
      const unseenMs = Math.min(unseenIntervals * this.#intervalMs, maxUnseenMs);
      return this.#startedMs + Math.max(unseenMs, this.#intervalMs);
    }
    if (!hasBacklog) return this.#startedMs + Math.min(this.#tookMs / maxShare, this.#intervalMs);
    // Each refresh makes small segments, which Elasticsearch has to merge.
    return (
      this.#startedMs + Math.max(Math.min(this.#tookMs / maxBacklogShare, maxBacklogMs), this.#intervalMs)
    );
  }

  /** Records the start of a refresh. */
  begin(nowMs: number): void {
    this.#startedMs = nowMs;
  }

  /** Records the end of the last refresh and its marks. */
  end(nowMs: number): void {
    this.#tookMs = nowMs - this.#startedMs;
  }
}
