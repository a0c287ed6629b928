import type { Principal } from '../auth/principal.ts';
import { Failure } from '../lib/failure.ts';
import { ownerOf, type SharedLimit } from '../limits/shared-limit.ts';
import { type Client, type Context, toCaller } from './context.ts';

/** Limits for concurrent requests to this process, by their names in messages. `waits` are writes that wait. */
export type Limits = Readonly<
  Record<'event streams' | 'exports' | 'imports' | 'searches' | 'waits', SharedLimit>
>;

const retryAfterS = 5;

/**
 * Returns the key by which limits count a caller: its organisation, or its subject if it has none or may see all plans.
 */
export function chargedTo(context: Context, principal: Principal): string {
  const { all } = toCaller(context, principal);
  return ownerOf(all ? { ...principal, org: undefined } : principal);
}

/**
 * Takes a slot for the client, until it is disposed of or the connection ends.
 *
 * @throws {Failure} `too-many-requests` if the caller has reached its limit, and `unavailable` if all callers together
 * have reached theirs
 */
export function acquireSlot(
  context: Context,
  what: keyof Limits,
  { principal, signal }: Client,
): DisposableStack {
  const limit = context.limits[what];
  const owner = chargedTo(context, principal);
  const slot = limit.acquire(owner);
  if (slot === 'caller') throw tooMany(what, limit.maxOf(owner), principal.isAnonymous);
  if (slot === 'total') throw tooManyInTotal(`open ${what}`);
  if (signal.aborted) slot.dispose();
  else signal.addEventListener('abort', () => slot.dispose(), { once: true });
  return slot;
}

/** Returns the error for a caller that has reached its limit. */
export function tooMany(what: string, max: number, isAnonymous = false): Failure {
  const who = isAnonymous ? 'address' : 'organisation';
  const detail = `Your ${who} has reached its limit of ${max} open ${what}. Finish one, or retry later.`;
  return new Failure('too-many-requests', detail, { retryAfterS });
}

/** Returns the error for all callers, who have reached their common limit. */
export function tooManyInTotal(what: string): Failure {
  const detail = `The server has reached its limit of ${what}. Retry later.`;
  return new Failure('unavailable', detail, { retryAfterS });
}
