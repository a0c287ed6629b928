import { Failure } from '../../src/lib/failure.ts';
import { disconnected } from '../../src/lib/in-turns.ts';

/**
 * How long a request waits for plans to be loaded into the cache. The first load after a large import can take longer.
 * The request then fails, and the client's retry continues with the plans not yet read.
 */
const maxWaitMs = 20_000;

/** Who wants a load: one request, or all that wait for it. */
export interface Demand {
  /** Aborted when the load is no longer wanted. */
  readonly signal: AbortSignal;
  readonly isAnonymous: boolean;
}

class Job<Result> implements Demand {
  readonly key: string;
  readonly work: (demand: Demand) => Promise<Result>;
  readonly waiters: Demand[] = [];
  readonly result = Promise.withResolvers<Result>();
  readonly unwanted = new AbortController();
  readonly signal = this.unwanted.signal;

  constructor(key: string, work: (demand: Demand) => Promise<Result>) {
    this.key = key;
    this.work = work;
  }

  get isAnonymous(): boolean {
    return this.waiters.every(({ isAnonymous }) => isAnonymous);
  }
}

/**
 * Runs one load at a time, those of signed-in callers first. Requests for the same key share a load.
 *
 * The queue needs no size limit. Waiting requests count against the limit on concurrent searches, and each cached entry
 * adds at most one background check.
 *
 * When the last waiting request gives up, a queued load is dropped. A running load is aborted, and that request waits
 * until it has stopped.
 */
export class LoadQueue<Result> {
  /** The loads that a request can join, oldest first. */
  readonly #jobs = new Map<string, Job<Result>>();
  #running: Job<Result> | undefined;

  get isIdle(): boolean {
    return this.#running === undefined;
  }

  /** Throws like `work`, or `Failure` if the client disconnects or has waited too long. */
  async run(key: string, work: (demand: Demand) => Promise<Result>, waiter: Demand): Promise<Result> {
    if (waiter.signal.aborted) throw disconnected();
    const job = this.#jobs.get(key) ?? new Job(key, work);
    this.#jobs.set(key, job);
    job.waiters.push(waiter);
    void this.#runAll();

    const givenUp = Promise.withResolvers<never>();
    const onAbort = () => givenUp.reject(disconnected());
    const timer = setTimeout(() => givenUp.reject(stillLoading()), maxWaitMs);
    waiter.signal.addEventListener('abort', onAbort);
    try {
      return await Promise.race([job.result.promise, givenUp.promise]);
    } finally {
      clearTimeout(timer);
      waiter.signal.removeEventListener('abort', onAbort);
      await this.#leave(job, waiter);
    }
  }

  async #leave(job: Job<Result>, waiter: Demand): Promise<void> {
    job.waiters.splice(job.waiters.indexOf(waiter), 1);
    if (job.waiters.length > 0) return;
    this.#close(job);
    if (job !== this.#running) return;
    job.unwanted.abort(disconnected());
    await job.result.promise.catch(() => {});
  }

  async #runAll(): Promise<void> {
    while (this.#running === undefined) {
      const jobs = [...this.#jobs.values()];
      const job = jobs.find(({ isAnonymous }) => !isAnonymous) ?? jobs[0];
      if (job === undefined) return;
      this.#running = job;
      const [outcome] = await Promise.allSettled([job.work(job)]);
      this.#close(job);
      this.#running = undefined;
      if (outcome.status === 'fulfilled') job.result.resolve(outcome.value);
      else job.result.reject(outcome.reason);
    }
  }

  /** Stops requests from joining a job, unless its key already belongs to a later job. */
  #close(job: Job<Result>): void {
    if (this.#jobs.get(job.key) === job) this.#jobs.delete(job.key);
  }
}

export const stillLoading = (): Failure =>
  new Failure('unavailable', 'The plans are still being loaded. Retry.', { retryAfterS: 1 });
