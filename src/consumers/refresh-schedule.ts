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
