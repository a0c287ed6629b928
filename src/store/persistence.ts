/**
 * Reads whether Redis keeps what is written to it, and remembers that for each connection. After a reconnect or a
 * failover, no write is sent until the server that now answers has been checked.
 */
import type { Redis } from 'ioredis';
import type { Names } from '../names.ts';
import { hasSentinels } from './barrier.ts';
import { isConnectionFault, neverSent, RefusedError } from './errors.ts';
import { readInfoField } from './info-field.ts';
import { toService } from './managed-service.ts';
import { describeTooOld } from './sentinels/server.ts';
import type { Persistence } from './server-state.ts';
import { findWriteRefusal, isFirstRewrite } from './write-refusal.ts';

interface Target {
  readonly redis: Redis;
  readonly names: Names;
}

interface Check {
  readonly persistence: Persistence;
  readonly isAccepted: boolean;
  /** The socket over which Redis was asked. */
  readonly stream: Redis['stream'];
  /** When Redis answered, by `performance.now()`. */
  readonly answeredMs: number;
}

/** How often the settings are read again, because `CONFIG SET` changes them without notice. */
export const recheckMs = 1_000;

const lastChecks = new WeakMap<Redis, Check>();
const runningChecks = new WeakMap<Redis, Promise<Persistence>>();

/** Returns what the last check has found, even over an earlier connection; undefined before the first one. */
export const recallPersistence = ({ redis }: Target): Persistence | undefined =>
  lastChecks.get(redis)?.persistence;

/** Returns whether a write may be sent at once. If not, `requireWritable` must decide. */
export function isKnownWritable(target: Target): boolean {
  const check = lastChecks.get(target.redis);
  if (!check?.isAccepted || check.stream !== target.redis.stream) return false;
  // If Redis does not answer, the write reports that.
  if (performance.now() - check.answeredMs > recheckMs) shareCheck(target).catch(() => {});
  return true;
}

/**
 * Throws a `RefusedError` with the remedy if Redis would lose confirmed writes. It changes nothing in Redis, and works
 * on a store of any format. A refusal is never taken from memory, so writes resume as soon as Redis is corrected.
 */
export async function requireWritable(target: Target): Promise<void> {
  if (isKnownWritable(target)) return;
  const persistence = await shareCheck(target).catch((error: unknown) => {
    throw isConnectionFault(error) ? neverSent(error) : error;
  });
  const refusal = findWriteRefusal(persistence);
  if (refusal !== undefined) throw new RefusedError(refusal.text);
}

/** Like `checkPersistence`, but concurrent callers share one check. */
function shareCheck(target: Target): Promise<Persistence> {
  const { redis } = target;
  const running =
    runningChecks.get(redis) ?? checkPersistence(target).finally(() => runningChecks.delete(redis));
  runningChecks.set(redis, running);
  return running;
}

/** Asks Redis, and remembers the answer. */
export async function checkPersistence(target: Target): Promise<Persistence> {
  const { redis } = target;
  const { stream } = redis;
  const [server, memory, file, fsync] = await Promise.all([
    redis.info('server'),
    redis.info('memory'),
    redis.info('persistence'),
    readFsync(redis),
  ]);
  const read = (field: string) => Number(readInfoField(file, `aof_${field}`));
  const isAppendOnly = read('enabled') === 1;
  const state = {
    isRewriting: read('rewrite_in_progress') === 1 || read('rewrite_scheduled') === 1,
    baseBytes: read('base_size'),
    currentBytes: read('current_size'),
  };
  const tooOld = describeTooOld(server);
  const groupFault = hasSentinels(redis) && (tooOld ?? (await checkConfig(redis, fsync)));
  const settings: Persistence = {
    ...(groupFault && { groupFault, isTooOld: tooOld !== undefined }),
    evictionPolicy: readInfoField(memory, 'maxmemory_policy') ?? 'unknown',
    service: toService(readInfoField(server, 'os')),
    isAppendOnly,
    isWritingFirstFile: isAppendOnly && isFirstRewrite(state, recallPersistence(target)),
    ...fsync,
    hasMemoryLimit: readInfoField(memory, 'maxmemory') !== '0',
  };
  const isAccepted = findWriteRefusal(settings) === undefined;
  const persistence = isAccepted ? settings : { ...settings, ...(await readContents(target)) };
  lastChecks.set(redis, { persistence, isAccepted, stream, answeredMs: performance.now() });
  return persistence;
}

/** Reads the fsync settings. `fsync` is undefined if Redis refuses `CONFIG`, as managed services often do. */
async function readFsync(redis: Redis): Promise<Pick<Persistence, 'fsync' | 'pausesFsync'>> {
  try {
    // Names and values alternate.
    const found = (await redis.config('GET', '*appendfsync*')) as string[];
    const read = (name: string) => found[found.indexOf(name) + 1];
    return { fsync: read('appendfsync'), pausesFsync: read('no-appendfsync-on-rewrite') === 'yes' };
  } catch (error) {
    if (isTemporary(error)) throw error;
    return { fsync: undefined, pausesFsync: false };
  }
}

/** A Redis that is busy with a script, or still loading, has not refused a command for good. */
const isTemporary = (error: unknown) =>
  isConnectionFault(error) || /^(BUSY|LOADING) /.test((error as Error).message);

/** Returns the problem if this user may not read or change settings, without which it cannot lock a server. */
async function checkConfig(redis: Redis, { fsync }: Pick<Persistence, 'fsync'>): Promise<string | undefined> {
  const problem =
    "With Sentinels, Planbase's Redis user needs CONFIG GET and CONFIG SET, or a failover could lose confirmed writes.";
  if (fsync === undefined) return problem;
  try {
    // This sets the value that the setting already has. With any other, writes are refused anyway.
    if (fsync === 'always') await redis.config('SET', 'appendfsync', fsync);
    return undefined;
  } catch (error) {
    if (isTemporary(error)) throw error;
    return problem;
  }
}

/** More keys than a store has before its first write. */
const scannedKeys = 1_000;

/** Finds out what a restart could lose. The keys that processes leave in a new store do not count. */
async function readContents({ redis, names }: Target): Promise<Pick<Persistence, 'hasStore' | 'hasData'>> {
  // A store has an ID once it has been indexed, and a sequence number once it has been written to.
  const fields = await redis.hmget(names.state, 'store', 'number');
  if (fields.some((field) => field !== null)) return { hasStore: true, hasData: true };
  const [keyspace, page] = await Promise.all([
    redis.info('keyspace'),
    // If this user may not list the keys, there may be others.
    redis.scan('0', 'COUNT', scannedKeys).catch(() => undefined),
  ]);
  const hasOtherDatabase = [...keyspace.matchAll(/^db(\d+):/gm)].some(
    ([, database]) => Number(database) !== (redis.options.db ?? 0),
  );
  const isLeftByProcess = (key: string) =>
    key.startsWith(names.key('')) && !key.startsWith(names.key('plan:'));
  const hasOnlyOwnKeys = page?.[0] === '0' && page[1].every(isLeftByProcess);
  return { hasStore: false, hasData: hasOtherDatabase || !hasOnlyOwnKeys };
}
