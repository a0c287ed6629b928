import type { Redis } from 'ioredis';
import type { Replicas } from '../barrier.ts';
import { RefusedError } from '../errors.ts';

export interface NodeAddress {
  readonly host: string;
  readonly port: number;
}

/** What one node of a cluster knows about its only shard. */
export interface Shard {
  /** The primary's config epoch. Every failover raises it, so the node that reports the highest one is right. */
  readonly epoch: number;
  /** Whether the node that answered is the primary. */
  readonly isHere: boolean;
  /** Whether the node that answered has lost contact with another node. */
  readonly isDegraded: boolean;
  /** The primary, then its replicas, under the names that they announce to clients. */
  readonly addresses: readonly NodeAddress[];
  /** Number of nodes, including those that have no address here because they have failed or follow another primary. */
  readonly size: number;
}

/** A line of `CLUSTER NODES`. */
interface ClusterNode {
  readonly flags: readonly string[];
  readonly epoch: number;
  /** The node's hash slots: ranges such as `0-16383`, and migrating slots, which are in brackets. */
  readonly slots: readonly string[];
}

/**
 * Why only one shard is allowed: Redis migrates a slot key by key, and a Lua function that finds only some of its keys
 * stops halfway.
 */
export const severalShards =
  'The Redis cluster has more than one shard, and moving a slot between shards would damage the store. Use a cluster with one shard.';

/**
 * Asks a node about its shard. Throws `RefusedError` if there are several.
 *
 * @param askedHost stands in for the hosts that the node does not name
 */
export async function readShard(redis: Redis, askedHost: string): Promise<Shard> {
  const [nodes, ranges] = await Promise.all([readNodes(redis), redis.cluster('SLOTS')]);
  const [primary, ...others] = nodes.filter(({ slots }) => slots.length > 0);
  if (others.length > 0 || primary?.slots.some((slot) => slot.startsWith('[')))
    throw new RefusedError(severalShards);
  const [range] = ranges;
  if (primary === undefined || range === undefined)
    throw new RefusedError('No node of the Redis cluster has slots. Assign all of them to one primary.');
  const [, , ...servers] = range;
  return {
    epoch: primary.epoch,
    isHere: primary.flags.includes('myself'),
    size: nodes.length,
    isDegraded: nodes.some(hasFailed),
    // An unknown host is null, empty or a question mark.
    addresses: servers.map(([host, port]) => ({ host: host && host !== '?' ? host : askedHost, port })),
  };
}

/**
 * Counts the replicas that must have a write, so that no failover can lose it: all but those that have failed or are in
 * a full resync. If there are replicas, at least one is required, because a primary cannot tell whether they have
 * failed or have replaced it.
 */
export async function countReplicas(redis: Redis): Promise<Replicas> {
  const [nodes, info] = await Promise.all([readNodes(redis), redis.info('replication')]);
  // Count replicas of any primary, because just after a failover, they still name the former one.
  const replicas = nodes.filter(({ flags }) => flags.includes('slave'));
  const formerPrimaries = nodes.filter((node) => node.flags.includes('master') && hasFailed(node));
  const copying = info.match(/^slave\d+:.*state=(?!online)/gm)?.length ?? 0;
  const following = replicas.filter((node) => !hasFailed(node)).length - copying;
  return {
    required: Math.max(following, Math.min(replicas.length, 1)),
    known: replicas.length + formerPrimaries.length,
  };
}

/** A suspected failure (`fail?`) counts, too, because Redis 7.0 never confirms one without a third node. */
const hasFailed = ({ flags }: ClusterNode) => flags.includes('fail') || flags.includes('fail?');

async function readNodes(redis: Redis): Promise<ClusterNode[]> {
  const lines = String(await redis.cluster('NODES'))
    .trim()
    .split('\n');
  return lines.map((line) => {
    const [, , flags = '', , , , epoch, , ...slots] = line.trim().split(' ');
    return { flags: flags.split(','), epoch: Number(epoch), slots };
  });
}
