import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { disconnected } from '../lib/in-turns.ts';
import { Turns } from '../limits/turns.ts';
import type { Refusal } from './body-verdict.ts';
import type { Question } from './body-worker.ts';
import * as checks from './generated/validators.js';

const names = new Map<unknown, string>(Object.entries(checks).map(([name, check]) => [check, name]));

/**
 * Parses and validates large request bodies on a worker thread. Neither `JSON.parse` nor a validator can pause, and
 * together they take up to 120 ms for a malformed MiB. The thread starts with the first such body, and never keeps the
 * process alive.
 */
export class BodyScreen {
  /**
   * A body first waits in the queue of its owner, such as an organization, and then in the common queue for the thread.
   * So each owner has at most one body in the common queue, and owners take turns.
   */
  readonly #own = new Turns(1);
  readonly #common = new Turns(1);
  #worker: Worker | undefined;

  /**
   * Returns undefined for a valid body.
   *
   * @throws {Failure} if the client has disconnected before its turn
   */
  findRefusal(
    { bytes, check, hint }: Omit<Question, 'check'> & { readonly check: checks.Check },
    owner: string,
    signal: AbortSignal,
  ): Promise<Refusal | undefined> {
    const ask = async () => {
      if (signal.aborted) throw disconnected();
      const worker = this.#worker ?? this.#start();
      worker.postMessage({ bytes, check: names.get(check), hint });
      // Rejects if the thread fails.
      const [refusal] = await once(worker, 'message');
      return refusal ?? undefined;
    };
    return this.#own.run(owner, () => this.#common.run('', ask));
  }

  #start(): Worker {
    const worker = new Worker(new URL('./body-worker.ts', import.meta.url));
    worker.on('error', () => {
      this.#worker = undefined;
    });
    worker.unref();
    this.#worker = worker;
    return worker;
  }
}
