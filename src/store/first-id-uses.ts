/** Counts how often the first ID of a scroll has delivered hits, in all API processes together. */
import type { Store } from './connection.ts';

/** The key is no lease, but the `backup` command of 1.6.0 refuses a store with a kind of key that it does not know. */
const toKey = ({ names }: Store, slotId: string) => names.key(`lease:scroll:${slotId}`);

/** Adds a use, and returns their number; undefined if Redis cannot count, for example because it is out of memory. */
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

/** Deletes the count of a closed scroll, so that the limit on open scrolls also limits these keys. Otherwise, it expires. */
export function forgetFirstIdUses(store: Store, slotId: string): void {
  store.redis.del(toKey(store, slotId)).catch(() => {});
}
