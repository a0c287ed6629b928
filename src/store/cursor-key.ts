import { randomBytes } from 'node:crypto';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { setOnce } from './identity.ts';

const field = 'cursorKey';

/**
 * Returns the secret with which all API processes encrypt cursors. The first process that needs it creates it. Throws
 * `Failure('unavailable')`.
 */
export async function readCursorKey(store: Store): Promise<Buffer> {
  const existing = await mapRedisErrors(store.redis.hget(store.names.state, field));
  return Buffer.from(
    existing ?? (await setOnce(store, field, randomBytes(32).toString('base64url'))),
    'base64url',
  );
}
