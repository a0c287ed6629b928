import { delay } from '../lib/delay.ts';
import { toReason } from '../lib/error-reason.ts';
import { hasSentinels, readReplicas } from './barrier.ts';
import type { Store } from './connection.ts';
import { readInfoField } from './info-field.ts';
import { checkPersistence, recheckMs } from './persistence.ts';
import type { Durability, Persistence, ReplicaState } from './server-state.ts';
import { evictsKeys, findWriteRefusal, type Risk, type Setting } from './write-refusal.ts';

/**
 * Checks Redis' settings now and after each reconnect, and logs those that may lose data. Call it once for each
 * process.
 */
export function watchDurability(store: Store): void {
  const check = () => {
    checkDurability(store).catch((error: unknown) => {
      store.logger.warn({ reason: toReason(error) }, 'redis durability not read');
    });
  };
  store.redis.on('ready', check);
  if (store.redis.status === 'ready') check();
}

/** Notices changed settings even while nobody writes, so that the next write is refused, until `signal` is aborted. */
export async function followPersistence(store: Store, signal: AbortSignal): Promise<void> {
  const check = async () => {
    const found = findWriteRefusal(await checkPersistence(store));
    const logged = store.durability && findWriteRefusal(store.durability);
    if (found?.text !== logged?.text) await checkDurability(store);
  };
  while (!signal.aborted) {
    // The connection reports its own failures.
    await check().catch(() => {});
    await delay(recheckMs, signal);
  }
}

/** Reads the durability of Redis, and logs problems if it has changed since the last check. */
export async function checkDurability(store: Store): Promise<Durability> {
  const { redis, logger } = store;
  const [persistence, cluster, replicas] = await Promise.all([
    checkPersistence(store),
    redis.info('cluster'),
    readReplicaState(store),
  ]);
  const durability: Durability = {
    ...persistence,
    isCluster: cluster.includes('cluster_enabled:1'),
    replicas,
  };
  if (JSON.stringify(durability) !== JSON.stringify(store.durability)) {
    const refusal = findWriteRefusal(durability);
    if (refusal !== undefined)
      logger.error({ reason: refusal.text }, 'redis would lose writes, refusing them');
    else if (store.durability && findWriteRefusal(store.durability)) logger.info('redis keeps writes again');
    const reliance = describeReliance(durability);
    if (reliance !== undefined) logger.info({ reliance }, 'redis durability is left to the service');
    for (const warning of [...listWarnings(durability), ...listMissingReplicas(durability)])
      logger.warn({ warning }, 'redis may lose data');
  }
  store.durability = durability;
  return durability;
}

/**
 * Returns why a process cannot become ready with this Redis; undefined if it can. A store that refuses writes can still
 * be read, so proxies must keep routing to it. A new one has nothing to read, so its installation fails at once.
 */
export function describeUnusable(persistence: Persistence): string | undefined {
  return persistence.hasStore && !persistence.isTooOld ? undefined : findWriteRefusal(persistence)?.text;
}

/**
 * Throws an error with the remedy if the relay and the consumers must not start. They bring confirmed writes to the
 * indices even if new ones are refused, but not from a Redis that evicts keys, whose losses they would copy.
 */
export async function requireIndexable(store: Store): Promise<void> {
  const durability = await checkDurability(store);
  const reason = evictsKeys(durability) ? findWriteRefusal(durability)?.text : describeUnusable(durability);
  if (reason !== undefined) throw new Error(reason);
}

const toRisk = (danger: string, ...settings: Setting[]): Risk => ({
  text: `${danger} Set ${settings.map((setting) => setting.join(' ')).join(' and ')}.`,
  settings,
});

/** Describes the durability that Planbase assumes of a managed service and cannot check; undefined if none. */
export function describeReliance({ service, isCluster, replicas }: Durability): string | undefined {
  if (service === 'MemoryDB')
    return 'MemoryDB stores each write in its transaction log before it answers, so Planbase needs no append-only file or replicas.';
  if (service === 'ElastiCache' && isCluster && replicas === undefined)
    return 'With REDIS_REPLICAS=0, Planbase relies on synchronous durability in ElastiCache, which it cannot check. Unless EffectiveDurability is sync, a failover loses confirmed writes.';
  return undefined;
}

export const unknownDurability =
  'ElastiCache has no append-only file, and does not report its durability, so losing all nodes may lose confirmed writes. Use cluster mode with synchronous durability, then set REDIS_REPLICAS=0.';
export const ignoredReplicas =
  'With REDIS_REPLICAS=0, writes do not wait for the replicas of the cluster, so a failover loses confirmed writes. Remove the setting.';

/** Returns how acknowledged writes may be lost, with the remedy. */
export function listWarnings(durability: Durability): string[] {
  return listRisks(durability).map(({ text }) => text);
}

/** Returns the risks that cause only a warning. `findWriteRefusal` has those that stop writes. */
export function listRisks(durability: Durability): Risk[] {
  const risks = listStorageRisks(durability);
  if (!durability.hasMemoryLimit) {
    const danger =
      'Redis has no memory limit, so it accepts writes until its machine runs out of memory and kills it.';
    risks.push(toRisk(danger, ['maxmemory']));
  }
  if (durability.replicas !== undefined) risks.push(...listReplicaRisks(durability.replicas));
  return risks;
}

const minBacklogBytes = 67_108_864;

function listReplicaRisks({ known, backlogBytes, hasMinimum, hasSentinels }: ReplicaState): Risk[] {
  const risks: Risk[] = [];
  if (known > 0 && backlogBytes < minBacklogBytes) {
    const danger =
      'After a failover, the Redis replicas need a full resync, because their backlog is small. On all servers:';
    risks.push(toRisk(danger, ['repl-backlog-size', '256mb']));
  }
  if (hasMinimum && !hasSentinels) {
    const danger =
      'min-replicas-to-write stops writes and indexing while a replica is missing, and is not needed: Planbase waits for the replicas itself.';
    risks.push(toRisk(danger, ['min-replicas-to-write', '0']));
  }
  return risks;
}

/** Returns a warning if replicas of a cluster are down or out of sync. No setting causes that, unlike a `Risk`. */
export function listMissingReplicas({ replicas }: Durability): string[] {
  if (replicas === undefined || replicas.hasSentinels || replicas.required === replicas.known) return [];
  return [
    replicas.required === 0
      ? 'No Redis replica is in sync, so all writes stop if Redis fails. Start the replicas.'
      : `Only ${replicas.required} of ${replicas.known} Redis replicas are in sync. Start the others, or replace their machines.`,
  ];
}

function listStorageRisks(durability: Durability): Risk[] {
  if (describeReliance(durability) !== undefined) return [];
  if (durability.service === 'ElastiCache') return [{ text: unknownDurability, settings: [] }];
  const isIgnoring = durability.isCluster && durability.replicas === undefined;
  return [...listFsyncRisks(durability), ...(isIgnoring ? [{ text: ignoredReplicas, settings: [] }] : [])];
}

function listFsyncRisks({ isAppendOnly, fsync }: Durability): Risk[] {
  if (!isAppendOnly || fsync !== undefined) return [];
  const text = 'appendfsync is unknown, because Redis refuses CONFIG GET. Make sure it is set to always.';
  return [{ text, settings: [['appendfsync', 'always']] }];
}

async function readReplicaState({ redis }: Store): Promise<ReplicaState | undefined> {
  const replicas = await readReplicas(redis);
  if (replicas === undefined) return undefined;
  const info = await redis.info('replication');
  return {
    ...replicas,
    backlogBytes: Number(readInfoField(info, 'repl_backlog_size')),
    // `INFO` has this field only if `min-replicas-to-write` is set.
    hasMinimum: info.includes('min_slaves_good_slaves'),
    hasSentinels: hasSentinels(redis),
  };
}
