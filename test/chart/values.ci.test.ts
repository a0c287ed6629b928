import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { toCollectorVariables } from '../../src/config/collector.ts';
import { makeFolder } from '../support/at-end.ts';
import { readProgramBlock } from '../support/documented-issuers.ts';
import { chart, everything, example, parseObjects, root, runHelm } from './tools.ts';

const home = makeFolder();
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const { version } = JSON.parse(read('package.json'));

const template = (values: object, from = chart) =>
  runHelm(home, ['template', 'planbase', from, '--values', example('operators')], values);

async function render(values: object, from = chart) {
  const rendered = await template(values, from);
  expect(rendered).toMatchObject({ code: 0 });
  return parseObjects(rendered.output);
}

const objects = await render(everything);
const find = (kind: string, among = objects) => among.find((object) => object.kind === kind);
const listContainers = (among) =>
  among.flatMap(({ spec }) => ((spec.jobTemplate?.spec ?? spec).template?.spec ?? spec).containers ?? []);
const toEnv = ({ env }) =>
  Object.fromEntries(env.map(({ name, value, valueFrom }) => [name, value ?? valueFrom]));

test("the chart and its image have the package's version", () => {
  expect(parse(read('charts/planbase/Chart.yaml'))).toMatchObject({ version, appVersion: version });
  expect([...new Set(listContainers(objects).map(({ image }) => image))]).toEqual([`planbase:${version}`]);
  // The release workflow rewrites this line.
  expect(read('charts/planbase/values.yaml')).toContain('\nimage:\n  repository: planbase\n');
});

test('a setting that the chart does not know reaches every container, as the text that was meant', async () => {
  const settings = {
    NEW: 'a "b"',
    BYTES: 17179869184,
    ZERO: 0,
    RATE: 0.01,
    LIST: ['a', 1000000],
    JSON: [{ a: '&' }],
  };
  const containers = listContainers(await render({ ...everything, settings }));
  expect(containers).toHaveLength(7);
  const texts = {
    NEW: 'a "b"',
    BYTES: '17179869184',
    ZERO: '0',
    RATE: '0.01',
    LIST: 'a,1000000',
    JSON: '[{"a":"&"}]',
  };
  for (const container of containers) expect(toEnv(container)).toMatchObject(texts);
});

test("clients get no engine's credentials, and no other container gets the client's", () => {
  for (const container of listContainers(objects)) {
    const isClient = ['fetch', 'verify'].includes(container.name);
    const names = ['REDIS_URL', 'RABBITMQ_URL', 'ELASTICSEARCH_API_KEY'];
    expect(names.filter((name) => name in toEnv(container))).toEqual(isClient ? [] : names);
    expect('envFrom' in container).toBe(isClient);
  }
});

test("with the sign-in page's values, nothing overrides the parameters in the client's Secret", async () => {
  const values = parse(readProgramBlock('Okta', 'With the Helm chart'));
  const containers = listContainers(await render({ ...everything, ...values }));
  const findParameters = (name: string) =>
    toEnv(containers.find((container) => container.name === name)).AUTH_REQUEST_PARAMETERS;
  expect({
    api: findParameters('api'),
    fetch: findParameters('fetch'),
    verify: findParameters('verify'),
  }).toEqual({
    api: { secretKeyRef: values.secrets.AUTH_REQUEST_PARAMETERS },
    fetch: undefined,
    verify: undefined,
  });
});

test("each container has its role's garbage collection variables", () => {
  for (const container of listContainers(objects)) {
    const own = Object.entries(toEnv(container)).filter(([name]) => name.startsWith('BUN_JSC_'));
    expect(Object.fromEntries(own)).toEqual(toCollectorVariables(container.name));
  }
});

test('the autoscaler alone decides the number of API pods', () => {
  const { name } = find('HorizontalPodAutoscaler').spec.scaleTargetRef;
  const unset = objects.filter(({ kind, spec }) => kind === 'Deployment' && !('replicas' in spec));
  expect(unset.map(({ metadata }) => metadata.name)).toEqual([name]);
});

test('the Ingress leads to every route and page but /metrics', () => {
  const { paths } = find('Ingress').spec.rules[0].http;
  const isRouted = (route: string) =>
    paths.some(
      ({ path, pathType }) => route === path || (pathType === 'Prefix' && `${route}/`.startsWith(`${path}/`)),
    );
  const pages = [...read('src/routes/docs/documentation.ts').matchAll(/'(\/[^']*)'/g)].map(
    ([, path]) => path,
  );
  expect(pages).toContain('/explore');
  const routes = [...Object.keys(parse(read('openapi.yaml')).paths), ...pages];
  expect(routes.filter((route) => !isRouted(route))).toEqual(['/metrics']);
});

test("the packaged chart has Compose's alerts, and scrapes each role as the job that they expect", async () => {
  expect(await runHelm(home, ['package', chart, '--destination', home])).toMatchObject({ code: 0 });
  const packaged = await render(everything, join(home, `planbase-${version}.tgz`));
  const [rule, monitor] = [find('PrometheusRule', packaged), find('PodMonitor', packaged)];
  // alerts.ci.test.ts compares these with Compose's.
  expect(rule).toEqual(find('PrometheusRule'));
  for (const { metadata } of [rule, monitor]) expect(metadata.labels.release).toBe('monitoring');
  const { selector, jobLabel, podMetricsEndpoints } = monitor.spec;
  for (const { spec } of packaged.filter(({ kind }) => kind === 'Deployment')) {
    expect(spec.template.metadata.labels).toMatchObject({ ...selector.matchLabels, [jobLabel]: 'planbase' });
    expect(spec.template.spec.containers[0].ports[0].name).toBe(podMetricsEndpoints[0].port);
  }
});

test('a CA can come from a ConfigMap, and a file from any volume', async () => {
  const pod = {
    volumes: [{ name: 'site', configMap: { name: 'site' } }],
    volumeMounts: [{ name: 'site', mountPath: '/site' }],
  };
  const ca = { secretName: '', configMapName: 'trust', key: 'bundle.pem' };
  const { spec } = find('Deployment', await render({ ca, pod })).spec.template;
  expect(spec.volumes.slice(1)).toEqual([
    { name: 'ca', configMap: { name: 'trust', items: [{ key: 'bundle.pem', path: 'ca.crt' }] } },
    ...pod.volumes,
  ]);
  expect(spec.containers[0].volumeMounts).toContainEqual(pod.volumeMounts[0]);
});

test.each([
  [{ replicas: 3 }, "'replicas' not allowed"],
  [{ api: { replicas: 'two' } }, '/api/replicas'],
  [{ secrets: { OTHER: 'a password' } }, '/secrets/OTHER'],
  [{ ingress: { enabled: true } }, '/ingress/host'],
  [{ backup: { enabled: true } }, '/backup/claimName'],
  [{ fetch: { enabled: true } }, '/fetch/args'],
  [{ fetch: everything.fetch, clientSecretName: '' }, 'fetch needs clientSecretName'],
  [{ settings: { AUTH_ISSUER: null } }, 'AUTH_ISSUER is required'],
  [{ settings: { RABBITMQ_URL: 'amqp://broker' } }, 'RABBITMQ_URL is in both'],
  [{ settings: { API_PORT: 80 } }, 'Remove API_PORT'],
  [{ settings: { REDIS_URL: 'redis://:$(PASWORD)@store' } }, 'refers to $(PASWORD), which is not in secrets'],
  [{ ca: { configMapName: 'trust' } }, 'only one of ca.secretName and ca.configMapName'],
])('refuses %j', async (values, message) => {
  expect(await template(values)).toMatchObject({ code: 1, errors: expect.stringContaining(message) });
});

test('Sentinels or a file can take the place of a required setting', async () => {
  const settings = {
    REDIS_URL: null,
    REDIS_SENTINELS: 'a:26379',
    ELASTICSEARCH_URLS: null,
    ELASTICSEARCH_URLS_FILE: '/urls',
  };
  expect(await template({ settings })).toMatchObject({ code: 0 });
});

test('the job that fetches prints its findings', () => {
  const { spec } = objects.find(({ metadata }) => metadata.name === 'planbase-fetch');
  expect(spec.jobTemplate.spec.template.spec.containers[0].env).toContainEqual({
    name: 'PLANBASE_FINDINGS',
    value: 'print',
  });
});

test("the example's RabbitMQ has the version that Compose has", () => {
  const { spec } = find('RabbitmqCluster', parseObjects(readFileSync(example('engines'), 'utf8')));
  const [, pinned] = /^RABBITMQ_VERSION=(.+)$/m.exec(read('compose/.env'));
  expect(spec.image).toBe(`rabbitmq:${pinned}-management`);
});
