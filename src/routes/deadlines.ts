/** A running deadline. */
interface Deadline {
  /** On the clock of `performance.now()`. */
  readonly atMs: number;
  readonly expire: () => void;
}

/** If a timer is later than this, the process was frozen or blocked. */
const stalledMs = 1_000;

/**
 * Deadlines of equal duration that share one timer: a timer for each request would cost more than the rest of its
 * bookkeeping. After the process was frozen or blocked, they expire a little later, so that it can first read what has
 * arrived meanwhile.
 */
export class Deadlines {
  readonly #durationMs: number;
  /** The running deadlines. All have the same duration, so they expire in the order of insertion. */
  readonly #started = new Set<Deadline>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** When the timer should fire. */
  #dueMs = 0;

  constructor(durationMs: number) {
    this.#durationMs = durationMs;
  }

  /** @param expire called once, unless the deadline is ended before */
  start(expire: () => void): Deadline {
    const deadline = { atMs: performance.now() + this.#durationMs, expire };
    this.#started.add(deadline);
    this.#timer ??= this.#arm(this.#durationMs);
    return deadline;
  }

  end(deadline: Deadline): void {
    this.#started.delete(deadline);
  }

  #arm(ms: number): ReturnType<typeof setTimeout> {
    this.#dueMs = performance.now() + ms;
    const timer = setTimeout(this.#expire, ms);
    // A deadline must not keep the process alive.
    timer.unref();
    return timer;
  }

  readonly #expire = () => {
    this.#timer = undefined;
    const nowMs = performance.now();
    if (nowMs - this.#dueMs > stalledMs) {
      this.#timer = this.#arm(stalledMs);
      return;
    }
    for (const deadline of this.#started) {
      if (deadline.atMs > nowMs) {
        this.#timer = this.#arm(deadline.atMs - nowMs);
        return;
      }
      this.#started.delete(deadline);
      deadline.expire();
    }
  };
}
