/**
 * Finds out who holds an ID, and under which key (`src/keys.ts`). Most IDs belong to one organization, and Redis answers
 * a request for one of those at once. If an ID is shared and the caller sees all organizations, Redis answers `shared`
 * instead. The store's functions then ask for the holders here, choose one, and repeat the request for it.
 */
import type { Caller } from './caller.ts';
import { chooseHolder } from './choose-holder.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { call } from './library.ts';

/** Bounds the work for an ID that very many organizations have. */
const maxReadKeys = 100;

export interface Holders {
  /** Whether any organization has the ID under a qualified key. */
  readonly isShared: boolean;
  /** The organizations that have a plan, or an object, with this ID. */
  readonly living: readonly string[];
  /** Those whose plan is deleted, but not forgotten yet. */
  readonly deleted: readonly string[];
}

/** Lists the holders of an ID. The caller's own organization is never left out. Throws `Failure('unavailable')`. */
export async function listHolders(
  store: Store,
  caller: Caller,
  id: string,
  kind: 'plan' | 'object' = 'plan',
): Promise<Holders> {
  const args = [id, kind === 'object' ? '1' : '', caller.org ?? '', maxReadKeys];
  const answer = await mapRedisErrors(call(store, 'holders', ...args));
  // The Lua function returns two flags and two lists of organizations.
  const [isShared, isComplete, living, deleted] = answer as [0 | 1, 0 | 1, string[], string[]];
  // A living plan may hide behind the deleted ones that were read. Counting them as living prevents a guess.
  if (isComplete === 0) return { isShared: true, living: [...living, ...deleted], deleted: [] };
  return { isShared: isShared === 1, living, deleted };
}

/**
 * Returns the organization whose existing plan or object an ID means to a caller who sees them all; undefined if none
 * has it. Throws `Failure`, with `ambiguous-id` or `unavailable`.
 */
export async function findHolder(
  store: Store,
  caller: Caller,
  id: string,
  kind: 'plan' | 'object' = 'plan',
): Promise<string | undefined> {
  return chooseHolder(caller, (await listHolders(store, caller, id, kind)).living);
}

/**
 * Like `findHolder`, for a write. If nobody has the ID, any holder gives the right outcome, but a new plan must get a key
 * of its own organization, `org`.
 */
export async function findWritesHolder(store: Store, caller: Caller, id: string, org = ''): Promise<string> {
  return (await findHolder(store, caller, id)) ?? org;
}

/** Returns the key that an organization's plan has, or would get. Throws `Failure('unavailable')`. */
export async function findKey(store: Store, org: string, id: string): Promise<string> {
  return String(await mapRedisErrors(call(store, 'find_key', id, org)));
}
