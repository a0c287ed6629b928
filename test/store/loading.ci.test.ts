/** Whatever starts Redis waits while it loads its data, but not while it hangs. */
import { expect, test } from 'bun:test';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { toEndpoints } from '../../local/endpoints.ts';
import { describeLoading, redisAnswers, redisParts, sendCommand } from '../../local/engines/redis.ts';
import { untilLoaded } from '../../local/external.ts';
import { openInstance } from '../../local/instance.ts';
import { SupervisedPart } from '../../local/supervisor/supervised-part.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';

const readyWithinMs = 4_000;
const own = openInstance('dev', {});
const folder = makeFolder();
const { store } = await startRedis(freePort(), undefined, ['--dir', folder]);
for (let key = 0; key < 2_000; key++) await store.redis.set(`${key}`, randomBytes(1_024));
await store.redis.save();

/** Starts a Redis that needs 100 seconds to load, unless it is told to `finish`. */
function startLoading() {
  const port = freePort();
  const url = `redis://127.0.0.1:${port}`;
  const instance = {
    ...own,
    hasReplicas: false,
    logFolder: makeFolder(),
    ports: { ...own.ports, redis: port },
  };
  const settings = `--port ${port} --bind 127.0.0.1 --key-load-delay 50000 --loading-process-events-interval-bytes 1024`;
  const command = ['redis-server', '--dir', folder, '--save', '', ...settings.split(' ')];
  const part = { ...redisParts(instance)[0], command, prepare: undefined, readyWithinMs, stopWithinMs: 100 };
  const progress = Promise.withResolvers<string>();
  const supervised = new SupervisedPart(part, instance, {
    stateChanged: ({ detail }) => detail && progress.resolve(detail),
    processChanged() {},
  });
  atEnd(() => supervised.stop());
  const outcome = supervised.start().then(
    () => 'ready',
    ({ message }) => message,
  );
  const finish = () => sendCommand(url, 10_000, 'CONFIG', 'SET', 'key-load-delay', '0');
  return { port, url, supervised, outcome, progress: progress.promise, finish };
}

/** Runs the health check of a Compose file. */
async function checkHealth(file: string, port: number): Promise<number> {
  const { services } = Bun.YAML.parse(await Bun.file(join(import.meta.dir, '../../compose', file)).text());
  const script = (services.redis2 ?? services.redis).healthcheck.test[1]
    .replace(/^export REDISCLI_AUTH=.*/, '')
    .replaceAll('$$', '$')
    .replace('redis-cli', `redis-cli -p ${port}`);
  return await Bun.spawn(['sh', '-c', script], { stderr: 'ignore' }).exited;
}

const composeFiles = ['compose.yml', 'redis-replicas.yml', 'dev.yml'];

test('the supervisor, a start with REDIS_URL, and Compose wait for a Redis that loads', async () => {
  const { port, url, outcome, progress, finish } = startLoading();
  expect(await progress).toMatch(/^loading its data \(\d+%\)$/);
  const said: string[] = [];
  const external = untilLoaded(toEndpoints(own, { REDIS_URL: url }), (text) => said.push(text));
  const isAnswering = external.then(() => redisAnswers(url, 10_000));
  const checks = Promise.all(composeFiles.map((file) => checkHealth(file, port)));
  await Bun.sleep(readyWithinMs);
  await until('the start says that it waits', 30_000, async () => said.length > 0);
  expect(await describeLoading(url, 10_000)).toBeDefined();
  await finish();
  expect(await Promise.all([outcome, isAnswering, checks])).toEqual(['ready', true, [0, 0, 0]]);
  expect(said).toEqual(['Waiting for Redis to load its data …']);
});

test('the supervisor, a start with REDIS_URL, and Compose give up on a Redis that hangs while it loads', async () => {
  const { port, url, supervised, outcome, progress } = startLoading();
  await progress;
  const external = untilLoaded(toEndpoints(own, { REDIS_URL: url }), () => {});
  await supervised.signal('SIGSTOP');
  expect(await Promise.all(composeFiles.map((file) => checkHealth(file, port)))).toEqual([1, 1, 1]);
  expect(await outcome).toStartWith('redis was not ready within 4 s.');
  await external;
});
