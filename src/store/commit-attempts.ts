/** Sends a commit or a transaction until Redis answers, always with the same ID, so that it is made at most once. */
import { Failure } from '../lib/failure.ts';
import { measureClock } from './clock.ts';
import { refreshClock, type Store, untilReady } from './connection.ts';
import {
  asFailure,
  isConnectionFault,
  outcomeUnknown,
  replyError,
  unavailable,
  wasNeverSent,
  wasRedirected,
} from './errors.ts';
import { isMemoryTight, refreshMemory } from './memory.ts';

/** The part of an envelope that comes from the store. */
interface Terms {
  readonly id: string;
  /** On Redis' clock. */
  readonly deadlineMs: number;
  readonly streamBytes: number;
  readonly maxPlans: number | undefined;
  readonly tight: boolean;
}

interface Attempts {
  /** On the clock of `Date.now()`. */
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
type Answer = Full | { readonly outcome: 'too-late' | 'too-many-plans' };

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
  // A write must not be rejected because Redis was full when somebody last wrote.
  if (isMemoryTight(store.memory)) await memoryMeasured;
  const id = crypto.randomUUID();
  let terms = toTerms(store, id, endsMs);
  // Whether an attempt was sent whose outcome is not known.
  let isUnknown = false;
  const failure = (cause?: unknown) =>
    isUnknown && advice !== undefined ? outcomeUnknown(advice, cause) : cause;
  for (;;) {
    let answer: Answer | 'unsent' | 'unknown';
    try {
      answer = await sendOnce(store, () => send(terms), endsMs - Date.now());
    } catch (error) {
      throw failure(error);
    }
    if (answer === 'unsent' || answer === 'unknown') {
      isUnknown ||= answer === 'unknown';
      if (Date.now() >= endsMs) throw failure(unavailable('redis: no answer'));
      await Bun.sleep(retryDelayMs);
      continue;
    }
    // The answer also covers earlier attempts: Redis looks up the commit id first.
    isUnknown = false;
    if (answer.outcome === 'full') throw storeFull(answer);
    if (answer.outcome === 'too-many-plans') throw tooManyPlans(store);
    // It is none of the common answers.
    if (answer.outcome !== 'too-late') return answer as Outcome;
    // Redis has rejected the write because its deadline had passed. The clocks were measured again: retry.
    terms = toTerms(store, id, endsMs);
    if (Date.now() >= endsMs) throw unavailable('redis: too late');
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
    // Every other answer has an `outcome`, too.
    const answer = (await send()) as Answer | { readonly error: string };
    if ('error' in answer) throw Object.assign(new Error(answer.error), { name: replyError });
    // Either the deadline has passed, or the clocks have changed.
    if (answer.outcome === 'too-late') await measureClock(store);
    return answer;
  } catch (error) {
    if (wasRedirected(error)) return 'unsent';
    if (isConnectionFault(error)) return isSent && !wasNeverSent(error) ? 'unknown' : 'unsent';
    throw asFailure(error);
  }
}

export function storeFull({ bound }: Full): Failure {
  const [reason, retryAfterS] = boundDetails[bound];
  return new Failure('unavailable', `${reason} Nothing was written; retry later.`, { retryAfterS });
}

function tooManyPlans({ maxPlans }: Store): Failure {
  return new Failure(
    'too-many-plans',
    `The organization would exceed its limit of ${maxPlans} plans, so nothing was written. Delete plans that you no longer need, or ask the operator to raise PLANS_PER_ORG.`,
  );
}
