import { Redis } from 'ioredis';
import { atEnd, makeFolder } from './at-end.ts';
import type { Certificates } from './certificates.ts';
import { freePort, keepsWrites } from './redis.ts';
import { until } from './until.ts';

/** A server in cluster mode. */
export interface ClusterNode {
  readonly port: number;
  /** With a user that may do no more than docs/operate/redis.md asks for, with any prefix. */
  readonly url: string;
  /** May do everything. */
  readonly admin: Redis;
  readonly server: Bun.Subprocess;
  readonly id: string;
  readonly busPort: number;
}

const users = ['planbase on >secret ~{*}:* &{*}:* +@all -@admin', 'replica on >replica ~* &* +@all'];

/** Returns the options of a server that accepts only TLS. */
export function toTlsOptions(port: number, { ca, certificate, key }: Certificates): string[] {
  const files = ['--tls-cert-file', certificate, '--tls-key-file', key, '--tls-ca-cert-file', ca];
  return [...`--port 0 --tls-port ${port} --tls-auth-clients no --tls-replication yes`.split(' '), ...files];
}

/** Starts a server that is in no cluster yet. With TLS, it announces the name `localhost`. It is killed `atEnd`. */
export async function startNode(tls?: Certificates): Promise<ClusterNode> {
  const [port, busPort] = [freePort(), freePort()];
  const options = [
    `--bind 127.0.0.1 --cluster-enabled yes --cluster-port ${busPort} --cluster-node-timeout 2000`,
    '--repl-diskless-sync-delay 0 --repl-ping-replica-period 1 --repl-backlog-size 64mb --maxmemory 1gb',
    '--masteruser replica --masterauth replica',
    ...users.map((user) => `--user ${user}`),
    tls
      ? '--tls-cluster yes --cluster-announce-hostname localhost --cluster-preferred-endpoint-type hostname'
      : `--port ${port}`,
  ].flatMap((line) => line.split(' '));
  const server = Bun.spawn(
    [
      'redis-server',
      '--dir',
      makeFolder(),
      '--save',
      '',
      ...keepsWrites,
      ...options,
      ...(tls ? toTlsOptions(port, tls) : []),
    ],
    { stdout: 'ignore', stderr: 'inherit' },
  );
  const admin = new Redis({
    host: tls ? 'localhost' : '127.0.0.1',
    port,
    ...(tls && { tls: { ca: await Bun.file(tls.ca).text() } }),
  }).on('error', () => {});
  atEnd(async () => {
    admin.disconnect();
    server.kill('SIGKILL');
    await server.exited;
  });
  const url = tls
    ? `rediss://planbase:secret@localhost:${port}`
    : `redis://planbase:secret@127.0.0.1:${port}`;
  return { port, busPort, url, admin, server, id: await admin.cluster('MYID') };
}

/** Adds a node to the cluster of another one. */
export async function meet(node: ClusterNode, other: ClusterNode): Promise<void> {
  await node.admin.call('CLUSTER', 'MEET', '127.0.0.1', other.port, other.busPort);
  const knows = async (a: ClusterNode, b: ClusterNode) =>
    String(await a.admin.cluster('NODES')).includes(b.id);
  await until('the nodes meet', 20_000, async () => (await knows(node, other)) && knows(other, node));
}

/** Starts a cluster with one shard. Returns its primary, then its replicas. */
export async function startCluster(replicaCount: number, tls?: Certificates): Promise<ClusterNode[]> {
  const primary = await startNode(tls);
  await primary.admin.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383);
  const nodes = [primary];
  while (nodes.length <= replicaCount) {
    const replica = await startNode(tls);
    for (const other of nodes) await meet(replica, other);
    await replica.admin.cluster('REPLICATE', primary.id);
    nodes.push(replica);
  }
  for (const { admin } of nodes) {
    await until('each node lists all others', 30_000, async () => {
      const [range] = await admin.cluster('SLOTS');
      return range?.length === nodes.length + 2 && (await admin.cluster('INFO')).includes('state:ok');
    });
  }
  return nodes;
}
