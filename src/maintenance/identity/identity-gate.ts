import { untilNext } from '../../lib/delay.ts';
import type { Logger } from '../../lib/log.ts';
import { WorkGate } from '../../lib/work-gate.ts';
import { ForeignStoreError, PostponedUpgradeError, type StoreIdentity } from './store-identity.ts';

const isRefusal = (error: unknown) =>
  error instanceof ForeignStoreError || error instanceof PostponedUpgradeError;

/*
 * Stops the work of a process while Redis and Elasticsearch belong to different stores (installations of Planbase), or
 * while the store must keep an earlier format.
 *
 *   closed ── they belong to the same store ──► open ── an index belongs to another store ──► closed
 *
 * If an engine is unreachable, the last result still applies. `checkIfReachable` also opens the gate if there is no
 * result yet. Work starts when the gate opens, and its signal is aborted when the gate closes.
 */
export class IdentityGate {
  readonly #identity: StoreIdentity;
  readonly #logger: Logger;
  readonly #gate = new WorkGate();
  #refusal: Error | undefined;

  constructor(identity: StoreIdentity, logger: Logger) {
    this.#identity = identity;
    this.#logger = logger;
  }

  /** Why the process refuses to work; undefined if it does not. */
  get refusal(): string | undefined {
    return this.#refusal?.message;
  }

  /** Calls `StoreIdentity.check`, and opens or closes the gate. */
  async check(creates = false): Promise<string | undefined> {
    try {
      const id = await this.#identity.check(creates);
      if (this.#refusal instanceof ForeignStoreError)
        this.#logger.info({ store: id }, 'store identity matches again');
      this.#refusal = undefined;
      this.#gate.set(true);
      return id;
    } catch (error) {
      if (isRefusal(error)) this.#refuse(error);
      throw error;
    }
  }

  /** Like `check`, for processes that also work without Elasticsearch. Throws only a refusal. */
  async checkIfReachable(): Promise<void> {
    try {
      await this.check();
    } catch (error) {
      if (isRefusal(error)) throw error;
      // The parts that use an engine report its failures.
      if (this.#refusal === undefined) this.#gate.set(true);
    }
  }

  /** Checks until the signal is aborted. If Redis loses its data, nothing becomes searchable until the next check. */
  async run(everyMs: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.checkIfReachable().catch(() => {});
      await untilNext(everyMs, signal);
    }
  }

  /** Runs `work` while the gate is open, until `signal` is aborted. `work` must end when its own signal is aborted. */
  runWhileOpen(signal: AbortSignal, work: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    return this.#gate.runWhileOpen(signal, work);
  }

  #refuse(error: Error): void {
    const reason = error.message;
    if (reason !== this.refusal) {
      if (error instanceof ForeignStoreError)
        this.#logger.error({ reason }, 'store identity mismatch, not ready');
      else this.#logger.error({ reason }, 'store not upgraded, not ready');
    }
    this.#refusal = error;
    this.#gate.set(false);
  }
}
