import type { Store } from '../connection.ts';

/**
 * Tells whether any process uses a lease. Reading its key cannot tell that, because a holder may release the lease
 * after a few milliseconds. But Redis aborts a transaction if a key has changed since `WATCH`, however briefly. That
 * needs no help from the holder, so it works with a holder of any version.
 *
 * `WATCH` belongs to the connection, so a store can have only one such watch, and must send no other `EXEC`.
 */
export class LeaseWatch {
  readonly #store: Store;
  readonly #key: string;
  /** The socket on which `WATCH` was sent. After a reconnect, the watch is gone and may have missed changes. */
  #watchingSocket: object | undefined;

  constructor(store: Store, lease: string) {
    this.#store = store;
    this.#key = store.names.key(`lease:${lease}`);
  }

  /** Returns true only if it is certain that nobody has held the lease since the previous call. */
  async hasStayedFree(): Promise<boolean> {
    const { redis } = this.#store;
    const socket = redis.stream;
    const wasWatching = this.#watchingSocket === socket;
    this.#watchingSocket = undefined;
    // `EXEC` ends the watch, so the next one begins in the same round trip.
    const commands = [['multi'], ['exec'], ['watch', this.#key], ['exists', this.#key]];
    const replies = (await redis.pipeline(commands).exec()) ?? [];
    const [, transaction, , holders] = replies.map(([error, reply]) => {
      if (error !== null) throw error;
      return reply;
    });
    this.#watchingSocket = socket;
    return wasWatching && transaction !== null && holders === 0;
  }
}
