import { Redis, type RedisOptions } from 'ioredis';
import type { Logger } from '../lib/log.ts';
import { describeRefusedCertificate } from '../lib/refused-certificate.ts';
import type { CommitMeter } from '../metrics/store.ts';
import { Names } from '../names.ts';
import { raiseBarrier } from './barrier.ts';
import type { Cache } from './cache/cache.ts';
import { type ClockState, measureClock } from './clock.ts';
import { type Info, PrimaryConnector } from './cluster/primary-connector.ts';
import { countReplicas } from './cluster/shard.ts';
import { RefusedError, wasRedirected } from './errors.ts';
import { UnreadableEntries } from './feed/unreadable.ts';
import { GroupCommit } from './group-commit.ts';
import { toService } from './managed-service.ts';
import { keepRecent } from './recent-count.ts';
import { RefusedDatabaseError, toSelectFailure } from './refused-database.ts';
import type { SentinelAddress } from './sentinels/clients.ts';
import { countForBarrier } from './sentinels/count.ts';
import type { Durability, Memory } from './server-state.ts';

/** The connection of a process to Redis, and its state. */
export interface Store extends ClockState {
  readonly names: Names;
  /**
   * For commands that do not block. No command is queued while the connection is down, and none is sent twice: a write
   * must not run minutes after its caller has received 503.
   */
  readonly redis: Redis;
  readonly commits: GroupCommit;
  /** Redis' memory at the last measurement. */
  memory: Memory;
  /** When the newest memory measurement began, by `performance.now()`. `memoryMeasured` resolves when it ends. */
  memoryMeasuredMs: number;
  memoryMeasured: Promise<void>;
  /** How Redis stored acknowledged writes when that was last logged; undefined before the first check. */
  durability: Durability | undefined;
  /** Maximum size of the stream of changes, in bytes; commits beyond it are rejected. */
  streamBytes: number;
  /** Maximum number of an organization's plans; commits that would add more are rejected. Only the API has one. */
  maxPlans?: number | undefined;
  /** The plan cache; undefined in processes that do not follow the stream of changes (`cache/tail.ts`). */
  cache: Cache | undefined;
  /** Reports entries of the stream that cannot be read. */
  readonly unreadable: UnreadableEntries;
  readonly logger: Logger;
  /** Counts every commit; undefined in processes that make none. */
  meter: CommitMeter | undefined;
}

/** The settings that locate Redis. Given only a URL, Planbase waits for replicas only in cluster mode. */
export interface RedisAddress {
  /** With Sentinels, only the user, password, database and scheme of this URL are used. */
  readonly redisUrl: string;
  readonly redisSentinels?: readonly SentinelAddress[] | undefined;
  readonly redisSentinelName?: string;
  /** Number of replicas that must have a write; if undefined, the Sentinels or the cluster decide. */
  readonly redisReplicas?: number | undefined;
  readonly namePrefix?: string;
}

const retryDelayMs = (attempt: number): number => Math.min(50 * 2 ** Math.min(attempt, 6), 1_000);

/**
 * A connection is closed, and its commands reject, if Redis sends nothing for this time while answers are due. Redis
 * answers in order, so one timer is enough for all commands, and costs less than one for each.
 */
const answerMs = 2_000;

const commonOptions = {
  enableOfflineQueue: false,
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
  connectTimeout: 2_000,
  retryStrategy: retryDelayMs,
  // Maintenance notifications would let ioredis move a connection to another server, and relax its timeouts.
  maintNotifications: 'disabled',
} as const;

/**
 * ioredis' own `failoverDetector` is not used: if it reports a failover while the connection is being opened, ioredis
 * never connects again (6.2.0). Instead, the barrier disconnects from a former primary.
 */
const sentinelOptions = {
  retryStrategy: (attempt: number) => Math.min(retryDelayMs(attempt), 200),
  // A frozen primary never confirms the end of a connection.
  disconnectTimeout: 100,
  sentinelCommandTimeout: 500,
};

/** Why a connection is down, if an operator must act. */
const refusals = new WeakMap<Redis, RefusedError>();

/**
 * Connects to Redis, directly or to the primary that Sentinels or a cluster name. If there are replicas, it sets up the
 * barrier with which callers wait until data is replicated (`barrier.ts`).
 */
function connect(
  address: RedisAddress,
  logger: Logger,
  { socketTimeout, ...options }: { readonly enableAutoPipelining: boolean; readonly socketTimeout: number },
): Redis {
  const {
    redisUrl,
    redisSentinels: sentinels,
    redisSentinelName: name = '',
    redisReplicas: replicas,
  } = address;
  const isTls = redisUrl.startsWith('rediss:');
  const given = replicas ? async () => ({ required: replicas, known: replicas }) : undefined;
  class Connector extends PrimaryConnector {
    constructor(parsed: unknown) {
      // ioredis passes its options, with those from the URL.
      super(parsed as RedisOptions, (info: Info) => {
        this.watch(redis);
        const isCounted = replicas === undefined && toService(info['os']) !== 'MemoryDB';
        const count = isCounted ? keepRecent(redis, () => countReplicas(redis)) : given;
        if (count !== undefined) raiseBarrier(redis, count, new Names(address.namePrefix).key('barrier'));
      });
    }
  }
  const all: Omit<RedisOptions, 'replyMapping'> = {
    ...commonOptions,
    ...options,
    // Sentinels replace a silent primary, so the connection to its successor must not wait for long.
    socketTimeout: sentinels === undefined ? socketTimeout : socketTimeout / 2,
    ...(sentinels === undefined && { Connector, reconnectOnError: wasRedirected }),
    ...(sentinels && {
      ...sentinelOptions,
      sentinels: [...sentinels],
      name,
      // ioredis uses one password for all Sentinels.
      sentinelPassword: sentinels[0]?.password ?? '',
      ...(isTls && { enableTLSForSentinelMode: true, tls: {}, sentinelTLS: {} }),
    }),
  };
  const redis: Redis = new Redis(redisUrl, all);
  // While the connection is down, each waiting write adds a listener, so turn off the warning about too many.
  redis.setMaxListeners(0);
  reportErrors(redis, redisUrl, logger);
  const count = sentinels === undefined ? given : countForBarrier(redis);
  if (count !== undefined) raiseBarrier(redis, count);
  return redis;
}

function reportErrors(redis: Redis, redisUrl: string, logger: Logger): void {
  redis.on('ready', () => refusals.delete(redis));
  redis.on('error', (error: Error) => {
    // If `SELECT` fails, ioredis only emits this event, and goes on with database 0 (6.2.0). Throwing here fails its
    // handshake instead: it emits the thrown error, closes the connection before it is ready, and tries again.
    const failure = redis.status === 'connect' ? toSelectFailure(error, redisUrl) : undefined;
    if (failure !== undefined) throw failure;
    if (error instanceof RefusedDatabaseError) {
      if (!(refusals.get(redis) instanceof RefusedDatabaseError))
        logger.error({ reason: error.message, remedy: error.remedy }, 'redis refused the database');
      refusals.set(redis, error);
      return;
    }
    const refused =
      error instanceof RefusedError ? error.message : describeRefusedCertificate(error, 'Redis', 'REDIS_URL');
    if (refused === undefined) refusals.delete(redis);
    else refusals.set(redis, new RefusedError(refused));
    logger.warn(
      { reason: error.message, ...(refused !== error.message && { remedy: refused }) },
      'redis connection failed',
    );
  });
}

const toAddress = (address: string | RedisAddress): RedisAddress =>
  typeof address === 'string' ? { redisUrl: address } : address;

/** Opens the connection for commands; returns at once, and keeps reconnecting until `closeStore`. */
export function openStore(address: string | RedisAddress, logger: Logger, names = new Names()): Store {
  const scoped = { ...toAddress(address), namePrefix: names.scope };
  const redis = connect(scoped, logger, { enableAutoPipelining: true, socketTimeout: answerMs });
  const store: Store = {
    names,
    redis,
    commits: new GroupCommit({ redis, names }),
    clockOffsetMs: 0,
    clockMeasuredMs: Number.NEGATIVE_INFINITY,
    clockWarned: '',
    memory: { usedBytes: 0, limitBytes: 0 },
    memoryMeasuredMs: Number.NEGATIVE_INFINITY,
    memoryMeasured: Promise.resolve(),
    durability: undefined,
    streamBytes: Number.MAX_SAFE_INTEGER,
    cache: undefined,
    unreadable: new UnreadableEntries(logger),
    logger,
    meter: undefined,
  };
  redis.on('ready', () => {
    measureClock(store).catch((error: unknown) => logger.warn({ err: error }, 'redis clock not measured'));
  });
  return store;
}

/** A dedicated connection for blocking reads. */
export type Blocking = Redis;

/** No read may block for longer, or its connection would count as dead. A longer wait takes several reads. */
export const maxBlockMs = 2_000;
/** Socket timeout of a blocking connection. It exceeds `maxBlockMs`, even when it is halved for Sentinels. */
const blockingAnswerMs = 5_000;

/** Opens a connection for blocking reads, without pipelining. */
export function openBlocking(address: string | RedisAddress, logger: Logger): Blocking {
  return connect(toAddress(address), logger, {
    enableAutoPipelining: false,
    socketTimeout: blockingAnswerMs,
  });
}

/** Returns why a connection is down, if it stays so until an operator acts. */
export function findRefusal(redis: Redis): RefusedError | undefined {
  return refusals.get(redis);
}

/** Resolves when commands can be sent. Rejects after `timeoutMs`, or as soon as Redis refuses the database. */
export async function untilReady(redis: Redis, timeoutMs: number): Promise<void> {
  if (redis.status === 'ready') return;
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const timer = setTimeout(() => reject(findRefusal(redis) ?? new Error('Redis is unreachable')), timeoutMs);
  const onError = (error: Error) => {
    if (error instanceof RefusedDatabaseError) reject(error);
  };
  redis.once('ready', resolve).on('error', onError);
  try {
    await promise;
  } finally {
    clearTimeout(timer);
    redis.off('ready', resolve).off('error', onError);
  }
}

/** Returns whether the connection is up. */
export function isConnected({ redis }: Store): boolean {
  return redis.status === 'ready';
}

export function closeStore(store: Store): void {
  store.redis.disconnect();
}

/** Maximum age of a clock measurement: clocks drift apart, and are adjusted. */
const maxClockAgeMs = 60_000;

/** Returns the time by Redis' clock, in whole milliseconds. */
export function redisNowMs(store: Store): number {
  refreshClock(store);
  return Date.now() + Math.round(store.clockOffsetMs);
}

/**
 * Returns the absolute difference between a stored time and Redis' clock, in milliseconds. If the clock was set back, a
 * time in the future thus counts as old, instead of staying fresh until the clock catches up.
 */
export function distanceFromNowMs(store: Store, storedMs: number): number {
  return Math.abs(redisNowMs(store) - storedMs);
}

/** Measures the clock again in the background, if the last measurement is too old. */
export function refreshClock(store: Store): void {
  const nowMs = performance.now();
  if (nowMs - store.clockMeasuredMs < maxClockAgeMs) return;
  store.clockMeasuredMs = nowMs;
  measureClock(store).catch(() => {});
}
