/** What one Redis server of a group reports about itself, and the settings that it needs. */
import { readInfoField } from '../info-field.ts';
import type { Contents } from './position.ts';

/** The longest delay of a full copy that Redis accepts: 68 years. It is the lock that only Planbase opens. */
export const lockedDelayS = '2147483647';
/**
 * The delay while a copy is allowed. If a server is left with it, because its connection broke at that moment, this
 * gives every process time to lock it again before a replica that arrives later gets a copy.
 */
export const openDelayS = '3';

/** The settings of every server in a group. Redis ignores the delay without the two settings that follow it. */
export const groupSettings = {
  'repl-diskless-sync-delay': lockedDelayS,
  'repl-diskless-sync': 'yes',
  'repl-diskless-sync-max-replicas': '0',
  // A primary that is behind must not also diverge.
  'min-replicas-to-write': '1',
  // A replica that waits must be able to tell its position.
  'replica-serve-stale-data': 'yes',
} as const;

export interface ListedReplica {
  readonly address: string;
  readonly isWaiting: boolean;
  readonly isFollowing: boolean;
}

export interface Server extends Contents {
  readonly address: string;
  /** Redis's `run_id`, by which a server that has two addresses is recognized. */
  readonly id: string;
  /** The primary that a replica is pointed at; undefined for a primary. */
  readonly upstream: Upstream | undefined;
  readonly replicas: readonly ListedReplica[];
  /** Whether a replica waits for a copy, or a tool such as `redis-cli --rdb` does. */
  readonly isAskedForCopy: boolean;
  /** Whether it is writing a copy or rewriting its file, during which it begins no other copy. */
  readonly isBusy: boolean;
  readonly settings: Readonly<Record<string, string>>;
  /** The socket over which it was asked, and when, by `performance.now()`. */
  readonly stream: unknown;
  readonly askedMs: number;
  /** Why its version is too old; undefined if it is not. */
  readonly tooOld: string | undefined;
}

interface Upstream {
  readonly host: string;
  readonly port: string;
  readonly isLinked: boolean;
  /** For how long the link has been down; -1 if it is up, or has never been. */
  readonly downS: number;
}

/** Reads a server's answer to `INFO`. */
export function parseInfo(info: string) {
  const read = (name: string) => readInfoField(info, name) ?? '';
  const upstream = {
    host: read('master_host'),
    port: read('master_port'),
    isLinked: read('master_link_status') === 'up',
    downS: Number(read('master_link_down_since_seconds') || -1),
  };
  return {
    id: read('run_id'),
    upstream: read('role') === 'master' ? undefined : upstream,
    replicas: listReplicas(info),
    isAskedForCopy: info.includes('state=wait_bgsave'),
    isBusy: /^(rdb_bgsave|aof_rewrite)_in_progress:1/m.test(info),
    hasKeys: /^db\d+:keys=/m.test(info),
    tooOld: describeTooOld(info),
  };
}

/** Returns the replicas in `INFO replication`. A tool such as `redis-cli --rdb` has the port 0, and is left out. */
export function listReplicas(info: string): ListedReplica[] {
  const lines = info.matchAll(/^slave\d+:ip=([^,]*),port=([1-9]\d*),state=(\w+),offset=(\d+),lag=(\d+)/gm);
  return Array.from(lines, ([, host, port, state, offset, lagS]) => ({
    address: `${host}:${port}`,
    isWaiting: state === 'wait_bgsave',
    // One that still loads its copy has the offset 0. Replicas acknowledge once a second.
    isFollowing: state === 'online' && offset !== '0' && Number(lagS) < 3,
  }));
}

/**
 * Returns why a server is too old for a group, given `INFO server`. Redis 7.0 has no `WAITAOF`, and in 7.2, that
 * command does not return after a read until something is written.
 */
export function describeTooOld(info: string): string | undefined {
  const valkey = readInfoField(info, 'valkey_version');
  const [name, version = '', oldest] =
    valkey === undefined ? ['Redis', readInfoField(info, 'redis_version'), '7.4'] : ['Valkey', valkey, '8'];
  if (version.localeCompare(oldest, 'en', { numeric: true }) >= 0) return undefined;
  return `With Sentinels, Planbase needs at least Redis 7.4 or Valkey 8, but this is ${name} ${version}.`;
}

/** Whether a server follows a primary, or is one that a replica follows. */
export const isLinked = ({ upstream, replicas }: Server): boolean =>
  upstream?.isLinked ?? replicas.some(({ isFollowing }) => isFollowing);

/** Returns the names and values of the group's settings that a server lacks. */
export const listWrongSettings = ({ settings }: Server): [string, string][] =>
  Object.entries(groupSettings).filter(([name, value]) => settings[name] !== value);
