import { test } from 'bun:test';
import { delimiter, join } from 'node:path';
import { describeUnfitRedis } from '../../local/engines/redis.ts';

const { PATH = '', GROUP_REDIS_PREFIX, PLANBASE_TEST_EVERYTHING, PLANBASE_TEST_SUITE } = process.env;

/** Why the installed Redis cannot run with Sentinels; undefined if it can. */
export const unfit = describeUnfitRedis(PATH);
const isSkipped = unfit !== undefined && GROUP_REDIS_PREFIX === undefined;
const reason = `${unfit} With micromamba on the PATH, ./dev test installs a newer one.`;
if (isSkipped && (PLANBASE_TEST_EVERYTHING === '1' || PLANBASE_TEST_SUITE === 'failover'))
  throw new Error(`The tests with Sentinels must not be skipped in this run. ${reason}`);

/** A PATH whose `redis-server` can run with Sentinels. */
export const groupPath =
  unfit !== undefined && !isSkipped ? join(GROUP_REDIS_PREFIX, 'bin') + delimiter + PATH : PATH;

/** Defines a test that needs such a Redis. */
export const groupTest = (name: string, run: () => Promise<void>) =>
  isSkipped ? test.skip(`${name} (skipped: ${reason})`, run) : test(name, run);
