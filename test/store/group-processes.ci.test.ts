/* An API process and `doctor` on three servers and Sentinels that accept only TLS and a password. */
import { expect } from 'bun:test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { $ } from 'bun';
import { groupSettings } from '../../src/store/sentinels/server.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { makeCertificates } from '../support/certificates.ts';
import { runCommand } from '../support/command.ts';
import { groupPath, groupTest } from '../support/group-path.ts';
import { scrape } from '../support/metrics.ts';
import { admin } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { freePort } from '../support/ports.ts';
import { toTlsOptions } from '../support/redis-cluster.ts';
import { endsWithTest } from '../support/redis-container.ts';
import { startApi } from '../support/role.ts';

const tls = makeCertificates();

/** Starts a server or a Sentinel. Returns a function that kills it. */
function start(folder: string, port: number, options: readonly string[]) {
  const command = ['redis-server', join(folder, 'redis.conf'), ...options, ...toTlsOptions(port, tls)];
  const child = Bun.spawn([...endsWithTest, ...command], { env: { PATH: groupPath }, stdout: 'ignore' });
  const kill = async () => {
    child.kill('SIGKILL');
    await child.exited;
  };
  atEnd(kill);
  return kill;
}

/** Writes a configuration file. Returns a function that starts Redis with it. */
function install(port: number, lines: readonly string[], options: readonly string[]) {
  const folder = makeFolder();
  const common = [`dir ${folder}`, 'bind 127.0.0.1', 'requirepass secret'];
  writeFileSync(join(folder, 'redis.conf'), [...common, ...lines].join('\n'));
  return () => start(folder, port, options);
}

groupTest('the API starts a new group, and it and doctor say which server a pause waits for', async () => {
  const [ports, sentinelPort] = [[freePort(), freePort(), freePort()], freePort()];
  const own = ['masterauth secret', 'replica-announce-ip localhost', 'appendonly yes', 'appendfsync always'];
  const locked = Object.entries(groupSettings).flatMap(([name, value]) => [`--${name}`, value]);
  const starts = ports.map((port, at) =>
    install(port, at === 0 ? own : [...own, `replicaof localhost ${ports[0]}`], locked),
  );
  const kills = starts.map((each) => each());
  const readInfo = () =>
    $`redis-cli --tls --cacert ${tls.ca} -h localhost -p ${ports[0]} --pass secret info`.quiet().text();
  await until('the replicas wait', 60_000, async () => /^slave1:/m.test(await readInfo()));
  const monitor = [
    'resolve-hostnames yes',
    'announce-hostnames yes',
    `monitor planbase localhost ${ports[0]} 1`,
    'auth-pass planbase secret',
  ];
  install(
    sentinelPort,
    monitor.map((line) => `sentinel ${line}`),
    ['--sentinel'],
  )();
  const env = {
    REDIS_URL: 'rediss://:secret@redis',
    REDIS_SENTINELS: `:secret@localhost:${sentinelPort}`,
    NODE_EXTRA_CA_CERTS: tls.ca,
  };
  const { url: base } = await startApi(env);
  const write = async () => (await call('POST', '/v1/plans', { body: planNumber(unique()), base })).status;
  const readPipeline = async () => (await fetch(`${base}/v1/pipeline`, { headers: admin })).json();
  await until('a write is confirmed', 60_000, async () => (await write()) === 201);

  const [second, third] = ports.slice(1).map((port) => `localhost:${port}`);
  await kills[1]();
  await until('the Pipeline view warns', 60_000, async () =>
    (await readPipeline()).durability.warnings.some((text) => text.includes(`Redis server ${second} (`)),
  );
  expect(await write()).toBe(201);

  await kills[2]();
  const waits = `It waits for ${[second, third].sort().join(' or ')}`;
  await until('the Pipeline view explains', 60_000, async () =>
    (await readPipeline()).detail.includes(waits),
  );
  expect((await scrape(base)).value('planbase_redis_awaited', { server: third })).toBe(1);
  const { lines } = await runCommand(['doctor', '--json'], env);
  expect(lines.map((line) => JSON.parse(line))).toContainEqual({
    part: 'redis',
    problem: expect.stringContaining(waits),
    fix: expect.stringContaining('redis.md#if-writes-pause'),
  });

  starts[2]();
  await until('writes resume', 60_000, async () => (await write()) === 201);
});
