/** Estimates the rest of a task from its pace since the first estimate. */
export class TimeLeft {
  #first: { readonly done: number; readonly atMs: number } | undefined;

  /** Returns a text such as `48 s left`; undefined until there is a pace. */
  describe(done: number, total: number | undefined, atMs = performance.now()): string | undefined {
    this.#first ??= { done, atMs };
    const doneSince = done - this.#first.done;
    if (total === undefined || doneSince <= 0 || done >= total) return undefined;
    const seconds = Math.ceil(((total - done) * (atMs - this.#first.atMs)) / doneSince / 1_000);
    return seconds < 120 ? `${seconds} s left` : `${Math.round(seconds / 60)} min left`;
  }
}
