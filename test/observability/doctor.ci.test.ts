import { expect, test } from 'bun:test';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { $ } from 'bun';
import { redisAnswers } from '../../local/engines/redis.ts';
import { openSearch } from '../../src/es/client.ts';
import { mappingHash } from '../../src/es/generation.ts';
import { checkElasticsearch } from '../../src/maintenance/doctor/check-elasticsearch.ts';
import type { Finding, Note } from '../../src/maintenance/doctor/finding.ts';
import { Names } from '../../src/names.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { blockIndex, send } from '../support/indices.ts';
import { elasticsearch, token, until } from '../support/planbase.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { makeRenewableCa, startTlsFront } from '../support/renewable-ca.ts';
import { manage } from '../support/vhost.ts';

const folder = makeFolder();
const port = freePort();
const file = join(folder, 'redis.conf');
const included = join(folder, 'included.conf');
await writeFile(included, 'maxmemory-policy allkeys-lru\nno-appendfsync-on-rewrite yes\n');
await writeFile(file, `port ${port}\nbind 127.0.0.1\ndir ${folder}\ninclude ${included}\n`);
async function serve() {
  const server = Bun.spawn(['redis-server', file], { stdout: 'ignore' });
  await until('Redis answers', 60_000, () => redisAnswers(`redis://127.0.0.1:${port}`));
  return server;
}
let redis = await serve();
atEnd(async () => {
  redis.kill('SIGKILL');
  await redis.exited;
});
/** This Redis has the default settings, and bad ones in a file that its own includes. */
const env = { REDIS_URL: `redis://127.0.0.1:${port}` };

async function run(args: readonly string[], more = {}): Promise<{ findings: Finding[]; notes: string[] }> {
  const { code, lines, errors } = await runCommand(['doctor', '--json', ...args], { ...env, ...more });
  // The command prints them.
  const found = lines.map((line) => JSON.parse(line) as Finding | Note);
  const findings = found.filter((each) => 'fix' in each);
  expect([code, errors]).toEqual([findings.length === 0 ? 0 : 1, '']);
  return { findings, notes: found.flatMap((each) => ('note' in each ? [each.note] : [])) };
}

const findAll = async (args: readonly string[] = [], more = {}) => (await run(args, more)).findings;

test('the commands of findings about Redis fix it, also for its next start', async () => {
  const isAboutRedis = ({ fix }: Finding) => fix.includes('redis-cli');
  const findings = (await findAll()).filter(isAboutRedis);
  const fixes = findings.map(({ fix }) => fix).join('\n');
  for (const name of ['appendonly', 'appendfsync', 'maxmemory', 'maxmemory-policy'])
    expect(fixes).toContain(` ${name} `);
  // The snapshots are needed until there is an append-only file.
  expect(fixes).not.toContain(' save ');
  // Some problems show only when others are solved.
  for (let left = findings; left.length > 0; left = (await findAll()).filter(isAboutRedis)) {
    for (const { fix } of left) expect(await $`sh -c ${fix}`.text()).toEndWith('OK\n');
    await until('the append-only file is written', 60_000, async () =>
      /aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0/.test(await $`redis-cli -p ${port} INFO`.text()),
    );
  }
  expect(await $`redis-cli -p ${port} CONFIG GET save`.text()).toBe('save\n\n');
  // Less than an empty Redis uses.
  await $`redis-cli -p ${port} CONFIG SET maxmemory 100kb && redis-cli -p ${port} CONFIG REWRITE`.quiet();
  const [full] = (await findAll()).filter(isAboutRedis);
  expect(full.fix).toContain('With Compose, raise REDIS_MEMORY');
  const [command] = /redis-cli .*/.exec(full.fix);
  expect(await $`sh -c ${command.replace('SIZE', '2gb')}`.text()).toBe('OK\nOK\nOK\n');
  await $`redis-cli -p ${port} SHUTDOWN`;
  await redis.exited;
  redis = await serve();
  expect((await findAll()).filter(({ part }) => part === 'redis')).toEqual([]);
});

test('finds a database that Redis refuses, and names the URL of the store', async () => {
  const findings = await findAll([], { REDIS_URL: `${env.REDIS_URL}/16` });
  expect(findings.filter(({ problem }) => problem.includes('refuses the database'))).toMatchObject([
    { part: 'redis', fix: expect.stringContaining(`set REDIS_URL to ${env.REDIS_URL}/0`) },
  ]);
});

test('finds an index that a full disk has made read-only, and opens it again despite a private CA', async () => {
  const ca = makeRenewableCa('own');
  const caFile = join(folder, "the cluster's CA.crt");
  await writeFile(caFile, ca.pem);
  const { url } = await startTlsFront(elasticsearch, ca.server);
  const secured = { ELASTICSEARCH_URLS: url, NODE_EXTRA_CA_CERTS: caFile };
  const { scope, history } = new Names('doctor');
  await send('PUT', `/${history}`);
  await blockIndex(history);
  const findBlocked = async () =>
    (await findAll([], { NAME_PREFIX: scope, ...secured })).filter(({ problem }) =>
      problem.includes('is blocking writes'),
    );
  const [blocked] = await findBlocked();
  expect(blocked?.problem).toStartWith(history);
  await $`sh -c ${/curl .*/.exec(blocked?.fix ?? '')?.[0] ?? ''}`.quiet();
  expect(await findBlocked()).toEqual([]);
  await send('DELETE', `/${history}`);
});

test('finds a forgotten rebuild, and a missing template only after the first start', async () => {
  const { scope, plans } = new Names('outdated');
  const index = `${plans}-1`;
  const describe = async () => JSON.stringify(await findAll([], { NAME_PREFIX: scope }));
  expect(await describe()).not.toMatch(/template|rebuild/);
  await send('PUT', `/${index}`, { aliases: { [plans]: {} }, mappings: { _meta: { hash: 'earlier' } } });
  try {
    expect(await describe()).toMatch(/planbase rebuild.*no index template/);
    await send('PUT', `/${index}/_mapping`, { _meta: { hash: mappingHash } });
    expect(await describe()).not.toContain('rebuild');
  } finally {
    await send('DELETE', `/${index}`);
  }
});

test('finds unwatched disks and engines that do not respond', async () => {
  const management = process.env['RABBITMQ_MANAGEMENT_URL'] ?? '';
  const { findings, notes } = await run(['--rabbitmq-management', management]);
  expect(findings.map(({ part }) => part)).not.toContain('rabbitmq');
  const problems = findings.map(({ problem }) => problem).join('\n');
  const settings = await send('GET', '/_cluster/settings?include_defaults=true&flat_settings=true');
  const isUnwatched = JSON.stringify(settings).includes('disk.threshold_enabled":"false"');
  expect(problems.includes('Elasticsearch does not monitor disk space')).toBe(isUnwatched);
  // One node works, so its missing copies need no action. Long tests have three.
  expect(problems).not.toContain('copies');
  const health = await send('GET', '/_cluster/health');
  expect(notes.some((note) => note.includes('There is one node'))).toBe(health.number_of_nodes === 1);

  const url = `127.0.0.1:${freePort()}`;
  const missing = {
    ELASTICSEARCH_URLS: `http://${url}`,
    RABBITMQ_URL: `amqp://${url}`,
    AUTH_ISSUER: `http://${url}`,
  };
  const unreachable = await findAll([], missing);
  expect(unreachable.filter(({ problem }) => problem.includes(' be ')).map(({ part }) => part)).toEqual(
    expect.arrayContaining(['rabbitmq', 'elasticsearch', 'issuer']),
  );
  expect(JSON.stringify(unreachable)).not.toContain('password');
});

test('does not advise more nodes for a full disk, because the history has one shard', async () => {
  // The proxy reports a watermark that no disk meets. Setting one would disturb the other tests.
  const disk = 'cluster.routing.allocation.disk';
  const transient = { [`${disk}.threshold_enabled`]: 'true', [`${disk}.watermark.low`]: '1000pb' };
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch({ url, method }) {
      const { pathname, search } = new URL(url);
      const real = await fetch(elasticsearch + pathname + search, { method });
      const body =
        pathname === '/_cluster/settings'
          ? JSON.stringify({ ...(await real.json()), transient })
          : await real.text();
      const headers = { 'content-type': 'application/json', 'x-elastic-product': 'Elasticsearch' };
      return new Response(body, { status: real.status, headers });
    },
  });
  const found = await checkElasticsearch(
    openSearch([proxy.url.href], 60_000, new Names('full')),
    proxy.url.href,
    false,
  );
  expect(found).toContainEqual({
    part: 'elasticsearch',
    problem: expect.stringMatching(/^The disk on /),
    fix: expect.stringMatching(/^Enlarge the disk.* More nodes do not spread the history/),
  });
});

test('tells a refused password from an engine that does not respond', async () => {
  const withWrongPassword = (url) =>
    Object.assign(new URL(url), { username: 'planbase', password: 'outdated' }).href;
  const own = await startRedis();
  // The instance's Elasticsearch has no users, so a proxy refuses in its place.
  using proxy = Bun.serve({ hostname: '127.0.0.1', port: 0, fetch: () => new Response('', { status: 401 }) });
  const findings = await findAll(
    ['--rabbitmq-management', withWrongPassword(process.env['RABBITMQ_MANAGEMENT_URL'])],
    {
      REDIS_URL: withWrongPassword(own.url),
      RABBITMQ_URL: withWrongPassword(process.env['RABBITMQ_URL']),
      ELASTICSEARCH_URLS: withWrongPassword(proxy.url),
    },
  );
  const refused = findings.filter(({ problem }) => problem.includes('refuses the user or password'));
  expect(refused.map(({ fix }) => /^Correct the credentials in (\S+)\./.exec(fix)[1])).toEqual([
    'REDIS_URL',
    'RABBITMQ_URL',
    '--rabbitmq-management',
    'ELASTICSEARCH_URLS',
  ]);
  expect(JSON.stringify(findings)).not.toContain('outdated');
});

test('says why the management API refuses a user, or that it shows none of the queues', async () => {
  const url = Object.assign(new URL(process.env['RABBITMQ_MANAGEMENT_URL']), {
    username: 'onlooker',
    password: 'secret',
  });
  const describeWith = async (tags: string) => {
    await manage('PUT', 'users/onlooker', { password: 'secret', tags });
    const { findings, notes } = await run([], { RABBITMQ_MANAGEMENT_URL: url.href });
    expect(findings.map(({ part }) => part)).not.toContain('rabbitmq');
    return notes.filter((note) => note.includes('queues were not checked')).join();
  };
  atEnd(() => manage('DELETE', 'users/onlooker'));
  expect(await describeWith('management')).toMatch(/returned 401 "Not monitor user".* the tag monitoring/);
  expect(await describeWith('monitoring')).toContain('has permissions on its virtual host');
});

test('checks the queues of a local instance without an option, and says so when it cannot', async () => {
  const check = async (more: object) => {
    const { findings, notes } = await run([], more);
    return {
      findings: findings.filter(({ part }) => part === 'rabbitmq'),
      isChecked: !notes.some((note) => note.includes('queues were not checked')),
    };
  };
  expect(await check({})).toEqual({ findings: [], isChecked: true });
  const unreachable = { RABBITMQ_MANAGEMENT_URL: `http://127.0.0.1:${freePort()}` };
  expect(await check(unreachable)).toEqual({ findings: [], isChecked: false });
});

test('says what the API accepts of a token', async () => {
  const ofIssuer = async (value: string) =>
    (await findAll(['--token', value])).filter(({ part }) => part === 'issuer').map(({ problem }) => problem);
  const { notes } = await run(['--token', await token()]);
  expect(notes).toContainEqual(expect.stringMatching(/accepted, with plans:.* organization example\.com\./));
  expect(await ofIssuer('abc')).toEqual([expect.stringContaining('The token is rejected')]);
  const other = { AUTH_ORG_CLAIM: 'tenant' };
  const found = await findAll(['--token', await token()], other);
  expect(found.find(({ part }) => part === 'issuer')?.fix).toContain('AUTH_ORG_CLAIM');
});
