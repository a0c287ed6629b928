import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { readInfoField } from './info-field.ts';

/**
 * Returns the beginning of the second in which the Redis process was started, in microseconds since 1970 by its own
 * clock; undefined if Redis does not tell. Throws `Failure('unavailable')`.
 */
export async function readStartTime({ redis }: Store): Promise<number | undefined> {
  const info = await mapRedisErrors(redis.info('server'));
  const nowUs = readInfoField(info, 'server_time_usec');
  const uptimeS = readInfoField(info, 'uptime_in_seconds');
  if (nowUs === undefined || uptimeS === undefined) return undefined;
  return (Math.floor(Number(nowUs) / 1_000_000) - Number(uptimeS)) * 1_000_000;
}
