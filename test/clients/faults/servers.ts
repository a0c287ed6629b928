import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { $ } from 'bun';
import { atEnd, makeFolder } from '../../support/at-end.ts';
import { startIssuer } from '../../support/issuer.ts';
import { freePort } from '../../support/redis.ts';
import { startRole } from '../../support/role.ts';
import { until } from '../../support/until.ts';

/** Not the default one, whose example plans `fetch` would look for in Elasticsearch. */
export const org = 'faults.example';
/** Short, so that a brief outage makes writes fail. */
export const commitDeadlineMs = 500;

/** Starts a durable Redis and an API, which are all that clients need to copy plans. They are stopped `atEnd`. */
export async function startServers() {
  const issuer = await startIssuer(() => Response.json({ access_token: token, expires_in: 3_600 }));
  const token = await issuer.sign({ org, exp: Math.floor(Date.now() / 1_000) + 7_200 });
  const [folder, port] = [makeFolder(), `${freePort()}`];
  const callRedis = (...words: string[]) => $`redis-cli -h 127.0.0.1 -p ${port} ${words}`.text();
  const startRedis = async () => {
    const durable = [
      '--dir',
      folder,
      '--save',
      '',
      '--appendonly',
      'yes',
      '--auto-aof-rewrite-percentage',
      '0',
    ];
    const child = Bun.spawn(
      ['redis-server', '--bind', '127.0.0.1', '--port', port, ...durable, '--appendfsync', 'always'],
      { stdout: 'ignore' },
    );
    await until('Redis is ready', 60_000, async () => (await callRedis('ping')).startsWith('PONG'));
    return child;
  };
  const startApi = () =>
    startRole('api', {
      REDIS_URL: `redis://127.0.0.1:${port}`,
      // Required, but never used by the API.
      RABBITMQ_URL: `amqp://127.0.0.1:${freePort()}`,
      AUTH_ISSUER: issuer.url,
      COMMIT_DEADLINE_MS: `${commitDeadlineMs}`,
      SHUTDOWN_GRACE_MS: '0',
    });
  let redis = await startRedis();
  let api = await startApi();
  const stop = async () => {
    api.signal('SIGKILL');
    redis.kill('SIGKILL');
    await Promise.all([api.exited, redis.exited]);
  };
  atEnd(stop);
  // A ready API may still be reconnecting to Redis, and not every client retries.
  const isAnswering = async () => {
    const headers = { authorization: `Bearer ${token}` };
    for (const path of ['/readyz', '/v1/exports', '/v1/changes']) {
      const response = await fetch(`${api.url}${path}`, { headers });
      await response.bytes();
      if (!response.ok) return false;
    }
    return true;
  };

  return {
    issuer,
    token,
    /** Changes with each restart. */
    url: () => api.url,
    untilReady: () => until('the API is ready', 60_000, isAnswering),
    async empty() {
      await stop();
      rmSync(join(folder, 'appendonlydir'), { recursive: true });
      redis = await startRedis();
      api = await startApi();
    },
    async restartApi(signal: NodeJS.Signals) {
      api.signal(signal);
      await api.exited;
      api = await startApi();
    },
    async killRedis(ms: number) {
      redis.kill('SIGKILL');
      await Promise.all([redis.exited, Bun.sleep(ms)]);
      redis = await startRedis();
    },
    async freezeRedis(ms: number) {
      redis.kill('SIGSTOP');
      await Bun.sleep(ms);
      redis.kill('SIGCONT');
    },
    /** Lowers the memory limit until this share is in use. Above 0.9, the API takes no new plans; above 1, Redis does not. */
    async fillRedis(share: number) {
      const [, used] = /used_memory:(\d+)/.exec(await callRedis('info', 'memory'));
      await callRedis('config', 'set', 'maxmemory', `${Math.round(Number(used) / share)}`);
    },
    freeRedis: () => callRedis('config', 'set', 'maxmemory', '0'),
    callRedis,
  };
}
