import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createLogger } from '../../src/lib/log.ts';
import { Names } from '../../src/names.ts';
import { closeStore, openStore, type Store, untilReady } from '../../src/store/connection.ts';
import { atEnd } from './at-end.ts';
import { freePort } from './ports.ts';

export { freePort };

/** The options without which Planbase refuses writes. */
export const keepsWrites = ['--appendonly', 'yes', '--appendfsync', 'always'];

/** A separate Redis for a test, with an empty data folder. */
export interface OwnRedis {
  readonly url: string;
  readonly store: Store;
  readonly pid: number;
  /** Can be called repeatedly. */
  stop(): Promise<void>;
}

/** Starts `redis-server` like `runRedis`. It is stopped `atEnd`. */
export async function startRedis(...args: Parameters<typeof runRedis>): Promise<OwnRedis> {
  const redis = await runRedis(...args);
  atEnd(redis.stop);
  return redis;
}

/** Starts `redis-server` with these further options, and waits until it is ready. It runs until `stop`. */
export async function runRedis(
  port = freePort(),
  names = new Names(),
  options: readonly string[] = [],
): Promise<OwnRedis> {
  const folder = await mkdtemp(join(tmpdir(), 'planbase-redis-'));
  const server = Bun.spawn(
    [
      'redis-server',
      '--port',
      `${port}`,
      '--bind',
      '127.0.0.1',
      '--dir',
      folder,
      '--save',
      '',
      ...keepsWrites,
      // Otherwise, Redis refuses to stop while it writes its first append-only file, as a new replica does.
      '--shutdown-on-sigterm',
      'force',
      ...options,
    ],
    { stdout: 'ignore', stderr: 'inherit' },
  );
  const url = `redis://127.0.0.1:${port}`;
  const store = openStore(url, createLogger('test', 'silent'), names);
  await untilReady(store.redis, 60_000);
  return {
    url,
    store,
    pid: server.pid,
    async stop() {
      closeStore(store);
      server.kill();
      await server.exited;
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Returns a function that brings all keys back as they are now, as a snapshot of the disk does. */
export async function takeSnapshot({ store: { redis } }: OwnRedis): Promise<() => Promise<void>> {
  const copyAll = (from: number, to: number) =>
    redis.eval(
      `redis.call('SELECT', ${to})
       redis.call('FLUSHDB')
       redis.call('SELECT', ${from})
       for _, key in ipairs(redis.call('KEYS', '*')) do redis.call('COPY', key, key, 'DB', ${to}) end`,
      0,
    );
  await copyAll(0, 1);
  return async () => void (await copyAll(1, 0));
}
