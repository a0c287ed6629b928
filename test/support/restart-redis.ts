import { type OwnRedis, startRedis } from './redis.ts';

/** Replaces a Redis by another process with the same address and keys, as a restart or a failover does. */
export async function restartRedis({ url, store, stop }: OwnRedis): Promise<OwnRedis> {
  const keys = await store.redis.keys('*');
  const values = await Promise.all(keys.map((key) => store.redis.dumpBuffer(key)));
  await stop();
  const next = await startRedis(Number(new URL(url).port), store.names);
  await Promise.all(keys.map((key, index) => next.store.redis.restore(key, 0, values[index])));
  return next;
}
