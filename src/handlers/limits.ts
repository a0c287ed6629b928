import type { Principal } from '../auth/principal.ts';
import { disconnected } from '../lib/in-turns.ts';
import { ownerOf } from '../limits/shared-limit.ts';
import { type Client, type Context, type Limits, seesAllOrgs, toCaller } from './context.ts';
import { tooMany, tooManyInTotal } from './too-many.ts';

/**
 * Returns the key by which limits count a caller: its organization, or its subject if it has none or may see all plans.
 */
export function chargedTo(context: Context, principal: Principal): string {
  // The header `Organization` changes nothing here: an operator must not use up the limits of its token's organization.
  const { isAnonymous } = toCaller(context, principal);
  const all = !isAnonymous && seesAllOrgs(context, principal);
  return ownerOf(all ? { ...principal, org: undefined } : principal);
}

/**
 * Takes one slot of a concurrency limit, which is held until it is disposed of. A client that disconnects does not free
 * it, because its work may still be running.
 *
 * @throws {Failure} `too-many-requests` if the caller has reached its limit, and `unavailable` if all callers together
 * have reached theirs; also if the client is already gone
 */
export function acquireSlot(
  context: Context,
  what: keyof Limits,
  { principal, signal }: Client,
): DisposableStack {
  if (signal.aborted) throw disconnected();
  const limit = context.limits[what];
  const owner = chargedTo(context, principal);
  return requireSlot(limit.acquire(owner), what, limit.maxOf(owner), principal);
}

const maxSlotWaitMs = 10_000;

/** Like `acquireSlot`, but waits briefly at the caller's own limit, for clients that ignore `Retry-After`. */
export async function awaitSlot(
  context: Context,
  what: keyof Limits,
  { principal, signal }: Client,
): Promise<DisposableStack> {
  if (signal.aborted) throw disconnected();
  const limit = context.limits[what];
  const owner = chargedTo(context, principal);
  return requireSlot(
    await limit.acquireSoon(owner, maxSlotWaitMs, signal),
    what,
    limit.maxOf(owner),
    principal,
  );
}

function requireSlot(
  slot: DisposableStack | 'caller' | 'total',
  what: string,
  max: number,
  { isAnonymous }: Principal,
): DisposableStack {
  if (slot === 'caller') throw tooMany(what, max, isAnonymous);
  if (slot === 'total') throw tooManyInTotal(`open ${what}`);
  return slot;
}
