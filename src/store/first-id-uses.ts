/** Counts, across all API processes, how often the scroll ID from a scroll's first response was used to get hits. */
import type { Store } from './connection.ts';

/** The key begins with `lease:` because a backup leaves such keys out, and refuses unknown kinds of keys. */
const toKey = ({ names }: Store, slotId: string) => names.key(`lease:scroll:${slotId}`);

/** Increments the count and returns it; undefined if Redis fails, for example because it is out of memory. */
export async function countFirstIdUse(
  store: Store,
  slotId: string,
  lifetimeMs: number,
): Promise<number | undefined> {
  const key = toKey(store, slotId);
  try {
    const replies = await store.redis.multi().incr(key).pexpire(key, lifetimeMs).exec();
    const [, uses] = replies?.[0] ?? [];
    return typeof uses === 'number' ? uses : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Deletes a closed scroll's count without waiting for it to expire. That way, the limit on open scrolls also limits the
 * number of these keys.
 */
export function forgetFirstIdUses(store: Store, slotId: string): void {
  store.redis.del(toKey(store, slotId)).catch(() => {});
}
