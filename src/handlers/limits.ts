import type { Principal } from '../auth/principal.ts';
import { ownerOf } from '../limits/shared-limit.ts';
import { type Client, type Context, type Limits, toCaller } from './context.ts';
import { tooMany, tooManyInTotal } from './too-many.ts';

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
