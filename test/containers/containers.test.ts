import { afterAll, beforeAll, expect, test } from 'bun:test';
import { appendFileSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import queries from '../../examples/seed-queries.json' with { type: 'json' };
import { toCollectorVariables } from '../../src/config/collector.ts';
import { settings } from '../../src/config/settings.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { planNumber } from '../support/plans.ts';
import { until } from '../support/until.ts';
import { readExamples, toPattern } from '../tutorial/examples.ts';
import {
  composeRoot,
  countSampleHits,
  describeInstallation,
  request,
  rootUrls,
  whileAttached,
} from './development.ts';
import { type Engine, startEngine } from './engine.ts';
import { silenceNameServer } from './name-server.ts';
import { signIn } from './sign-in.ts';
import { buildImages, compose, composeFiles, placeClone, placeProject, variables } from './stack.ts';

/*
 * Runs the compose files and the project's images on a separate Docker Engine. stack.ts has the differences from a
 * user's machine.
 */
const tar = process.env['CONTAINERS_ROOT'] ?? '';
const { ELASTIC_VERSION = '', ES_MEMORY = '', ES_HEAP = '' } = variables;
const overrides = { ELASTIC_VERSION, ES_MEMORY, ES_HEAP };
let engine: Engine;

beforeAll(async () => {
  engine = await startEngine(tar);
  await placeProject(engine);
  await buildImages(engine, tar);
});
afterAll(() => engine?.stop());

/** Runs a script of this folder as a client, which can only use the published ports. */
async function runClient(script: string): Promise<string> {
  const secret = readFileSync(join(engine.root, 'planbase/compose/secrets/issuer_client_secret'), 'utf8');
  return engine.runOutside([process.execPath, join(import.meta.dir, script), secret.trim()]);
}

const doMainJob = (): Promise<string> => runClient('main-job.ts');

const runCommand = (...command: readonly string[]): Promise<string> =>
  compose(engine, 'run', '--rm', '--volume', '/files:/files', 'cli', ...command);

interface Container {
  readonly Name: string;
  readonly Service: string;
  readonly Health: string;
  readonly State: string;
}

/** Returns the running containers, by `docker compose ps`. */
async function running(): Promise<Container[]> {
  const lines = (await compose(engine, 'ps', '--format', 'json')).trim().split('\n');
  return lines.filter(Boolean).map((line) => JSON.parse(line));
}

const inspect = async (name: string, what: string): Promise<string> =>
  (await engine.run(['docker', 'inspect', '--format', `{{${what}}}`, name])).trim();

interface Service {
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly image: string;
  readonly command?: readonly string[] | null;
}

/** Returns the services of compose files without the override. */
async function services(...files: readonly string[]): Promise<Readonly<Record<string, Service>>> {
  const config = ['--profile', '*', 'config', '--format', 'json'];
  const text = await composeFiles(engine, files, config, { AUTH_ISSUER: 'https://login.example' });
  return JSON.parse(text).services;
}

test('the compose files are valid, together and separately', async () => {
  const names = async (...files: string[]) => Object.keys(await services(...files)).sort();
  const elasticsearch = ['certificates', 'elasticsearch-users', 'es01', 'es02', 'es03', 'kibana'];
  expect(await names('es-cluster.yml')).toEqual(elasticsearch);
  const all = await names('es-cluster.yml', 'compose.yml', 'rabbitmq-cluster.yml', 'redis-replicas.yml');
  expect(all).toEqual(
    expect.arrayContaining([...elasticsearch, 'api', 'relay', 'rabbitmq', 'rabbitmq2', 'rabbitmq3']),
  );
  expect(all).toEqual(
    expect.arrayContaining(['redis', 'redis2', 'redis3', 'sentinel1', 'sentinel2', 'sentinel3']),
  );
});

test('the Dockerfile passes hadolint', () => {
  const hadolint = join(process.env['PYTHON_TOOLS'] ?? '', 'hadolint');
  const { exitCode, stdout } = Bun.spawnSync([hadolint, join(import.meta.dir, '..', '..', 'Dockerfile')]);
  expect([exitCode, stdout.toString()]).toEqual([0, '']);
});

test("the image's files take at most 55 MB, and include the page of its sources", async () => {
  const run = (program: string, ...args: string[]) =>
    engine.run(['docker', 'run', '--rm', '--read-only', '--entrypoint', program, 'planbase', ...args]);
  expect(Number.parseInt(await run('du', '--summarize', '--bytes', '/app'), 10)).toBeLessThan(55e6);
  const hash = "(await import('./src/lib/page-sources.ts')).hashPageSources('.')";
  const built = JSON.parse(await run('cat', 'web/generated/hash.json'));
  expect(await run('bun', '--print', hash)).toBe(`${built}\n`);
});

test('alert rules are valid and pass their tests', async () => {
  const rules = '/planbase/compose/observability/alerts';
  expect(await engine.run(['promtool', 'check', 'rules', `${rules}.yml`])).toContain('SUCCESS');
  expect(await engine.run(['promtool', 'test', 'rules', `${rules}.test.yml`])).toContain('SUCCESS');
});

test('every setting in .env reaches every container of Planbase', async () => {
  const file = join(engine.root, 'planbase/compose/.env');
  const original = readFileSync(file, 'utf8');
  const all = Object.values(settings);
  const added = Object.fromEntries(all.filter((each) => !each.isRequired).map(({ name }) => [name, 'given']));
  const lines = Object.keys(added).map((name) => `${name}=given\n`);
  writeFileSync(file, original + lines.join(''));
  const found = await services('es-cluster.yml', 'compose.yml').finally(() => writeFileSync(file, original));
  for (const name of ['api', 'relay', 'search-consumer', 'history-consumer', 'cli']) {
    const environment = found[name]?.environment ?? {};
    expect(environment).toMatchObject({
      ...added,
      API_HOST: '0.0.0.0',
      API_PORT: '8080',
      HEALTH_PORT: '8080',
    });
    const required = all.filter(({ isRequired }) => isRequired).map((each) => each.name);
    expect(required.filter((each) => !environment[each] && !environment[`${each}_FILE`])).toEqual([]);
  }
  // The image sets those of the other roles.
  expect(found['api']?.environment).toMatchObject(toCollectorVariables('api'));
});

test('the Elasticsearch nodes form a cluster', async () => {
  const found = await services('es-cluster.yml');
  for (const node of ['es01', 'es02', 'es03']) {
    expect(found[node]?.image).toMatch(/elasticsearch:9\./);
    expect(found[node]?.environment).toMatchObject({
      'node.name': node,
      'discovery.seed_hosts': 'es01,es02,es03',
      'cluster.initial_master_nodes': 'es01,es02,es03',
      'xpack.security.enabled': 'true',
    });
  }
});

test('Elasticsearch needs nothing of the host, unless an optional file asks for it', async () => {
  const read = async (...files: string[]) => {
    const { es01, es02, es03 } = await services('es-cluster.yml', ...files);
    return [es01, es02, es03].map(({ environment, ulimits }) => [
      environment['node.store.allow_mmap'],
      environment['bootstrap.memory_lock'],
      ulimits.memlock?.hard,
    ]);
  };
  expect(await read()).toEqual(Array(3).fill(['false', undefined, undefined]));
  expect(await read('es-memory-maps.yml', 'es-memory-lock.yml')).toEqual(Array(3).fill(['true', 'true', -1]));
});

test('only one service builds each image', async () => {
  const all = await services('es-cluster.yml', 'compose.yml', 'dev-issuer.yml');
  const built = Object.values(all).filter(({ build }) => build);
  expect(built.map(({ image }) => image)).toEqual(['planbase:latest', 'planbase-issuer:latest']);
});

test("a health check that comes before RabbitMQ's start leaves a cookie that it can read", async () => {
  const { rabbitmq, rabbitmq2 } = await services('es-cluster.yml', 'compose.yml', 'rabbitmq-cluster.yml');
  expect(rabbitmq2.healthcheck.test).toEqual(rabbitmq.healthcheck.test);
  const script = `${rabbitmq.healthcheck.test.slice(1).join(' ')} >&2; stat --format %U ~/.erlang.cookie`;
  expect(await engine.run(['docker', 'run', '--rm', '--entrypoint=sh', rabbitmq.image, '-c', script])).toBe(
    'rabbitmq\n',
  );
});

test("a Redis with data gets replicas, fails over without the host's DNS, and starts again after a stop", async () => {
  await using _nameServer = await silenceNameServer(engine);
  const replicated = (...args: string[]) =>
    composeFiles(engine, ['es-cluster.yml', 'compose.yml', 'redis-replicas.yml'], args);
  const ask = (service: string, command: string) =>
    replicated(
      'exec',
      '--no-TTY',
      service,
      'sh',
      '-c',
      `REDISCLI_AUTH=$(cat /run/secrets/redis_password) redis-cli ${command}`,
    );
  const servers = ['redis', 'redis2', 'redis3'];
  const sentinels = ['sentinel1', 'sentinel2', 'sentinel3'];
  // No Planbase process runs here to do this.
  const allowCopies = () => ask('redis', 'config set repl-diskless-sync-delay 0');
  try {
    await compose(engine, 'up', '--detach', '--wait', 'redis');
    await ask('redis', 'set kept yes');
    await replicated('up', '--detach', '--wait', ...sentinels);
    await allowCopies();
    for (const server of servers)
      await until(`${server} has the data`, 60_000, async () => (await ask(server, 'get kept')) === 'yes\n');
    for (const sentinel of sentinels)
      await until(`${sentinel} knows the others`, 60_000, async () =>
        (await ask(sentinel, '-p 26379 sentinel ckquorum planbase')).startsWith('OK 3'),
      );
    await replicated('stop', 'redis');
    await until('a replica is the primary', 90_000, async () =>
      /^redis[23]$/m.test(await ask('sentinel1', '-p 26379 sentinel get-master-addr-by-name planbase')),
    );
    await replicated('start', 'redis');
    await until('the primary is a replica', 120_000, async () =>
      (await ask('redis', 'role')).startsWith('slave'),
    );
    await replicated('stop');
    await replicated('up', '--detach', '--wait', ...sentinels);
    for (const server of servers)
      await until(`${server} has the data`, 60_000, async () => (await ask(server, 'get kept')) === 'yes\n');
  } finally {
    await replicated('down', '--volumes', '--timeout', '0');
  }
});

test('three RabbitMQ nodes form their cluster again after down', async () => {
  const clustered = (...args: string[]) =>
    composeFiles(engine, ['es-cluster.yml', 'compose.yml', 'rabbitmq-cluster.yml'], args);
  const nodes = ['rabbitmq', 'rabbitmq2', 'rabbitmq3'];
  const startCluster = async () => {
    await clustered('up', '--detach', '--wait', ...nodes);
    const status = ['gosu', 'rabbitmq', 'rabbitmqctl', 'cluster_status', '--formatter=json'];
    return JSON.parse(await clustered('exec', '--no-TTY', 'rabbitmq', ...status)).running_nodes.sort();
  };
  const members = nodes.map((node) => `rabbit@${node}`);
  try {
    expect(await startCluster()).toEqual(members);
    await clustered('down');
    expect(await startCluster()).toEqual(members);
  } finally {
    await clustered('down', '--volumes', '--timeout', '0');
  }
});

/** Pastes lines into an interactive zsh, as on a Mac, in which # begins no comment. */
async function paste(lines: string): Promise<string> {
  const input = join(engine.root, 'tmp/pasted');
  writeFileSync(input, `cd /planbase\n${lines}\n`);
  return engine.run(['zsh', '--no-rcs', '--interactive', '--no-zle', '--no-monitor'], {
    env: overrides,
    input,
  });
}

test("with --engines compose, the README's lines, the commands and signing in work", async () => {
  const api = 'http://127.0.0.1:17480';
  // On Linux, root keeps an instance's data elsewhere if others cannot enter the checkout. The next test would then look
  // for it in the wrong place, because it poses as macOS.
  await engine.run(['chmod', 'o+x', '/planbase']);
  expect(await paste('./dev up --engines compose --detach')).toContain(`${api}/explore`);
  for (const example of readExamples(readFileSync('README.md', 'utf8')))
    expect(await paste(example.commands)).toMatch(toPattern(example));
  if (hasQuotes) expect(await paste('./dev quote --zip 77004 --age 40')).toContain(`from Planbase at ${api}`);
  expect(await paste('./dev env')).toContain(`API_URL=${api}\n`);
  expect(await signIn(engine, api)).toBe('200');
  // It reaches the engines at their published ports.
  await paste('./dev audit');
  expect(await paste('./dev stop relay && ./dev status')).toMatch(/^relay +stopped/m);
  expect(await paste('./dev start relay && ./dev status')).toMatch(/^relay +ready .* ok/m);
  expect(await paste('./dev up')).toContain('Already running');
  await expect(paste('./dev up --engines packages')).rejects.toThrow('has data from compose');
  expect(await running()).toEqual([]);
  expect(await paste('./dev down')).toBe('Stopped.\n');
  await expect(paste('./dev status')).rejects.toThrow('is not running');
});

test('told that this is macOS, and with no program but Docker, up finds its plans, and Ctrl-C stops it', async () => {
  writeFileSync(
    join(engine.root, 'darwin.ts'),
    "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  );
  await paste('mkdir -p /only && ln -sf /usr/bin/docker /only');
  const dev = 'env PATH=/only /images/bun --preload=/darwin.ts /planbase/cli/main.ts';
  const read = (name: string) => readFileSync(join(engine.root, 'tmp', name), 'utf8');
  const up = engine.run(['sh', '-c', `echo $$ > /tmp/pid; exec setsid ${dev} up > /tmp/up`], {
    env: overrides,
  });
  await Promise.race([
    up,
    until('up follows the logs', 600_000, async () => read('up').includes('Following')),
  ]);
  expect(read('up')).toContain('was already there');
  expect(await paste(`${dev} status`)).toMatch(/^es01 +ready +- +17490 +ok/m);
  await engine.run(['kill', '-INT', '--', `-${read('pid').trim()}`]);
  await up;
  expect(await paste(`${dev} down --purge`)).toBe('Nothing was running, data removed.\n');
  expect(await engine.run(['docker', 'volume', 'ls', '--quiet'])).toBe('');
});

test('./dev up runs the engines as containers and removes them', async () => {
  const dev = (args: readonly string[], env = {}) =>
    engine.run(['/images/bun', '/planbase/cli/main.ts', ...args], { env: { ...overrides, ...env } });
  const containers = async () =>
    (await engine.run(['docker', 'ps', '--all', '--format', '{{.Names}}']))
      .trim()
      .split('\n')
      .filter(Boolean);

  const noImage = { REDIS_VERSION: 'none' };
  await expect(dev(['up', '--engines', 'containers'], noImage)).rejects.toThrow('docker pull');
  await expect(dev(['up'], noImage)).rejects.toThrow('Running the engines from packages instead.');

  // This fails unless verify passes.
  await dev(['up', '--detach', '--engines', 'containers']);
  expect(await containers()).toHaveLength(5);
  await dev(['kill', 'redis']);
  await dev(['start', 'redis']);
  const plan = 'http://127.0.0.1:17480/v1/plans/12xvxc345ssdsds-508';
  const token = (await dev(['token'])).trim();
  const headers = ['--header', `authorization: Bearer ${token}`, '--header', 'cache-control: no-cache'];
  // The API answers 503 until it has connected again.
  const curl = ['curl', '--silent', '--fail', '--retry', '5', ...headers];
  expect(await engine.run([...curl, plan])).toContain('inNetwork');
  await dev(['stop', 'es02']);
  expect(await containers()).toHaveLength(4);

  const { supervisor } = JSON.parse(await engine.run(['cat', '/planbase/.planbase/dev/state.json']));
  await engine.run(['kill', '-9', `${supervisor.pid}`]);
  await expect(dev(['up', '--engines', 'packages'])).rejects.toThrow('./dev down --purge');
  expect(await containers()).toEqual([]);
  await dev(['down', '--purge']);
  expect(await engine.run(['docker', 'volume', 'ls', '--quiet'])).toBe('');
});

test('all containers become healthy and verify passes', async () => {
  await compose(engine, 'up', '--detach', '--wait', '--wait-timeout', '240');
  const containers = await running();
  expect(containers.filter(({ Health }) => Health !== 'healthy')).toEqual([]);
  const count = (service: string) => containers.filter(({ Service }) => Service === service).length;
  expect(['api', 'relay', 'search-consumer', 'history-consumer', 'proxy'].map(count)).toEqual([
    2, 2, 2, 1, 1,
  ]);
  expect(await runCommand('verify')).toContain('Planbase works at http://proxy:8080.');
});

test('one command loads the examples, and signing in needs no name for the issuer', async () => {
  expect(await runCommand('examples')).toContain('plan 12xvxc345ssdsds-508 was written');
  if (hasQuotes)
    expect(await runCommand('quote', '--zip', '77004', '--age', '40')).toContain('Bayou Lantern');
  expect(await signIn(engine, 'http://127.0.0.1:8080')).toBe('200');
  expect(await signIn(engine, 'http://localhost:8080')).toBe('200');
  await doMainJob();
  await expect(runCommand('examples')).rejects.toThrow('plans of your own');
});

// This case is not in `quotes/test`, because it continues on this file's engine, whose images take minutes to build.
test.if(hasQuotes)(
  'the image fetches, imports, exports and publishes plans, as its unprivileged user',
  async () => {
    const files = join(engine.root, 'files');
    mkdirSync(join(files, 'mirror'), { recursive: true });
    const tables = {
      'plan-attributes-puf.zip': 'plan-attributes.csv',
      'benefits-and-cost-sharing-puf.zip': 'benefits.csv',
      'rate-puf.zip': 'rate.csv',
      'service-area-puf.zip': 'service-area.csv',
      'individual_market_medical.zip': 'rating-areas.csv',
    };
    for (const [archive, table] of Object.entries(tables)) {
      const bytes = readFileSync(join(import.meta.dir, '../upgrade/imports/files', table));
      writeFileSync(join(files, 'mirror', archive), zipSync({ [table]: bytes }));
    }
    await engine.run(['chown', '65532', '/files']);
    const serve = `Bun.serve({ port: 8000, async fetch({ url }) {
    const file = Bun.file('/files/mirror' + new URL(url).pathname);
    return (await file.exists()) ? new Response(file) : new Response('', { status: 404 });
  } })`;
    const server = ['--name', 'mirror', '--network', 'planbase_default', '--volume', '/files:/files:ro'];
    await engine.run([
      'docker',
      'run',
      '--detach',
      ...server,
      '--entrypoint',
      'bun',
      'planbase',
      '-e',
      serve,
    ]);
    try {
      await runCommand('fetch', '2026', '--state', 'TX', '--base-url', 'http://mirror:8000');
    } finally {
      await engine.run(['docker', 'rm', '--force', 'mirror']);
    }
    // The folder with these example files is read-only.
    await runCommand('import', 'examples/plans.csv', 'examples/premiums.csv');
    await runCommand('export', '--out', '/files/plans.ndjson');
    expect(readFileSync(join(files, 'plans.ndjson'), 'utf8')).toMatch(/LHT-100/);
    await runCommand('publish', '/files/site');
    const household = ['--county', '48201', '--age', '40', '--year', '2026'];
    expect(await runCommand('quote', '--from', '/files/site', ...household)).toContain('Heron Silver');
    expect(statSync(join(files, 'site/index.html')).uid).toBe(65532);
  },
);

interface Targets {
  readonly data: {
    readonly activeTargets: readonly { readonly health: string; readonly lastError: string }[];
  };
}

test('Prometheus scrapes all processes, and no alert fires', async () => {
  const request = async (path: string) =>
    JSON.parse(await engine.runOutside(['curl', '--silent', `http://127.0.0.1:9090/api/v1/${path}`]));
  await until('8 targets are up', 60_000, async () => {
    const { data } = (await request('targets')) as Targets;
    return data.activeTargets.length === 8 && data.activeTargets.every(({ health }) => health === 'up');
  });
  expect(
    (await request('alerts')).data.alerts.filter(({ state }: { state: string }) => state === 'firing'),
  ).toEqual([]);
});

interface Traces {
  readonly data: readonly { readonly processes: Readonly<Record<string, { serviceName: string }>> }[] | null;
}

test('the trace of a write has spans of every role', async () => {
  const [, traceId] = /trace (\w+)/.exec(await doMainJob()) ?? [];
  const url = `http://127.0.0.1:16686/api/traces/${traceId}`;
  await until('each role has sent its spans', 30_000, async () => {
    const { data } = JSON.parse(await engine.runOutside(['curl', '--silent', url])) as Traces;
    const services = Object.values(data?.[0]?.processes ?? {}).map(({ serviceName }) => serviceName);
    return ['api', 'relay', 'search-consumer', 'history-consumer'].every((role) =>
      services.includes(`planbase-${role}`),
    );
  });
});

test('roles run without root, capabilities or a writable file system', async () => {
  const api = 'planbase-api-1';
  const status = await engine.run(['docker', 'exec', api, 'cat', '/proc/1/status']);
  expect(/^Uid:\s+65532\s+65532/m.test(status)).toBe(true);
  expect(/^CapEff:\s+0+$/m.test(status)).toBe(true);
  await expect(engine.run(['docker', 'exec', api, 'touch', '/app/written'])).rejects.toThrow(
    'Read-only file system',
  );
  // Passwords are only in files.
  expect(await inspect(api, 'json .Config.Env')).not.toMatch(/:\/\/[^"]*:[^"]*@/);
});

test('killed containers restart while writes and searches continue', async () => {
  const victims = ['planbase-relay-1', 'planbase-search-consumer-1', 'planbase-es02-1'];
  for (const name of victims) await engine.run(['kill', '-9', await inspect(name, '.State.Pid')]);
  await doMainJob();
  await until('all containers are healthy again', 120_000, async () => {
    const containers = await running();
    return containers.length === 16 && containers.every(({ Health }) => Health === 'healthy');
  });
  for (const name of victims) expect(await inspect(name, '.RestartCount')).toBe('1');
  await doMainJob();
});

const startAll = () => compose(engine, 'up', '--detach', '--wait', '--wait-timeout', '240');

/** Checks that Redis has the changed plan of an earlier main job. */
async function expectPlan(job: string): Promise<void> {
  const [, plan = ''] = /plan (\S+) was/.exec(job) ?? [];
  const stored = await compose(
    engine,
    'exec',
    '--no-TTY',
    'redis',
    'bash',
    '-c',
    `REDISCLI_AUTH=$(cat /run/secrets/redis_password) redis-cli --no-auth-warning HGET '{planbase}:plan:${plan}' body`,
  );
  expect(stored).toContain('outOfNetwork');
}

test('plans survive the removal of all containers', async () => {
  const job = await doMainJob();
  await compose(engine, 'down', '--timeout', '2');
  expect(await running()).toEqual([]);
  await startAll();
  await expectPlan(job);
});

test('a backup is restored after the loss of all volumes', async () => {
  await startAll();
  const job = await doMainJob();
  await engine.run(['install', '--directory', '--owner', '65532', '/backups']);
  const run = (...command: readonly string[]) =>
    compose(engine, 'run', '--rm', '--no-deps', '--volume', '/backups:/backup', 'relay', ...command);
  expect(await run('backup', '/backup')).toContain('The backup is complete');
  await compose(engine, 'down', '--volumes', '--timeout', '2');
  await compose(engine, 'up', '--detach', '--wait', 'redis', 'es01', 'es02', 'es03');
  expect(await run('restore', '/backup')).toContain('The store is restored');
  await expectPlan(job);
});

const cleanClone = '/clean/planbase';
const sampleHits = queries.map(({ hits }) => hits);
let stoppedInstallation: string;

test("the root compose.yaml ignores an installation's .env and secrets, and publishes only on 127.0.0.1", async () => {
  const edits = [
    'NAME_PREFIX=edited',
    'ES_HEAP=edited',
    'AUTH_ISSUER=https://edited.example',
    'PUBLIC_ORG=edited',
  ];
  appendFileSync(join(engine.root, 'planbase/compose/.env'), `${edits.join('\n')}\n`);
  const config = ['docker', 'compose', '--profile', '*', 'config', '--format', 'json'];
  const text = await engine.run(['env', '--chdir', '/planbase', ...config]);
  expect(text).not.toMatch(/edited|secrets/);
  const published = Object.values(JSON.parse(text).services).flatMap(({ ports = [] }) => ports);
  expect(published.map((port) => `${port.host_ip}:${port.published}`).sort()).toEqual(
    [15672, 5601, 8080, 9000, 9200].map((port) => `127.0.0.1:${port}`),
  );
});

test('the root compose.yaml starts in a clean clone, and Elasticsearch answers the eight sample queries', async () => {
  await compose(engine, 'stop', '--timeout', '2');
  await compose(engine, 'create');
  stoppedInstallation = await describeInstallation(engine);
  await placeClone(engine, cleanClone);

  await whileAttached(engine, cleanClone, async (output) => {
    expect(output).toContain('plan 12xvxc345ssdsds-508 was written');
    expect(output).toContain('find it with eight queries: ok');
    for (const url of Object.values(rootUrls)) expect(output).toContain(url);
    expect(await countSampleHits(engine, queries)).toEqual(sampleHits);
    expect(await signIn(engine, rootUrls.api)).toBe('200');
    expect(await signIn(engine, rootUrls.api.replace('127.0.0.1', 'localhost'))).toBe('200');
    expect(await inspect('planbase-dev-search-consumer-2', '.State.Health.Status')).toBe('healthy');
    expect(
      await request(engine, `${rootUrls.rabbitmq}/api/whoami`, '--user', 'planbase:development'),
    ).toMatchObject({ name: 'planbase' });
    // The stand-in ignores these settings, but Elasticsearch would look for their files.
    expect(await engine.run(['docker', 'exec', 'planbase-dev-es02-1', 'printenv'])).not.toMatch(
      /ssl\.(key|certificate)/,
    );
    await until('Kibana has a data view of the plans', 60_000, async () => {
      const { data_view } = await request(engine, `${rootUrls.kibana}/api/data_views/data_view/plans`);
      return (await request(engine, `${rootUrls.elasticsearch}/${data_view.title}/_count`)).count > 0;
    });
    const token = (await composeRoot(engine, cleanClone, ['run', '--rm', 'cli', 'token'])).trim();
    await request(
      engine,
      `${rootUrls.api}/v1/plans`,
      '--oauth2-bearer',
      token,
      '--json',
      JSON.stringify(planNumber('own')),
    );
  });
});

test('the root compose.yaml keeps its data after down, and works although Kibana cannot start', async () => {
  const run = (...args: string[]) => composeRoot(engine, cleanClone, args);
  await run('down', '--timeout', '2');
  const takenPort = { PLANBASE_KIBANA_PORT: new URL(rootUrls.api).port };
  await expect(composeRoot(engine, cleanClone, ['up', '--detach'], takenPort)).rejects.toThrow(
    'port is already allocated',
  );
  expect(await run('logs', 'setup')).toMatch(/has plans of your own.*Planbase works/s);
  expect(await countSampleHits(engine, queries)).toEqual(sampleHits);
  // As in the workflow. It fails unless setup succeeds and Kibana has its data view.
  await run('up', '--detach', '--wait');
});

test("the root compose.yaml spares an installation's containers, volumes, and images, even in its checkout", async () => {
  await composeRoot(engine, '/planbase', [
    '--profile',
    'cli',
    'down',
    '--volumes',
    '--remove-orphans',
    '--timeout',
    '2',
  ]);
  expect(await engine.run(['docker', 'volume', 'ls', '--quiet'])).not.toContain('planbase-dev_');
  expect(stoppedInstallation).toMatch(/planbase-redis-1.*planbase_redis.*planbase:latest/s);
  expect(await describeInstallation(engine)).toBe(stoppedInstallation);
});
