/** Reads compose.yaml in the root, and what it includes. The suite `containers` runs it. */
import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { parse } from 'yaml';

interface Service {
  readonly restart?: string;
  readonly attach?: boolean;
  readonly environment: Readonly<Record<string, string>>;
}

const read = (path: string) => readFileSync(join(import.meta.dir, '../..', path), 'utf8');
const readServices = (path: string) => parse(read(path), { merge: true, logLevel: 'error' }).services;

const root = readServices('compose.yaml');
const cluster = readServices('compose/es-cluster.yml');
const changes = readServices('compose/development/es-cluster.yml');
const included = ['es01', 'es02', 'es03', 'kibana'].map((name) => [
  name,
  { ...cluster[name], ...changes[name] },
]);
const services = Object.entries<Service>({ ...root, ...Object.fromEntries(included) });
const findNames = (matches: (service: Service) => boolean) =>
  services.filter(([, service]) => matches(service)).map(([name]) => name);

test('no container starts by itself after a reboot', () => {
  expect(findNames(({ restart = 'no' }) => restart !== 'no')).toEqual([]);
});

test('up shows the log of every container', () => {
  expect(findNames(({ attach }) => attach === false)).toEqual([]);
});

test("no container asks a company's proxy for itself or another container", () => {
  // These two send no HTTP requests.
  for (const [, { environment }] of services.filter(([name]) => !['redis', 'rabbitmq'].includes(name))) {
    const hosts = JSON.stringify(environment).match(/(?<=http:\/\/)[\w.]+/g) ?? [];
    for (const variable of ['no_proxy', 'NO_PROXY'])
      expect(environment[variable]?.split(',')).toEqual(expect.arrayContaining(['127.0.0.1', ...hosts]));
  }
});

test("production's files leave the noProxy of Docker's configuration alone", () => {
  for (const file of ['.env', 'compose.yml', 'dev-issuer.yml', 'es-cluster.yml'])
    expect(read(`compose/${file}`)).not.toMatch(/no_proxy/i);
});

test("both images take Bun's version from BUN_VERSION, with production's default", () => {
  const { BUN_VERSION } = parseEnv(read('compose/.env'));
  for (const { build } of [root.api, root.issuer])
    expect(build.args).toEqual({ BUN_VERSION: `\${BUN_VERSION:-${BUN_VERSION}}` });
});
