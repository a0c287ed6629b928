/** Reads every Compose file that is shipped. The suite `containers` runs them. */
import { expect, test } from 'bun:test';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { parse } from 'yaml';
import { readBlock } from '../../test/support/manual.ts';

const root = join(import.meta.dir, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const toServices = (text: string) => parse(text, { merge: true, logLevel: 'error' }).services;
const readServices = (path: string) => toServices(read(path));

const installed = parseEnv(read('compose/.env'));
const defaultFiles = installed.COMPOSE_FILE.split(':').map((name) => `compose/${name}`);
const defaultServices = Object.assign({}, ...defaultFiles.map(readServices));

test("every service's log is limited", () => {
  const files = globSync(['compose.yaml', 'compose/*.yml', 'compose/development/*.yml'], {
    cwd: root,
    exclude: ['compose/own.yml', 'compose/dev.override.yml'],
  });
  expect(files).toContain(join('compose', 'redis-replicas.yml'));
  for (const file of files) {
    // The other files are added to the default ones, whose logging they keep unless they name their own.
    const base = file === 'compose.yaml' ? {} : defaultServices;
    for (const [name, service] of Object.entries(readServices(file)))
      expect({ ...base[name], ...service }.logging, `${name} in ${file}`).toEqual({ driver: 'local' });
  }
});

test("the manual's file for another logging driver names every default service", () => {
  const own = toServices(readBlock('compose', 'Logs', 'another driver'));
  expect(Object.keys(own).sort()).toEqual(Object.keys(defaultServices).sort());
});

test('production asks for no container of the development provider, whatever the profiles', () => {
  const { deploy, profiles, build, ports } = defaultServices.issuer;
  expect({ deploy, profiles, build, ports }).toEqual({ deploy: { replicas: 0 } });
});

test('production trusts no provider until one is chosen, and its message names both ways on', () => {
  expect(installed.AUTH_ISSUER).toBe('');
  expect(installed).not.toHaveProperty('AUTH_HTTP_ISSUER');
  const trial = parseEnv(readBlock('compose', '1. Choose an identity provider', 'For a trial'));
  const { AUTH_ISSUER } = defaultServices.api.environment;
  expect(AUTH_ISSUER).toMatch(/^\$\{AUTH_ISSUER:\?.*your provider's URL.*\}$/);
  expect(AUTH_ISSUER).toContain(`AUTH_ISSUER=${trial.AUTH_ISSUER} `);
  expect(AUTH_ISSUER).toContain(`add ${trial.COMPOSE_FILE.replace(installed.COMPOSE_FILE, '')} `);
});

test("the workflow starts production's files as the manual's trial does", () => {
  const trial = parseEnv(readBlock('compose', '1. Choose an identity provider', 'For a trial'));
  expect(parse(read('.github/workflows/ci.yml')).jobs.compose.env).toMatchObject(trial);
});
