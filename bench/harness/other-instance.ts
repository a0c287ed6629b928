import { join } from 'node:path';
import type { Place } from '../bench.ts';

/** What a benchmark needs of an instance to send it requests and count its CPU. */
export type Running = Pick<Place, 'apiUrl' | 'redisUrl' | 'elasticsearchUrl' | 'token' | 'processes'>;

/** Runs `./dev up` of another checkout, beside the benchmark's instance, so that its engines have its own settings. */
export async function startOtherInstance({ apiUrl, devEnv, started }: Place, root: string): Promise<Running> {
  // A test instance's ports start 100 above this.
  const portBase = new URL(apiUrl).port;
  const env = { ...devEnv, PLANBASE_INSTANCE: 'test', PLANBASE_PORT_BASE: portBase };
  const dev = (...args: string[]) => Bun.$`${join(root, 'dev')} ${args}`.env(env).text();
  await dev('down', '--purge');
  started.defer(async () => void (await dev('down', '--purge')));
  await dev('up', '--detach', '--engines', 'packages');
  const [settings, status, token] = [await dev('env'), await dev('status'), await dev('token')];
  const read = (name: string) => new RegExp(`^${name}=([^,\n]+)`, 'm').exec(settings)?.[1] ?? '';
  return {
    apiUrl: read('API_URL'),
    redisUrl: read('REDIS_URL'),
    elasticsearchUrl: read('ELASTICSEARCH_URLS'),
    token: token.trim(),
    processes: Array.from(status.matchAll(/^(\S+) +ready +(\d+)/gm), ([, name = '', pid]) => ({
      name,
      pid: Number(pid),
    })),
  };
}
