import { expect, setDefaultTimeout, test } from 'bun:test';
import { join } from 'node:path';
import { $ } from 'bun';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { makeCertificates } from '../support/certificates.ts';
import { runCommand } from '../support/command.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { freePort } from '../support/redis.ts';
import { startCluster, toTlsOptions } from '../support/redis-cluster.ts';
import { startTlsRabbitmq } from '../support/tls-rabbitmq.ts';
import { until } from '../support/until.ts';

setDefaultTimeout(180_000);
const tls = makeCertificates();
const [[primary, successor], rabbitmqUrl] = await Promise.all([startCluster(2, tls), startTlsRabbitmq(tls)]);
const trusting = { REDIS_URL: successor.url, RABBITMQ_URL: rabbitmqUrl, NODE_EXTRA_CA_CERTS: tls.ca };

/** Returns what doctor says about Redis and RabbitMQ, if it cannot connect. */
async function findUnreachable(env) {
  const { lines } = await runCommand(['doctor', '--json'], {
    ...trusting,
    RABBITMQ_MANAGEMENT_URL: '',
    ...env,
  });
  const findings = lines.map((line) => JSON.parse(line));
  expect(findings.map(({ part }) => part)).toContain('redis');
  return findings
    .map(({ problem }) => problem)
    .filter((problem) => problem?.includes('could not be checked'));
}

/** Starts a server that is in no cluster, and returns its port. */
async function startServer() {
  const port = freePort();
  const file = join(makeFolder(), 'server.conf');
  await Bun.write(file, `bind 127.0.0.1\nappendonly yes\nappendfsync always\ndir ${join(file, '..')}\n`);
  const server = Bun.spawn(['redis-server', file, ...toTlsOptions(port, tls)], {
    stdout: 'ignore',
  });
  atEnd(async () => {
    server.kill('SIGKILL');
    await server.exited;
  });
  return port;
}

test('doctor reaches a cluster and RabbitMQ with a private CA', async () => {
  expect(await findUnreachable({})).toEqual([]);
});

test('doctor reaches a single Redis with a private CA', async () => {
  const port = await startServer();
  expect(await findUnreachable({ REDIS_URL: `rediss://localhost:${port}` })).toEqual([]);
});

test("doctor's redis-cli commands work with a private CA", async () => {
  const env = { ...trusting, REDIS_URL: `rediss://localhost:${await startServer()}` };
  const { lines } = await runCommand(['doctor', '--json'], env);
  const { fix } = lines.map((line) => JSON.parse(line)).find(({ fix }) => fix?.includes('SET save'));
  expect(await $`sh -c ${fix}`.text()).toBe('OK\nOK\nOK\n');
});

test('refuses an unknown CA', async () => {
  const untrusting = { NODE_EXTRA_CA_CERTS: makeCertificates().ca };
  const remedy = 'certificate is signed by an unknown CA. Set NODE_EXTRA_CA_CERTS';
  const [problems, backup] = await Promise.all([
    findUnreachable(untrusting),
    runCommand(['backup', makeFolder()], { ...trusting, ...untrusting }),
  ]);
  expect(problems).toEqual([
    expect.stringContaining(`Redis's ${remedy}`),
    expect.stringContaining(`RabbitMQ's ${remedy}`),
  ]);
  expect(backup.errors).toContain(remedy);
});

test('refuses a certificate for another host', async () => {
  const byAddress = (url) => url.replace('localhost', '127.0.0.1');
  const env = { REDIS_URL: byAddress(primary.url), RABBITMQ_URL: byAddress(rabbitmqUrl) };
  expect(await findUnreachable(env)).toEqual([
    expect.stringContaining("Redis's certificate is for another host"),
    expect.stringContaining("RabbitMQ's certificate is for another host"),
  ]);
});

test('all roles follow a failover, and a backup is restored', async () => {
  const planbase = await startPlanbase(trusting);
  const plans = await planbase.createNew(5);
  await planbase.expectProjected(plans);

  primary.server.kill('SIGKILL');
  await successor.admin.cluster('FAILOVER', 'TAKEOVER');
  plans.push(...(await planbase.createNew(5)));
  await until('the API reads from the successor', 30_000, async () => Boolean(await planbase.pipeline()));
  await planbase.expectProjected(plans);

  const folder = makeFolder();
  expect(await planbase.run('backup', folder)).toMatchObject({ code: 0 });
  for (const role of Object.values(planbase.roles)) {
    await role.stop();
    expect(await role.exited).toBe(0);
  }
  await successor.admin.flushall();
  expect(await planbase.run('restore', folder)).toMatchObject({ code: 0 });
  await planbase.replace('api');
  for (const { objectId } of plans)
    expect((await planbase.request('GET', `/v1/plans/${objectId}`)).status).toBe(200);
});
