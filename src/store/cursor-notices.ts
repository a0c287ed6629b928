import type { Blocking, Store } from './connection.ts';
import { keepSubscribed } from './keep-subscribed.ts';

/*
 * Open cursors are limited, so a paged search holds a slot in the API process that served its first page. But any
 * process may serve its last page, and then publishes the slot's ID to all others. Nothing stores these notices: if one
 * gets lost, the slot stays taken until its cursor expires. A notice that renews a slot also has the new lifetime, and
 * if it gets lost, the scroll may end early with an error. A process takes a notice that it does not know for an
 * unknown ID, and ignores it.
 */

const toChannel = ({ names }: Pick<Store, 'names'>) => names.key('finished-cursors');

/** Tells all API processes that the search in this slot is finished. */
export function publishFinishedCursor(store: Store, slotId: string): void {
  // Errors are ignored, because searches must work while Redis is unreachable.
  store.redis.publish(toChannel(store), slotId).catch(() => {});
}

/** The prefix contains no space, because the text after a space is read as a lifetime. */
const exhaustedPrefix = 'exhausted:';

/** Tells all API processes that the scroll in this slot has served its last hit. */
export function publishExhaustedCursor(store: Store, slotId: string): void {
  store.redis.publish(toChannel(store), exhaustedPrefix + slotId).catch(() => {});
}

/** Tells all API processes that this slot now expires in `lifetimeMs`. */
export function publishRenewedCursor(store: Store, slotId: string, lifetimeMs: number): void {
  store.redis.publish(toChannel(store), `${slotId} ${lifetimeMs}`).catch(() => {});
}

/**
 * Calls `listener` with the slot of each finished search. Returns a function that closes the connection.
 *
 * @param receiving a new connection that is dedicated to this subscription
 */
export function watchFinishedCursors(
  store: Pick<Store, 'names' | 'logger'>,
  receiving: Blocking,
  listener: (slotId: string) => void,
  onRenewal?: (slotId: string, lifetimeMs: number) => void,
  onExhaustion?: (slotId: string) => void,
): () => void {
  let hasWarned = false;
  keepSubscribed(receiving, toChannel(store), (error) => {
    if (error !== undefined && !hasWarned)
      store.logger.warn({ reason: error.message }, 'not subscribed to finished search cursors');
    hasWarned = error !== undefined;
  });
  receiving.on('message', (_channel, notice: string) => {
    const [slotId = '', lifetimeMs] = notice.split(' ');
    if (notice.startsWith(exhaustedPrefix)) onExhaustion?.(notice.slice(exhaustedPrefix.length));
    else if (lifetimeMs === undefined) listener(slotId);
    else onRenewal?.(slotId, Number(lifetimeMs));
  });
  return () => receiving.disconnect();
}
