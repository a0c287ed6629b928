/** An idle stream is silent between its heartbeats, and `FEED_HEARTBEAT_MS` can be up to 25 seconds. */
const maxPauseMs = 30_000;
/** An event that comes sooner than this counts as already buffered. It is half the minimum `FEED_HEARTBEAT_MS`. */
const minWaitMs = 50;

/** How long one connection to the change feed may be silent. */
export class HeartbeatPause {
  #longestGapMs = 0;
  #lastArrivalMs = performance.now();

  /** Twice the longest gap before a heartbeat. The latest gap would mislead: it is short after a delayed heartbeat. */
  get allowedMs(): number {
    return this.#longestGapMs === 0 ? maxPauseMs : Math.min(2 * this.#longestGapMs, maxPauseMs);
  }

  /** @param askedMs when the reader began to wait for this event, by `performance.now()` */
  noteEvent(isHeartbeat: boolean, askedMs: number): void {
    const nowMs = performance.now();
    // An event that is there at once may have arrived long ago, while the program was busy. Measuring from it would
    // make the heartbeats seem more frequent than they are.
    if (nowMs - askedMs < minWaitMs) return;
    if (isHeartbeat) this.#longestGapMs = Math.max(nowMs - this.#lastArrivalMs, this.#longestGapMs);
    this.#lastArrivalMs = nowMs;
  }
}
