/** Tells whether the search index can have changed. Nothing here throws, because searches must work without Redis. */
import type { Caller } from '../caller.ts';
import type { Store } from '../connection.ts';
import { readOldestPending } from '../reads.ts';

/**
 * Returns the index's epoch, which changes with each rebuild or replacement, and a revision after which the caller's
 * plans have not changed; undefined if Redis does not answer.
 */
export async function readIndexState(
  { redis, names }: Store,
  { all, org }: Caller,
): Promise<{ revision: number; epoch: number } | undefined> {
  try {
    const [[head, epoch], [newestOfOrg]] = await Promise.all([
      redis.hmget(names.state, 'head', 'epoch'),
      all || org === undefined ? [] : redis.zrevrange(`${names.changes}:${org}`, 0, 0),
    ]);
    // If all of the organization's changes were trimmed from the stream, use the store's newest revision.
    return { revision: Number(newestOfOrg ?? head), epoch: Number(epoch) };
  } catch {
    return undefined;
  }
}

/** Returns whether searches are known to show all writes to the caller's plans up to a revision. */
export function isSearchableUpTo(
  store: Store,
  { all, org = '' }: Caller,
  revision: number,
): Promise<boolean> {
  return readOldestPending(store, [JSON.stringify(['search', all ? '' : org])]).then(
    ([oldest = 0]) => oldest > revision,
    () => false,
  );
}
