/**
 * Maximum share of its time that each of a consumer's loops (`batch-loop.ts`) should spend on refreshes. That includes
 * marking the plans as searchable and, without a backlog, the bulk request that carries the refresh.
 */
const maxShare = 0.2;
const maxBacklogShare = 0.1;
const maxBacklogMs = 30_000;

/** Decides when one loop refreshes the index if no client is waiting. Times come from `performance.now()`. */
export class RefreshSchedule {
  readonly #intervalMs: number;
  readonly #minWaitMs: () => number;
  #startedMs = Number.NEGATIVE_INFINITY;
  #tookMs = 0;

  /**
   * @param intervalMs the longest time between two refreshes without a backlog, and the shortest during one
   * @param minWaitMs returns the shortest time between two refreshes without a backlog, which overrides `intervalMs`
   */
  constructor(intervalMs: number, minWaitMs = () => 0) {
    this.#intervalMs = intervalMs;
    this.#minWaitMs = minWaitMs;
  }

  /**
   * Returns when the next refresh is due.
   *
   * @param hasBacklog whether more changes are already waiting to be written
   */
  dueMs(hasBacklog = false): number {
    if (!hasBacklog) {
      const waitMs = Math.min(this.#tookMs / maxShare, this.#intervalMs);
      return this.#startedMs + Math.max(waitMs, this.#minWaitMs());
    }
    // Refresh less often during a backlog, because each refresh makes small segments that Elasticsearch must merge.
    return (
      this.#startedMs + Math.max(Math.min(this.#tookMs / maxBacklogShare, maxBacklogMs), this.#intervalMs)
    );
  }

  /** Records the start of a refresh. */
  begin(nowMs: number): void {
    this.#startedMs = nowMs;
  }

  /** Records that the last refresh has ended, and that its plans are marked as searchable. */
  end(nowMs: number): void {
    this.#tookMs = nowMs - this.#startedMs;
  }
}
