import type { Store } from '../connection.ts';
import { call } from '../library.ts';

/** Hashes in which processes store what they observe. */
type NoteName =
  | 'gauges'
  | 'gauges:consumers'
  | 'gauges:losses'
  | 'drift'
  | 'pauses'
  | 'positions'
  | 'settings'
  | `rebuild:${string}`;

/**
 * Stores fields of a hash, even while Redis has no memory for other writes.
 *
 * @param replaces whether to remove all other fields of the hash
 */
export async function setNotes(
  store: Store,
  name: NoteName,
  fields: Readonly<Record<string, string | number>>,
  replaces = false,
): Promise<void> {
  await call(store, 'set_notes', name, replaces ? '1' : '', ...Object.entries(fields).flat());
}

export async function deleteNotes(
  { redis, names }: Store,
  name: NoteName,
  fields: readonly string[],
): Promise<void> {
  if (fields.length > 0) await redis.hdel(names.key(name), ...fields);
}
