import type { Store } from '../connection.ts';
import { mapRedisErrors } from '../errors.ts';
import type { PlanSnapshot } from './projection.ts';

/**
 * Reads the names of the live search index, and of the next one if a rebuild is filling it; undefined if no consumer
 * has ever run. Throws `Failure('unavailable')`.
 */
export async function readGenerations(
  store: Store,
): Promise<Pick<PlanSnapshot, 'live' | 'next'> | undefined> {
  const [live, next] = await mapRedisErrors(store.redis.hmget(store.names.state, 'live', 'next'));
  return typeof live === 'string' ? { live, next: next ?? undefined } : undefined;
}
