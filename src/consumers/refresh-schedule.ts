/** Maximum share of the time that refreshes take, together with their marks and, without a backlog, their bulks. */
const maxShare = 0.2;
const maxBacklogShare = 0.1;
const maxBacklogMs = 30_000;

/** Decides when a lane refreshes the index, unless a client waits. Times are those of `performance.now()`. */
export class RefreshSchedule {
  readonly #intervalMs: number;
  readonly #minWaitMs: () => number;
  #startedMs = Number.NEGATIVE_INFINITY;
  #tookMs = 0;

  /**
   * @param intervalMs time between two refreshes: at most, without a backlog; at least, with one
   * @param minWaitMs returns how long the next refresh waits at least, without a backlog
   */
  constructor(intervalMs: number, minWaitMs = () => 0) {
    this.#intervalMs = intervalMs;
    this.#minWaitMs = minWaitMs;
  }

  /**
   * Returns when the next refresh is due.
   *
   * @param hasBacklog whether there are always changes to be written
   */
  dueMs(hasBacklog = false): number {
    if (!hasBacklog) {
      const waitMs = Math.min(this.#tookMs / maxShare, this.#intervalMs);
      return this.#startedMs + Math.max(waitMs, this.#minWaitMs());
    }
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
