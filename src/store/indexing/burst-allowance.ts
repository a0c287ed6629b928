/** Long enough to store the whole country. */
const maxWaitMs = 120_000;

/** Keeps an organization that never stops writing from holding up everyone's backlogs for more than half of the time. */
export class BurstAllowance {
  #usedMs = 0;
  #isSpent = false;

  /**
   * Returns whether backlogs should wait. An allowance that is spent must recover in full.
   *
   * @param isFast whether writes exceeded the rate of a burst in the `elapsedMs` since the last call
   */
  allows(isFast: boolean, elapsedMs: number): boolean {
    const change = isFast && !this.#isSpent ? elapsedMs : -elapsedMs;
    this.#usedMs = Math.min(Math.max(this.#usedMs + change, 0), maxWaitMs);
    if (this.#usedMs === maxWaitMs) this.#isSpent = true;
    if (this.#usedMs === 0) this.#isSpent = false;
    return isFast && !this.#isSpent;
  }
}
