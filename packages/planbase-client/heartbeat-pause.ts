/** An idle stream is silent between its heartbeats, and `FEED_HEARTBEAT_MS` can be up to 25 seconds. */
const maxPauseMs = 30_000;
/** Half of the least `FEED_HEARTBEAT_MS`. */
const minWaitMs = 50;

/** How long one connection to the change feed may be silent: twice as long as its last heartbeat took to arrive. */
export class HeartbeatPause {
  allowedMs = maxPauseMs;
  #lastArrivalMs = performance.now();

  /** @param askedMs when the reader began to wait for this event, by `performance.now()` */
  noteEvent(isHeartbeat: boolean, askedMs: number): void {
    const nowMs = performance.now();
    // An event that is there at once may have arrived long ago, while the program was busy. Measuring from it would
    // make the heartbeats seem more frequent than they are.
    if (nowMs - askedMs < minWaitMs) return;
    if (isHeartbeat) this.allowedMs = Math.min(2 * (nowMs - this.#lastArrivalMs), maxPauseMs);
    this.#lastArrivalMs = nowMs;
  }
}
