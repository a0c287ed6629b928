/** What a process has found out about its Redis server. */
import type { Replicas } from './barrier.ts';
import type { Service } from './managed-service.ts';

/** Redis' memory; `limitBytes` is 0 if there is no limit. */
export interface Memory {
  readonly usedBytes: number;
  readonly limitBytes: number;
}

/** How one Redis server stores acknowledged writes. */
export interface Persistence {
  /** `maxmemory-policy`; any other than `noeviction` loses plans. */
  readonly evictionPolicy: string;
  /** The managed service that runs this Redis; undefined unless it is MemoryDB or ElastiCache. */
  readonly service: Service | undefined;
  /** Whether there is an append-only file. */
  readonly isAppendOnly: boolean;
  /** Whether that file was turned on while Redis ran, and is not complete yet. */
  readonly isWritingFirstFile: boolean;
  /** `appendfsync`; undefined if this user may not read it. */
  readonly fsync: string | undefined;
  /** `no-appendfsync-on-rewrite`: whether Redis skips fsync while it rewrites its append-only file. */
  readonly pausesFsync: boolean;
  /** Whether there is a `maxmemory`. */
  readonly hasMemoryLimit: boolean;
  /** With Sentinels, why Planbase cannot keep this server from losing writes in a failover. */
  readonly groupFault?: string;
  /** Whether that is its version, with which reads fail, too. */
  readonly isTooOld?: boolean;
  /** Whether this installation has begun to use its store. Read only if writes are refused. */
  readonly hasStore?: boolean;
  /** Whether Redis has that store, or anyone else's keys. Read only if writes are refused. */
  readonly hasData?: boolean;
}

/** How Redis and its replicas store acknowledged writes. */
export interface Durability extends Persistence {
  /** Whether Redis is in cluster mode. */
  readonly isCluster: boolean;
  /** Undefined if no replica has to confirm writes. */
  readonly replicas: ReplicaState | undefined;
}

export interface ReplicaState extends Replicas {
  /** `repl-backlog-size`: how far a replica may be behind before it needs a full resync. */
  readonly backlogBytes: number;
  /** Whether there is a `min-replicas-to-write`. */
  readonly hasMinimum: boolean;
  /** Whether Sentinels choose the primary. The guard then reports on the replicas (`sentinels/guard.ts`). */
  readonly hasSentinels: boolean;
}
