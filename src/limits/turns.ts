import { nextTurn } from '../lib/in-turns.ts';

interface Owner {
  running: number;
  /** For each waiting task, oldest first, the function that lets it start. */
  readonly waiting: (() => void)[];
}

/** Runs a limited number of tasks of each owner at a time. The others wait in their order. */
export class Turns {
  readonly #max: number;
  readonly #owners = new Map<string, Owner>();

  constructor(max: number) {
    this.#max = max;
  }

  /** Runs the task in its turn, and returns its result. */
  async run<Result>(owner: string, task: () => Promise<Result>): Promise<Result> {
    const own = this.#owners.get(owner) ?? { running: 0, waiting: [] };
    this.#owners.set(owner, own);
    if (own.running < this.#max) own.running += 1;
    else {
      const { promise, resolve } = Promise.withResolvers<void>();
      own.waiting.push(resolve);
      await promise;
    }
    try {
      return await task();
    } finally {
      // Hand the slot directly to the next waiting task, if there is one.
      const next = own.waiting.shift();
      if (next !== undefined) next();
      else {
        own.running -= 1;
        if (own.running === 0) this.#owners.delete(owner);
      }
    }
  }
}

/** All requests of a process share its one event loop. */
const eventLoop = new Turns(1);

/**
 * Runs synchronous work that may block the process for a tenth of a second. Owners take turns, and pending I/O is
 * handled in between. A burst of such work would otherwise block for seconds, and make other requests time out.
 * Throws like `nextTurn`, without running the work, if the client has disconnected by then.
 */
export function runBlocking<Result>(owner: string, signal: AbortSignal, work: () => Result): Promise<Result> {
  return eventLoop.run(owner, () => nextTurn(signal).then(work));
}
