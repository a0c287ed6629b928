import type { Redis } from 'ioredis';
import { toReason } from '../lib/error-reason.ts';

/*
 * The replication barrier holds back a reply from Redis until enough replicas have the data behind it, so that no
 * client, queue or index gets a write that a failover loses. Every call of a Lua function (`library.ts`) waits at the
 * barrier. Other commands wait only if their caller uses `untilReplicated`.
 *
 * `WAIT` counts the replicas that have everything up to a position in the replication stream. Since Redis 7.2 this is
 * the position of the last command that this connection itself has replicated, so a read would wait for nothing.
 * `PUBLISH`, which is replicated but not stored, moves the position past all that the connection has seen. A cluster
 * does not replicate `PUBLISH`, so there a script sets and deletes a key, for the replicas only.
 *
 * With Sentinels, the data must also be on the disks, which `WAITAOF` tells. After a full copy, a server acknowledges
 * writes long before its file has that copy. `WAIT` still comes first, because a replica answers before it syncs its
 * file, and then says nothing for up to a second unless it is asked again.
 */

/** The replicas of the primary that a connection leads to. */
export interface Replicas {
  /** How many replicas must have the data behind a reply before the reply is used. */
  readonly required: number;
  /** How many replicas there are, including those that are down. */
  readonly known: number;
}

/** Each `WAIT` is short, because it blocks the connection, and because the number of required replicas can change. */
const waitMs = 100;
/** How long to wait for the replicas in total. After that, the reply counts as lost, as on a broken connection. */
const patienceMs = 3_000;
export const barrierChannel = 'planbase:barrier';
/**
 * Replaces `PUBLISH` in a cluster. `allow-oom` lets deletes pass the barrier when Redis is out of memory.
 * `REPL_REPLICA` keeps the key out of the append-only file, so that reads do not wait for the primary's disk.
 */
const clusterScript = `#!lua flags=allow-oom
redis.set_repl(redis.REPL_REPLICA)
redis.call('SET', KEYS[1], '')
redis.call('DEL', KEYS[1])`;
/** Errors from a former primary: it is a replica now, became one during the `WAIT`, or has lost its cluster. */
const demoted = /^(UNBLOCKED|MOVED|READONLY|CLUSTERDOWN)|WAIT(AOF)? cannot be used with replica/;

/** Too few replicas have the data behind an answer, so a failover could lose it. This counts as a lost connection. */
export class NotReplicatedError extends Error {}

/**
 * A command of the barrier has failed, with the error in `cause`. That error says nothing about the commands before it,
 * which Redis may have run. So a write's outcome is unknown, while a read fails as it would for that error.
 */
export class BarrierError extends Error {}

/** Whether a connection leads to the primary that Sentinels name. */
export const hasSentinels = (redis: Redis): boolean => Boolean(redis.options.sentinels);

const barriers = new WeakMap<Redis, Barrier>();

/**
 * Sets up the barrier of a connection. Connections without replicas have none.
 *
 * @param clusterKey in cluster mode, a key that nothing else uses
 */
export function raiseBarrier(redis: Redis, count: () => Promise<Replicas>, clusterKey?: string): void {
  barriers.set(redis, new Barrier(redis, count, clusterKey));
}

/** Returns the replicas that the barrier of a connection counts; undefined if it has none. */
export async function readReplicas(redis: Redis): Promise<Replicas | undefined> {
  return barriers.get(redis)?.count();
}

/**
 * Resolves when enough replicas have the data behind all replies on this connection, including the replies to commands
 * sent in this turn of the event loop. Throws if the connection is lost first, because the next connection may lead to
 * a primary without these writes.
 */
export async function untilReplicated(redis: Redis): Promise<void> {
  await barriers.get(redis)?.pass();
}

class Barrier {
  readonly #redis: Redis;
  readonly count: () => Promise<Replicas>;
  readonly #clusterKey: string | undefined;
  #next: Promise<void> | undefined;

  constructor(redis: Redis, count: () => Promise<Replicas>, clusterKey: string | undefined) {
    this.#redis = redis;
    this.#clusterKey = clusterKey;
    this.count = count;
  }

  /** Waits for the replicas. All callers in one turn of the event loop share one wait. */
  pass(): Promise<void> {
    this.#next ??= this.#wait(this.#redis.stream).catch((error: unknown) => {
      if (error instanceof NotReplicatedError) throw error;
      throw new BarrierError(`the replicas could not be asked: ${toReason(error)}`, { cause: error });
    });
    return this.#next;
  }

  async #wait(stream: Redis['stream']): Promise<void> {
    await new Promise(setImmediate);
    this.#next = undefined;
    const endsMs = performance.now() + patienceMs;
    for (;;) {
      const { required } = await this.count();
      const reached = required === 0 ? 0 : await this.#countUpToDate(required);
      if (this.#redis.stream !== stream)
        throw new NotReplicatedError('the connection was lost before the replicas had the answer');
      if (reached >= required) return;
      if (performance.now() <= endsMs) continue;
      // A primary that is cut off does not hear of its successor. The next connection asks the next Sentinel.
      if (hasSentinels(this.#redis) && this.#redis.status === 'ready') this.#redis.disconnect(true);
      throw new NotReplicatedError(`${reached} of ${required} replicas have the answer`);
    }
  }

  async #countUpToDate(wanted: number): Promise<number> {
    const [redis, key] = [this.#redis, this.#clusterKey];
    const moved = key === undefined ? redis.publish(barrierChannel, '') : redis.eval(clusterScript, 1, key);
    const received = redis.wait(wanted, waitMs);
    const synced = hasSentinels(redis) ? countSynced(redis, wanted) : received;
    try {
      return (await Promise.all([moved, received, synced]))[2];
    } catch (error) {
      if (!(error instanceof Error && demoted.test(error.message))) throw error;
      throw new NotReplicatedError('Redis has become a replica', { cause: error });
    }
  }
}

/** Returns how many replicas have the data on disk; 0 while the primary itself does not. */
async function countSynced(redis: Redis, wanted: number): Promise<number> {
  const [own, replicas] = (await redis.call('WAITAOF', 1, wanted, waitMs)) as [number, number];
  return own === 0 ? 0 : replicas;
}
