import { storeFormat } from '../format.ts';
import { untilReplicated } from './barrier.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';

/** Returns the id of the store; undefined if Redis is new, or has lost its data. */
export async function readStoreId({ redis, names }: Store): Promise<string | undefined> {
  return (await redis.hget(names.state, 'store')) ?? undefined;
}

/** Returns whether the store has this id, and the format of this version. */
export async function hasIdentity({ redis, names }: Store, id: string | undefined): Promise<boolean> {
  const [found, format] = await mapRedisErrors(redis.hmget(names.state, 'store', 'format'));
  return found === id && Number(format) === storeFormat;
}

/** Sets the id of the store, unless it has one. Returns its id. */
export function identifyStore(store: Store, id: string): Promise<string> {
  return setOnce(store, 'store', id);
}

/**
 * Sets a field of the store's state, unless it has a value. Returns its value, which no failover can lose. Throws
 * `Failure('unavailable')`.
 */
export async function setOnce({ redis, names }: Store, field: string, value: string): Promise<string> {
  const [, stored] = await mapRedisErrors(
    Promise.all([
      redis.hsetnx(names.state, field, value),
      redis.hget(names.state, field),
      untilReplicated(redis),
    ]),
  );
  return stored ?? value;
}

/**
 * Returns the store's first sequence number, or '0' if none is recorded. Restoring a backup keeps this number, even in
 * a new Redis. Lower revisions belong to an earlier store whose data was lost. Throws `Failure('unavailable')`.
 */
export async function readBirth({ redis, names }: Store): Promise<string> {
  return (await mapRedisErrors(redis.hget(names.state, 'born'))) ?? '0';
}
