/** Sends a commit or a transaction until Redis answers, always with the same ID, so that it is made at most once. */
import { Failure } from '../lib/failure.ts';
import { BarrierError } from './barrier.ts';
import { measureClock } from './clock.ts';
import { refreshClock, type Store, untilReady } from './connection.ts';
import {
  asFailure,
  isConnectionFault,
  lackedReplica,
  outcomeUnknown,
  RefusedError,
  replyError,
  storeBusy,
  unavailable,
  wasNeverSent,
  wasRedirected,
} from './errors.ts';
import { isMemoryTight, refreshMemory } from './memory.ts';

/** The commit's ID, and the limits that Redis enforces. They are added to the request's JSON, its envelope. */
interface Terms {
  readonly id: string;
  /** The time after which Redis refuses the commit, on Redis' own clock. */
  readonly deadlineMs: number;
  readonly streamBytes: number;
  readonly maxPlans: number | undefined;
  /** Whether Redis is almost out of memory. It then refuses writes that add a plan or make one larger. */
  readonly tight: boolean;
}

interface Attempts {
  /** The time at which to stop retrying, on the clock of `Date.now()`. */
  readonly endsMs: number;
  /** What the caller can do if the outcome stays unknown; undefined for a request that writes nothing. */
  readonly advice: string | undefined;
  send(terms: Terms): Promise<unknown>;
}

export interface Full {
  readonly outcome: 'full';
  readonly bound: keyof typeof boundDetails;
}

/** The answers that are the same for commits and transactions. */
type Answer =
  | Full
  | { readonly outcome: 'too-late' | 'too-many-plans' }
  | { readonly outcome: 'interrupted'; readonly reason: string };

/** For each limit: why a write is rejected, and after how many seconds to retry. */
const boundDetails = {
  stream: ['Too many changes are waiting to be processed.', 5],
  memory: [
    'The store is almost full: only deletes, and updates that do not make a plan larger, are accepted.',
    30,
  ],
  leaving: ['Too many objects were removed from this plan within 15 minutes.', 60],
} as const;

/** Time between two attempts of a write. */
const retryDelayMs = 20;

/**
 * Returns the answer of the Redis function. Throws as `commit` describes.
 *
 * @typeParam Outcome the function's other answers
 */
export async function sendUntilAnswered<Outcome>(
  store: Store,
  { endsMs, advice, send }: Attempts,
): Promise<Outcome> {
  refreshClock(store);
  const memoryMeasured = refreshMemory(store);
  // Writes do not usually wait for the new measurement. But the last one may be as old as the last write, so if it says
  // that Redis is almost full, check again before refusing this write.
  if (isMemoryTight(store.memory)) await memoryMeasured;
  const id = crypto.randomUUID();
  let terms = toTerms(store, id, endsMs);
  // Once an attempt was sent and got no answer, a failure can no longer tell the client that nothing was written.
  let mayHaveCommitted = false;
  const toThrownError = (cause?: unknown) =>
    mayHaveCommitted && advice !== undefined ? outcomeUnknown(advice, cause) : cause;
  for (;;) {
    let answer: Answer | 'unsent' | 'unknown';
    try {
      answer = await sendOnce(store, () => send(terms), endsMs - Date.now());
    } catch (error) {
      if (!(error instanceof BarrierError)) throw toThrownError(error);
      mayHaveCommitted = true;
      throw toThrownError(asFailure(error));
    }
    if (answer === 'unsent' || answer === 'unknown') {
      mayHaveCommitted ||= answer === 'unknown';
      if (Date.now() >= endsMs) throw toThrownError(unavailable('redis: no answer'));
      await Bun.sleep(retryDelayMs);
      continue;
    }
    // Redis looks up the commit ID first. If an earlier attempt had committed, this would be its answer.
    mayHaveCommitted = false;
    if (answer.outcome === 'full') throw storeFull(answer);
    if (answer.outcome === 'too-many-plans') throw tooManyPlans(store);
    if (answer.outcome === 'interrupted') throw interrupted(store, answer.reason);
    // All outcomes but those in `Answer` are for the caller to interpret.
    if (answer.outcome !== 'too-late') return answer as Outcome;
    // By Redis' clock, the deadline had passed. Our estimate of that clock may have been wrong, and `sendOnce` has
    // measured it again. So convert the deadline again, and retry if there is time left.
    terms = toTerms(store, id, endsMs);
    if (Date.now() >= endsMs) throw storeBusy();
    await Bun.sleep(retryDelayMs);
  }
}

function toTerms({ clockOffsetMs, streamBytes, maxPlans, memory }: Store, id: string, endsMs: number): Terms {
  return { id, deadlineMs: endsMs + clockOffsetMs, streamBytes, maxPlans, tight: isMemoryTight(memory) };
}

/**
 * Returns the answer of the function; `unsent` if Redis could not be reached, and `unknown` if the connection was lost
 * before the answer, so that it is unknown whether the commit was made.
 */
async function sendOnce(
  store: Store,
  send: () => Promise<unknown>,
  leftMs: number,
): Promise<Answer | 'unsent' | 'unknown'> {
  let isSent = false;
  try {
    if (store.redis.status !== 'ready') await untilReady(store.redis, Math.max(leftMs, 1));
    isSent = true;
    // The cast omits the caller's own outcomes. That is safe here, because they also have an `outcome` property.
    const answer = (await send()) as Answer | { readonly error: string };
    if ('error' in answer) throw Object.assign(new Error(answer.error), { name: replyError });
    // Either the deadline has passed, or the clocks have changed.
    if (answer.outcome === 'too-late') await measureClock(store);
    return answer;
  } catch (error) {
    // `GroupCommit` refuses a commit that would arrive too late. That is not a lost connection.
    if (error instanceof Failure) throw error;
    if (error instanceof RefusedError) throw asFailure(error);
    // Redis has refused the wait for its replicas, and would refuse another attempt, too.
    if (error instanceof BarrierError && !isConnectionFault(error.cause)) throw error;
    if (wasRedirected(error) || lackedReplica(error)) return 'unsent';
    if (isConnectionFault(error)) return isSent && !wasNeverSent(error) ? 'unknown' : 'unsent';
    throw asFailure(error);
  }
}

export function storeFull({ bound }: Full): Failure {
  const [reason, retryAfterS] = boundDetails[bound];
  return new Failure('unavailable', `${reason} Nothing was written; retry later.`, { retryAfterS });
}

/** Returns the failure for a write that Redis has stored in part, as when its ACL lacks a command. */
function interrupted({ logger }: Store, reason: string): Failure {
  logger.error({ reason }, 'transaction interrupted');
  return new Failure(
    'outcome-unknown',
    'The store failed while it was writing. Read the plans before you retry.',
  );
}

function tooManyPlans({ maxPlans }: Store): Failure {
  return new Failure(
    'too-many-plans',
    `The organization would exceed its limit of ${maxPlans} plans, so nothing was written. Delete plans that you no longer need, or ask the operator to raise PLANS_PER_ORG.`,
  );
}
