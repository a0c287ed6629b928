/**
 * A gate that pauses a process's work while a precondition fails: for example, that its version fits the search index,
 * or that its Redis, RabbitMQ, and Elasticsearch belong to the same store.
 */
export class WorkGate {
  #isOpen = false;
  #opened = Promise.withResolvers<void>();
  #closed = new AbortController();

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Opens or closes the gate. */
  set(isOpen: boolean): void {
    if (isOpen === this.#isOpen) return;
    this.#isOpen = isOpen;
    if (isOpen) {
      this.#closed = new AbortController();
      this.#opened.resolve();
    } else {
      this.#opened = Promise.withResolvers();
      this.#closed.abort();
    }
  }

  /**
   * Runs `work` whenever the gate is open, until `signal` is aborted. The signal that `work` receives is aborted when
   * the gate closes; `work` must then end.
   */
  async runWhileOpen(signal: AbortSignal, work: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
    if (signal.aborted) stop();
    signal.addEventListener('abort', () => stop(), { once: true });
    while (!signal.aborted) {
      await Promise.race([this.#opened.promise, stopped]);
      if (!signal.aborted && this.#isOpen) await work(AbortSignal.any([signal, this.#closed.signal]));
    }
  }
}
