import type { PlanProgress } from '../store/reads.ts';
import { type Client, type Context, toCaller } from './context.ts';
import { chargedTo } from './limits.ts';
import { encodePosition } from './revision-names.ts';

/** A client's preferences for a write (RFC 7240). */
export interface Preferences {
  /** Milliseconds to wait until the write is searchable; undefined if the client does not wait. */
  readonly waitMs: number | undefined;
  readonly minimal: boolean;
  /** The value of `Preference-Applied`; undefined if no supported preference was given. */
  readonly applied: string | undefined;
}

const none: Preferences = { waitMs: undefined, minimal: false, applied: undefined };
const maxWaitS = 30;
const token = /^[!#$%&'*+.^_`|~0-9a-z-]+$/;

/**
 * Reads `Prefer`. Unknown and malformed preferences are ignored, as RFC 7240 §2 requires; of a preference given twice
 * the first counts. A wait that is too long is shortened, and `Preference-Applied` reports the result.
 */
export function parsePreferences(header: string | undefined): Preferences {
  if (header === undefined) return none;
  const found = listPreferences(header);
  const wait = found.get('wait');
  const waitS =
    wait !== undefined && /^[0-9]{1,9}$/.test(wait) ? Math.min(Number(wait), maxWaitS) : undefined;
  const minimal = found.get('return') === 'minimal';
  const applied = [...(waitS === undefined ? [] : [`wait=${waitS}`]), ...(minimal ? ['return=minimal'] : [])];
  return {
    waitMs: waitS === undefined ? undefined : waitS * 1_000,
    minimal,
    applied: applied.length > 0 ? applied.join(', ') : undefined,
  };
}

/** Returns whether `Prefer` asks an import to read its body before it responds. */
export const prefersReadAhead = (header = ''): boolean => listPreferences(header).has('read-ahead');

/** Returns whether `Prefer` asks an import to say how many custom fields each line removes. */
export const prefersRemovedCustom = (header = ''): boolean =>
  listPreferences(header).has('count-removed-custom');

/** Returns the value of each preference, by its name. */
function listPreferences(header: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const text of header.split(',')) {
    const [name, value] = parsePreference(text);
    if (token.test(name) && !value.includes('"') && !found.has(name)) found.set(name, value);
  }
  return found;
}

/** Returns name in lower case and value, without quotes; parameters are ignored. */
function parsePreference(text: string): [name: string, value: string] {
  const [preference = ''] = text.split(';', 1);
  const equals = preference.indexOf('=');
  if (equals === -1) return [preference.trim().toLowerCase(), ''];
  const value = preference.slice(equals + 1).trim();
  const from = value.startsWith('"') ? 1 : 0;
  const to = value.length > from && value.endsWith('"') ? -1 : undefined;
  return [preference.slice(0, equals).trim().toLowerCase(), value.slice(from, to)];
}

interface PlanRevision {
  readonly plan: string;
  /** The plan's key, if it differs from the ID. */
  readonly key?: string;
  readonly revision: string;
}

/** A committed write or transaction, and the preferences of its caller. */
interface Write {
  readonly revision: string;
  /** Whether it was committed by an earlier request with the same idempotency key. */
  readonly replayed?: boolean | undefined;
  readonly preferences: Preferences;
}

/**
 * Returns whether the answer to a write contains the plan: the caller wants it and may read it. For a retry with an
 * idempotency key, the scopes of the retry's token decide, not those of the first request.
 */
export function hasBody({ principal }: Client, { minimal }: Preferences): boolean {
  return !minimal && principal.scopes.has('plans:read');
}

/**
 * Returns whether a write will wait until it is searchable: the caller wants that, and the limit on concurrently
 * waiting writes has not been reached.
 */
export function willWait(context: Context, { principal }: Client, { waitMs }: Preferences): boolean {
  if (waitMs === undefined || waitMs === 0) return false;
  return context.limits.waits.exhausted(chargedTo(context, principal)) === undefined;
}

/**
 * Returns the headers that every write's response has. If the client sent `Prefer: wait`, it first waits up to that
 * long for the write to become searchable. If too many writes are already waiting, it reports `pending` at once.
 */
export async function waitUntilSearchable(
  context: Context,
  client: Client,
  write: Write & (PlanRevision | { readonly items: readonly PlanRevision[] }),
) {
  const { revision, replayed, preferences } = write;
  const { waitMs, applied } = preferences;
  const state =
    waitMs === undefined
      ? undefined
      : await waitForState(context, client, 'items' in write ? write.items : [write], waitMs);
  return {
    'change-token': encodePosition(revision),
    ...(replayed === true && { 'idempotency-replayed': true as const }),
    ...(state !== undefined && { 'indexing-state': state }),
    ...(applied !== undefined && { 'preference-applied': applied }),
  };
}

async function waitForState(
  context: Context,
  { principal, signal }: Client,
  written: readonly PlanRevision[],
  waitMs: number,
): Promise<PlanProgress> {
  const { waits, limits, closing } = context;
  const slot = limits.waits.acquire(chargedTo(context, principal));
  if (typeof slot === 'string') return 'pending';
  using _held = slot;
  const caller = toCaller(context, principal);
  const endsMs = performance.now() + waitMs;
  // The request holds one slot, so it waits for one plan at a time. It starts with the last plan, because once that is
  // searchable, the others usually are, too.
  for (const { plan, key = plan, revision } of written.toReversed()) {
    const leftMs = Math.max(endsMs - performance.now(), 0);
    const state = await waits.untilSearchable(caller, key, revision, leftMs, [closing, signal]);
    if (state !== 'searchable') return state;
  }
  return 'searchable';
}
