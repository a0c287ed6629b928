/** Settings that matter only on systems that the other tests do not run on. */
import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { parse } from 'yaml';
import { toCollectorVariables } from '../src/config/collector.ts';
import { settings } from '../src/config/settings.ts';
import { findKnownFaults } from '../src/maintenance/doctor/check-elasticsearch.ts';

const read = (path: string) => readFileSync(join(import.meta.dir, '..', path), 'utf8');

test("Compose and the chart's example pin the same Elasticsearch, which doctor accepts", () => {
  const [, version] = /^ELASTIC_VERSION=(.+)/m.exec(read('compose/.env'));
  expect(findKnownFaults(version)).toEqual([]);
  expect(read('charts/planbase/examples/engines.yaml')).toContain(`version: ${version}\n`);
});

const readServices = (path: string) => parse(read(path), { merge: true }).services;

test('compose.yaml has the same versions, memory for Elasticsearch, and tuning as compose/', () => {
  const installed = parseEnv(read('compose/.env'));
  const { ELASTIC_VERSION, ES_MEMORY, ES_HEAP } = installed;
  expect(parseEnv(read('compose/development/es-cluster.env'))).toEqual({
    ELASTIC_VERSION,
    ES_MEMORY,
    ES_HEAP,
  });
  const { api, redis, rabbitmq, proxy } = readServices('compose.yaml');
  expect(redis.image).toBe(`redis:${installed.REDIS_VERSION}`);
  expect(rabbitmq.image).toBe(`rabbitmq:${installed.RABBITMQ_VERSION}-management`);
  expect(proxy.image).toBe(`nginx:${installed.NGINX_VERSION}`);
  expect(read('Dockerfile')).toContain(`ARG BUN_VERSION=${installed.BUN_VERSION}\n`);
  expect(proxy.sysctls).toEqual(readServices('compose/compose.yml').proxy.sysctls);
  expect(api.environment).toMatchObject(toCollectorVariables('api'));
});

test("the proxy's sockets hold 4 MB of an import, and an organization's paused exports fit into its memory", () => {
  const { api, proxy } = readServices('compose/compose.yml');
  const [, firstSend, maxSend] = proxy.sysctls['net.ipv4.tcp_wmem'].split(' ').map(Number);
  const [, , maxReceive] = proxy.sysctls['net.ipv4.tcp_rmem'].split(' ').map(Number);
  // Linux counts its own bookkeeping toward a buffer, which can take half of it.
  expect(firstSend / 2).toBeGreaterThan(4e6);
  const exports = api.deploy.replicas * Number(settings.exportsPerOrg.fallback);
  expect(exports * (maxSend + maxReceive)).toBeLessThan(Number.parseInt(proxy.mem_limit, 10) * 2 ** 20);
});

test("RabbitMQ's other nodes don't wait for the health of the first, which needs them after a stop", () => {
  const { rabbitmq2, rabbitmq3 } = readServices('compose/rabbitmq-cluster.yml');
  for (const node of [rabbitmq2, rabbitmq3])
    expect(node.depends_on.rabbitmq.condition).toBe('service_started');
});

test('with --engines compose, a large disk is not full while gigabytes are free', () => {
  const { es01, es02, es03 } = parse(read('compose/dev.yml'), { merge: true, logLevel: 'error' }).services;
  for (const { environment } of [es01, es02, es03])
    for (const level of ['low', 'high', 'flood_stage'])
      expect(environment[`cluster.routing.allocation.disk.watermark.${level}`]).toMatch(/^(1gb|\d+mb)$/);
});

test("the proxy depends on neither the host's cores nor Docker's limit of open files", () => {
  const find = (name: string) => Number(read('compose/proxy/nginx.conf').match(`worker_${name} (.+);`)?.[1]);
  expect(find('processes')).toBeLessThanOrEqual(4);
  expect(find('rlimit_nofile')).toBeGreaterThan(find('connections'));
});

test('the workflow for changes has no schedule, for which GitHub would switch it off', () => {
  expect(parse(read('.github/workflows/ci.yml')).on).not.toHaveProperty('schedule');
});

test.each(['ci.yml', 'weekly.yml'])(
  '%s checks out the released commits, which upgrade tests need',
  (file) => {
    const [checkout] = parse(read(`.github/workflows/${file}`)).jobs.test.steps;
    expect(checkout.with['fetch-depth']).toBe(0);
  },
);

test('the workflow publishes only after every other job on Linux', () => {
  const { publish, quote: _onOtherSystems, ...others } = parse(read('.github/workflows/ci.yml')).jobs;
  expect(publish.needs).toEqual(Object.keys(others));
});

test("the unit tests' Python packages are locked for macOS's version", () => {
  expect(read('workshop/tools/json-schema-suite/build.txt')).toContain('pip-compile with Python 3.9\n');
});
