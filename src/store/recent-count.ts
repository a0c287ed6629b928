import type { Redis } from 'ioredis';
import type { Replicas } from './barrier.ts';

/**
 * Maximum age of the cached number of Redis replicas. That number decides how many replicas must confirm a write. An
 * old count may miss a new replica, which a failover could then make the primary although it lacks the write.
 */
const validMs = 1_000;
/** Age at which the replicas are counted again, in the background. */
const renewMs = 300;

/** Returns a version of `count` that caches its result briefly. A reconnect invalidates the result. */
export function keepRecent(redis: Redis, count: () => Promise<Replicas>): () => Promise<Replicas> {
  let last: { replicas: Replicas; askedMs: number; stream: Redis['stream'] } | undefined;
  let counting: Promise<Replicas> | undefined;
  const renew = async () => {
    const [askedMs, { stream }] = [performance.now(), redis];
    last = { replicas: await count(), askedMs, stream };
    return last.replicas;
  };
  return async () => {
    const known = last?.stream === redis.stream ? last : undefined;
    const ageMs = performance.now() - (known?.askedMs ?? 0);
    if (known !== undefined && ageMs <= renewMs) return known.replicas;
    counting ??= renew().finally(() => {
      counting = undefined;
    });
    if (known === undefined || ageMs > validMs) return counting;
    counting.catch(() => {});
    return known.replicas;
  };
}
