import { Failure } from '../../lib/failure.ts';
import { untilReplicated } from '../barrier.ts';
import type { Caller } from '../caller.ts';
import { type Store, untilReady } from '../connection.ts';
import { asFailure, mapRedisErrors } from '../errors.ts';
import { call } from '../library.ts';
import { toCallerArgs } from '../reads.ts';

/** Limits of one read, which blocks Redis and takes memory. */
const pagePlans = 200;
const pageBytes = 262_144;
const retryDelayMs = 100;

/** A page of an export: one plan or more. */
export interface Page {
  readonly bodies: readonly string[];
  /** The revision of each plan. */
  readonly revisions: readonly string[];
  /** The revision after which the next page begins. */
  readonly reached: string;
}

/** Returns the newest revision in the stream of changes; `0` if there is none. Throws `Failure('unavailable')`. */
export async function readHead(store: Store): Promise<string> {
  const head = await mapRedisErrors(store.redis.hget(store.names.state, 'head'));
  await mapRedisErrors(untilReplicated(store.redis));
  return head ?? '0';
}

/**
 * Reads the next plans that the caller may see, by revision, above `after` and up to `upTo`; undefined if there are
 * none. Retries for up to `timeoutMs`, then throws `Failure('unavailable')`.
 */
export async function readPage(
  store: Store,
  caller: Caller,
  after: string,
  upTo: string,
  timeoutMs: number,
): Promise<Page | undefined> {
  if (!caller.all && caller.org === undefined) return undefined;
  const args = [...toCallerArgs(caller), after, upTo, pagePlans, pageBytes];
  const endsMs = performance.now() + timeoutMs;
  for (;;) {
    try {
      await untilReady(store.redis, Math.max(endsMs - performance.now(), 1));
      // The Lua function returns a flat list of alternating revisions and bodies.
      const found = (await call(store, 'page', ...args)) as string[];
      const revisions = found.filter((_, index) => index % 2 === 0);
      const bodies = found.filter((_, index) => index % 2 === 1);
      const reached = revisions.at(-1);
      return reached === undefined ? undefined : { bodies, revisions, reached };
    } catch (error) {
      const failure = asFailure(error);
      if (!(failure instanceof Failure) || performance.now() >= endsMs) throw failure;
      await Bun.sleep(retryDelayMs);
    }
  }
}
