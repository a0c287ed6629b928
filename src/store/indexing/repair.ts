import { inGroups } from '../../lib/groups.ts';
import type { Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import { call } from '../library.ts';

/** Maximum number of plans or revisions per call, because a call blocks Redis. */
const maxPerCall = 250;

/**
 * Requests a repair of these plans: a consumer claims each, and makes the index match Redis, including documents that
 * are not in the plan's tree. Plans that Redis does not have are repaired, too, but not those that the index has
 * rejected. Returns the number of requested repairs. Throws `Failure('unavailable')`.
 */
export function requestRepairs(store: Store, plans: readonly string[]): Promise<number> {
  return request((page) => call(store, 'request_repair', '', ...page), plans);
}

/** Like `requestRepairs`, but also adds the plans to the backfill queue, so that a rebuild waits for them. */
export function requestWrites(store: Store, plans: readonly string[]): Promise<number> {
  return request((page) => call(store, 'request_repair', '1', ...page), plans);
}

/**
 * Queues these revisions for the history index again, if the Redis stream of changes still has them. Returns their
 * number. Throws `Failure('unavailable')`.
 */
export function requestHistory(store: Store, revisions: readonly string[]): Promise<number> {
  return request((page) => call(store, 'request_history', ...page), revisions);
}

/** Returns those of these plans whose repair is pending. Throws `Failure('unavailable')`. */
export async function filterPendingRepairs(store: Store, plans: readonly string[]): Promise<string[]> {
  const pending: string[] = [];
  for (const page of inGroups(plans, maxPerCall)) {
    const tokens = await mapRedisErrors(store.redis.hmget(store.names.key('repair'), ...page));
    pending.push(...page.filter((_, position) => tokens[position] !== null));
  }
  return pending;
}

async function request(
  send: (page: readonly string[]) => Promise<unknown>,
  all: readonly string[],
): Promise<number> {
  let requested = 0;
  for (const page of inGroups(all, maxPerCall)) requested += Number(await mapRedisErrors(send(page)));
  return requested;
}
