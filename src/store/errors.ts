import { describeNewer, restoringDetail, restoringFormat, storeFormat } from '../format.ts';
import { Failure } from '../lib/failure.ts';
import { BarrierError, NotReplicatedError } from './barrier.ts';

/** Converts errors of Redis into failures for callers, here and nowhere else. */

/** The `name` that ioredis gives to error replies from Redis. */
export const replyError = 'ReplyError';

/**
 * Planbase cannot use this Redis until an operator changes something. The message gives the cause and the remedy, but
 * never a host name. `isConnectionFault` is true for this error.
 */
export class RefusedError extends Error {}

/** Codes of states that end by themselves: Redis is starting, busy, failing over or not writable. */
const temporary = new Set([
  'BUSY',
  'CLUSTERDOWN',
  'LOADING',
  'MASTERDOWN',
  'MISCONF',
  'MOVED',
  'NOREPLICAS',
  'READONLY',
  'TRYAGAIN',
  'UNBLOCKED',
  'UNKILLABLE',
  'MAXCLIENTS',
]);

/** Codes of states that last until an operator changes the configuration. */
const permanent = new Set(['ASK', 'DENIED', 'NOAUTH', 'NOPERM', 'WRONGPASS']);

/** Redis reports these errors with the generic code `ERR`. Each pair is part of a message, and the code to use. */
const codesByMessage = [
  ['The user executing the script', 'NOPERM'],
  ['ACL failure in script', 'NOPERM'],
  ['max number of clients reached', 'MAXCLIENTS'],
  ['appendonly is disabled', 'DENIED'],
] as const;

/**
 * Returns whether the connection failed, so that it is unknown whether the command ran; false for an error that Redis
 * has returned to that command. A `BarrierError` counts as a failed connection, whatever its cause.
 */
export function isConnectionFault(error: unknown): error is Error {
  return error instanceof Error && error.name !== replyError;
}

/**
 * Returns `Failure('unavailable')` if the connection failed, or if Redis rejected the command because of its state or
 * configuration. Any other error is a bug of Planbase and is returned unchanged.
 */
export function asFailure(error: unknown): unknown {
  if (error instanceof BarrierError) return asFailure(error.cause);
  if (error instanceof NotReplicatedError) return unavailable('redis: too few replicas', error);
  if (error instanceof RefusedError)
    return new Failure('unavailable', error.message, { retryAfterS: 30, reason: 'redis: refused' });
  if (isConnectionFault(error)) return unavailable('redis: no connection', error);
  if (!(error instanceof Error)) return error;
  const code = readCode(error.message);
  if (code === 'OOM') {
    const detail = 'The store is full. Deletes are still possible.';
    return new Failure('unavailable', detail, { retryAfterS: 1, reason: 'redis: OOM', cause: error });
  }
  if (code === 'FORMAT') {
    const format = Number(error.message.split(' ')[1]);
    const older =
      format === restoringFormat
        ? restoringDetail
        : 'The store is being upgraded to this version of Planbase.';
    const detail = format < storeFormat ? older : describeNewer('The store', format);
    return new Failure('unavailable', detail, { retryAfterS: 5, reason: `redis: ${code}`, cause: error });
  }
  if (temporary.has(code)) return unavailable(`redis: ${code}`, error);
  if (!permanent.has(code)) return error;
  const detail = 'The store is rejecting requests until an operator fixes its configuration.';
  return new Failure('unavailable', detail, { retryAfterS: 30, reason: `redis: ${code}`, cause: error });
}

function readCode(message: string): string {
  const found = codesByMessage.find(([text]) => message.includes(text));
  return found?.[1] ?? message.split(' ', 1)[0] ?? '';
}

/** Returns the failure for a store that does not answer. */
export function unavailable(reason: string, cause?: unknown): Failure {
  const detail = 'The store is unreachable. It is safe to retry.';
  return new Failure('unavailable', detail, { retryAfterS: 1, reason, cause });
}

/** Returns the failure for a write that did not reach a working store before its deadline. */
export function storeBusy(): Failure {
  const detail = 'The store is busy. It is safe to retry.';
  return new Failure('unavailable', detail, { retryAfterS: 1, reason: 'redis: too late' });
}

/** Returns the failure for a write of unknown outcome. */
export function outcomeUnknown(advice: string, cause?: unknown): Failure {
  const detail = `The connection to the store was lost before the write was confirmed. It may have succeeded. ${advice}`;
  return new Failure('outcome-unknown', detail, { retryAfterS: 1, reason: 'redis: no answer', cause });
}

/** The message of ioredis for a command that finds no connection, without an offline queue. */
const neverSentMessage = "Stream isn't writeable and enableOfflineQueue options is false";

/** Returns the error for a command that was held back, because the connection failed before its turn. */
export const neverSent = (cause: Error): Error => new Error(neverSentMessage, { cause });

/** Returns whether a command was not sent, because there was no connection or Planbase refuses this Redis. */
export function wasNeverSent(error: unknown): boolean {
  return error instanceof RefusedError || (error instanceof Error && error.message === neverSentMessage);
}

/** Returns whether a node of a cluster has not run a command, because another one is the primary. */
export function wasRedirected(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('MOVED ');
}

/** Returns whether a primary has not run a write, because no replica follows it yet. */
export function lackedReplica(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('NOREPLICAS ');
}

/** Awaits an answer of Redis. Throws errors as `asFailure` converts them. */
export async function mapRedisErrors<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    throw asFailure(error);
  }
}
