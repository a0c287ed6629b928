import { existsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join } from 'node:path';
import { RedisClient } from 'bun';
import { describeTooOld, groupSettings } from '../../src/store/sentinels/server.ts';
import type { Instance } from '../instance.ts';
import type { Part } from '../part.ts';
import type { PortName } from '../ports.ts';
import { asEngineUser, makeEngineFolder, writeEngineFile } from './user.ts';

/** The servers of a Redis with replicas. The first one has the data of an instance that had none before. */
export const servers = [
  { name: 'redis-1', folder: 'redis', port: 'redis' },
  { name: 'redis-2', folder: 'redis-2', port: 'redis2' },
  { name: 'redis-3', folder: 'redis-3', port: 'redis3' },
] as const;
export const sentinels = [
  { name: 'sentinel-1', port: 'sentinel1' },
  { name: 'sentinel-2', port: 'sentinel2' },
  { name: 'sentinel-3', port: 'sentinel3' },
] as const;

export function redisParts(instance: Instance): Part[] {
  if (instance.hasReplicas) return replicatedParts(instance);
  const folder = join(instance.engineFolder, 'redis');
  const prepare = async () => void makeEngineFolder(instance, 'redis');
  return [toPart(instance, 'redis', 'redis', { command: redisCommand(instance, folder), prepare })];
}

function toPart(
  { ports }: Instance,
  name: string,
  port: PortName,
  { command, ...more }: Partial<Part> & Pick<Part, 'command'>,
): Part {
  return {
    name,
    kind: 'engine',
    ports: [port],
    command: asEngineUser(command),
    // Redis 8 refuses to start if the shell names a locale that is not installed, as it often does over SSH.
    env: { LC_ALL: 'C' },
    readyWithinMs: 60_000,
    stopWithinMs: 15_000,
    probe: () => redisAnswers(`redis://127.0.0.1:${ports[port]}`),
    readProgress: () => describeLoading(`redis://127.0.0.1:${ports[port]}`),
    ...more,
  };
}

/**
 * A primary, two replicas and three Sentinels. Sentinels store in the files of all servers which one is the primary, so
 * each file is written only once.
 */
function replicatedParts(instance: Instance): Part[] {
  const { ports, engineFolder } = instance;
  const withFile = (folder: string, lines: readonly string[], ...options: readonly string[]) => {
    const file = join(engineFolder, folder, 'server.conf');
    return {
      command: ['redis-server', file, ...options],
      async prepare() {
        makeEngineFolder(instance, folder);
        if (!existsSync(file)) writeEngineFile(file, `${lines.join('\n')}\n`);
      },
    };
  };
  return [
    ...servers.map(({ name, port, folder }) => {
      const settings = {
        ...redisSettings(instance, join(engineFolder, folder)),
        port: ports[port],
        'repl-backlog-size': '256mb',
      };
      const lines = [
        ...Object.entries(settings).map(([key, value]) => `${key} ${quote(String(value))}`),
        // Own users for Sentinels and replicas, so that a test can cut off each from a server.
        ...['sentinel', 'replica'].map((user) => `user ${user} on >${user} ~* &* +@all`),
        'client-output-buffer-limit replica 1gb 0 0',
        'masteruser replica',
        'masterauth replica',
        ...(port === 'redis' ? [] : [`replicaof 127.0.0.1 ${ports.redis}`]),
      ];
      const { command, prepare } = withFile(folder, lines, ...toArguments(groupSettings));
      // The Sentinels need this time to replace a primary that has crashed.
      return toPart(instance, name, port, {
        command: ['sh', '-c', 'sleep 3; exec "$@"', 'sh', ...command],
        prepare,
      });
    }),
    ...sentinels.map(({ name, port }) => {
      const lines = [
        `port ${ports[port]}`,
        'bind 127.0.0.1',
        `dir ${quote(join(engineFolder, name))}`,
        `sentinel monitor planbase 127.0.0.1 ${ports.redis} 2`,
        'sentinel auth-user planbase sentinel',
        'sentinel auth-pass planbase sentinel',
        'sentinel down-after-milliseconds planbase 1500',
        'sentinel failover-timeout planbase 5000',
      ];
      return toPart(instance, name, port, {
        ...withFile(name, lines, '--sentinel'),
        needs: servers.map((server) => server.name),
        probe: () => sentinelIsReady(`redis://127.0.0.1:${ports[port]}`),
      });
    }),
  ];
}

/** Returns why the `redis-server` on a PATH cannot run with Sentinels; undefined if it can. */
export function describeUnfitRedis(path: string | undefined): string | undefined {
  const program = Bun.which('redis-server', { PATH: path ?? '' });
  if (program === null) return 'There is no redis-server.';
  const printed = Bun.spawnSync([program, '--version']).stdout.toString();
  const [, version] = /v=(\S+)/.exec(printed) ?? [];
  return describeTooOld(`${printed.startsWith('Valkey') ? 'valkey' : 'redis'}_version:${version}`);
}

/** For a value in a configuration file, such as a path with a space. */
const quote = (value: string) => `"${value.replace(/["\\]/g, '\\$&')}"`;

/** Returns the command line. */
export function redisCommand(instance: Instance, folder: string): string[] {
  return ['redis-server', ...toArguments(redisSettings(instance, folder))];
}

const toArguments = (settings: Readonly<Record<string, string>>) =>
  Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);

/** Every write is on disk before it is acknowledged, and nothing is evicted. */
function redisSettings({ ports }: Instance, folder: string): Record<string, string> {
  return {
    port: String(ports.redis),
    bind: '127.0.0.1',
    dir: folder,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
    'maxmemory-policy': 'noeviction',
    // The other engines and the processes need the other half.
    maxmemory: String(Math.floor(totalmem() / 2)),
  };
}

/** Whether Redis executes commands, which it does not while it loads its data. */
export async function redisAnswers(url: string, connectionTimeout = 1_000): Promise<boolean> {
  return (await sendCommand(url, connectionTimeout, 'PING')) === 'PONG';
}

/** Returns undefined unless Redis is loading its data. */
export async function describeLoading(url: string, connectionTimeout = 1_000): Promise<string | undefined> {
  const info = String(await sendCommand(url, connectionTimeout, 'INFO', 'persistence'));
  if (!/^loading:1/m.test(info)) return undefined;
  const [, percent = '0'] = /^loading_loaded_perc:(\d+)/m.exec(info) ?? [];
  return `loading its data (${percent}%)`;
}

/** Whether a Sentinel knows the replicas, which takes it up to ten seconds. Before, it replaces no primary. */
async function sentinelIsReady(url: string): Promise<boolean> {
  const replicas = await sendCommand(url, 1_000, 'SENTINEL', 'REPLICAS', 'planbase');
  return Array.isArray(replicas) && replicas.length >= servers.length - 1;
}

/** Sends one command over a connection of its own. */
export async function sendCommand(
  url: string,
  connectionTimeout: number,
  command: string,
  ...args: string[]
): Promise<unknown> {
  const client = new RedisClient(url, { autoReconnect: false, connectionTimeout, maxRetries: 0 });
  try {
    await client.connect();
    return await client.send(command, args);
  } finally {
    client.close();
  }
}
