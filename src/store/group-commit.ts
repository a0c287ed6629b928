import type { Redis } from 'ioredis';
import { failpoint } from '../lib/failpoint.ts';
import type { Names } from '../names.ts';
import { storeBusy } from './errors.ts';
import { call, type FunctionName } from './library.ts';

/** The arguments of a commit. */
export interface Commit {
  /** The request, as JSON. */
  readonly envelope: string;
  readonly body: string;
  /** The objectIds of the whole tree. */
  readonly objects: readonly string[];
  /** Number of objects of the stored plan, which the commit may remove. */
  readonly storedObjects: number;
  /** Whether the commit is a delete, which Redis must run even when it is out of memory. */
  readonly frees: boolean;
  /** The caller's organization. Organizations take turns with large commits. */
  readonly org: string;
  /** The commit's deadline, on the clock of `Date.now()`. Without one, it is sent however long it has waited. */
  readonly endsMs?: number;
}

/** A commit or a transaction that waits for its call. */
interface Waiting {
  readonly name: FunctionName;
  readonly args: readonly string[];
  /** An estimate of how long it blocks Redis, expressed as the number of bytes that take as long to store. */
  readonly cost: number;
  readonly endsMs: number | undefined;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** The commits that are sent in one `FCALL`. They all go to the same Redis function. */
type Call = [Waiting, ...Waiting[]];

/** Limits of one call, which blocks Redis for some milliseconds. */
const maxInCall = 16;
const maxCallCost = 524_288;
/** A commit above this cost is sent alone. */
const maxSmallCost = 65_536;
/** Cost of adding or removing an object: it takes as long as storing this many bytes. */
const objectCost = 300;

/**
 * Sends concurrent commits to Redis in groups, so that they share the cost of a call and of a disk sync. While one
 * group is in flight, the next one gathers. A single commit waits only for the rest of the current turn of the event
 * loop. Commits in a group are independent of each other.
 *
 * The cost of a group is limited. A large commit is sent alone, one at a time, and organizations take turns, so that
 * small commits wait for at most one large commit.
 *
 * A waiting commit is refused once it can no longer arrive before its deadline. Redis would refuse it, too, but that
 * call would make the commits behind it late as well, so that an overloaded queue would never recover.
 */
export class GroupCommit {
  readonly #store: { readonly redis: Redis; readonly names: Names };
  #small: Waiting[] = [];
  /** Number of unanswered calls with small commits. */
  #inFlight = 0;
  /** Each organization's queue of large commits. The organization that is first in the map has the next turn. */
  readonly #large = new Map<string, Waiting[]>();
  #isLargeInFlight = false;
  /** The durations of the last two answered calls. */
  #roundTripsMs: readonly [number, number] = [0, 0];
  /** When the later of those calls was answered, by `performance.now()`. */
  #measuredMs = 0;

  constructor(store: { readonly redis: Redis; readonly names: Names }) {
    this.#store = store;
  }

  /**
   * Sends one commit.
   *
   * @returns the answer of the commit function
   * @throws the error of a lost connection, Redis' error for the whole call, and `Failure('unavailable')` if the commit
   *   was not sent because it would have arrived too late
   */
  send(commit: Commit): Promise<unknown> {
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    const name = commit.frees ? 'commit_freeing' : 'commit';
    const args = [commit.envelope, commit.body, commit.objects.join('\n')];
    const waiting: Waiting = {
      name,
      args,
      cost: estimateCost(commit),
      endsMs: commit.endsMs,
      resolve,
      reject,
    };
    if (waiting.cost > maxSmallCost) this.#addLarge(commit.org, waiting);
    else {
      this.#small.push(waiting);
      if (this.#small.length === 1 && this.#inFlight === 0) setImmediate(this.#sendSmall);
    }
    return promise;
  }

  /** Sends a transaction like a large commit. Returns and throws like `send`. */
  sendTransaction(
    args: readonly string[],
    { frees, org, endsMs }: Pick<Commit, 'frees' | 'org' | 'endsMs'>,
  ): Promise<unknown> {
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    const name = frees ? 'transact_freeing' : 'transact';
    this.#addLarge(org, { name, args, cost: maxCallCost, endsMs, resolve, reject });
    return promise;
  }

  readonly #sendSmall = (): void => {
    const calls = splitIntoCalls(this.#small);
    this.#small = [];
    this.#inFlight = calls.length;
    for (const commits of calls) void this.#execute(commits, () => this.#answeredSmall());
  };

  /** The next group is sent before the callers of this one resume, so that it leaves in this turn of the event loop. */
  #answeredSmall(): void {
    this.#inFlight -= 1;
    if (this.#inFlight > 0) return;
    this.#small = this.#refuseLate(this.#small);
    this.#sendSmall();
  }

  #addLarge(org: string, waiting: Waiting): void {
    const queue = this.#large.get(org);
    if (queue === undefined) this.#large.set(org, [waiting]);
    else queue.push(waiting);
    if (!this.#isLargeInFlight) this.#sendLarge();
  }

  #sendLarge(): void {
    const [turn] = this.#large;
    this.#isLargeInFlight = turn !== undefined;
    if (turn === undefined) return;
    const [org, queue] = turn;
    const next = queue.shift();
    // An organization with more commits goes to the end of the queue.
    this.#large.delete(org);
    if (queue.length > 0) this.#large.set(org, queue);
    if (next !== undefined) void this.#execute([next], () => this.#answeredLarge());
  }

  #answeredLarge(): void {
    for (const [org, queue] of this.#large) {
      const inTime = this.#refuseLate(queue);
      if (inTime.length === 0) this.#large.delete(org);
      else this.#large.set(org, inTime);
    }
    this.#sendLarge();
  }

  /** Rejects the commits that would arrive after their deadline, and returns the others. */
  #refuseLate(queue: Waiting[]): Waiting[] {
    // Without a connection, each call fails at once, and tells its callers that Redis is unreachable.
    if (this.#store.redis.status !== 'ready') return queue;
    // Estimate the arrival from the shorter of the last two round trips, because a single stall says nothing about the
    // next call.
    const arrivalMs = Date.now() + Math.min(...this.#roundTripsMs);
    const inTime: Waiting[] = [];
    for (const waiting of queue) {
      if (waiting.endsMs !== undefined && waiting.endsMs < arrivalMs) waiting.reject(storeBusy());
      else inTime.push(waiting);
    }
    return inTime;
  }

  /** Ignores a call that overlaps the last measured one, because one stall would otherwise count twice. */
  #recordRoundTrip(sentMs: number): void {
    if (sentMs < this.#measuredMs) return;
    this.#measuredMs = performance.now();
    this.#roundTripsMs = [this.#roundTripsMs[1], this.#measuredMs - sentMs];
  }

  async #execute(commits: Call, onAnswer: () => void): Promise<void> {
    const texts: string[] = [];
    for (const { args } of commits) texts.push(...args);
    const [{ name }] = commits;
    const sentMs = performance.now();
    try {
      const answer = await failpoint('commit', () => call(this.#store, name, ...texts));
      this.#recordRoundTrip(sentMs);
      // The Lua function returns a list with an answer for each commit.
      const answers = JSON.parse(String(answer)) as unknown[];
      onAnswer();
      for (const [index, { resolve }] of commits.entries()) resolve(answers[index]);
    } catch (error) {
      onAnswer();
      for (const { reject } of commits) reject(error);
    }
  }
}

function estimateCost({ envelope, body, objects, storedObjects }: Commit): number {
  return envelope.length + body.length + objectCost * Math.max(objects.length, storedObjects);
}

/**
 * Divides a group into calls of limited cost. Deletes are in separate calls, which Redis runs even without free memory.
 */
function splitIntoCalls(group: readonly Waiting[]): Call[] {
  const calls: Call[] = [];
  let cost = 0;
  for (const waiting of group) {
    const last = calls.at(-1);
    const fits = last !== undefined && last.length < maxInCall && cost + waiting.cost <= maxCallCost;
    if (last !== undefined && fits && last[0].name === waiting.name) {
      last.push(waiting);
      cost += waiting.cost;
    } else {
      calls.push([waiting]);
      cost = waiting.cost;
    }
  }
  return calls;
}
