import { afterAll, beforeAll, expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { $ } from 'bun';
import { readBlock } from '../support/manual.ts';
import { type Engine, startEngine } from './engine.ts';
import { type Installation, prepareInstallation, standIns, tar } from './installation.ts';

/*
 * An installation that runs the development provider of 1.7.2 is upgraded by the manual. Each test continues with the
 * containers of the one before it.
 */
const release = 'b4a85077';
const shipped = parseEnv(readFileSync('compose/.env', 'utf8'));
const trial = parseEnv(readBlock('compose', '1. Choose an identity provider', 'For a trial'));
/** Nothing asks this provider for a token. */
const ownProvider = { COMPOSE_FILE: `${shipped.COMPOSE_FILE}:${standIns}`, AUTH_ISSUER: 'https://localhost' };
let engine: Engine;
let site: Installation;

beforeAll(async () => {
  engine = await startEngine(tar);
  site = await prepareInstallation(engine, { ...ownProvider, AUTH_ISSUER: shipped.AUTH_ISSUER });
  for (const name of ['compose.yml', '.env'])
    site.save(`released-${name}`, await $`git show ${release}:compose/${name}`.text());
  await site.shell(
    'docker compose --env-file released-.env -f es-cluster.yml -f released-compose.yml up -d --wait issuer',
  );
});
afterAll(() => engine?.stop());

const upgrade = () => site.shell(readBlock('upgrade', 'Upgrade with Compose', 'Then run this'));
const askProvider = () => site.send('http://127.0.0.1:9000/.well-known/openid-configuration');
const listDrivers = (containers: string) =>
  site.shell(`docker inspect --format {{.HostConfig.LogConfig.Type}} ${containers} | sort --unique`);

test('without a provider, the upgrade stops with a message that names both ways on', async () => {
  await expect(upgrade()).rejects.toThrow(/set AUTH_ISSUER to your provider's URL.*dev-issuer\.yml/);
});

test('with a provider of your own, the upgrade removes the old one, even if its profile is still on', async () => {
  expect((await askProvider()).status).toBe(200);
  site.set({ ...ownProvider, COMPOSE_PROFILES: 'dev' });
  await upgrade();
  expect(await site.shell('docker ps --all --format {{.Names}}')).not.toContain('issuer');
  await expect(askProvider()).rejects.toThrow('Failed to connect');
});

test("every container's log is limited, and can be read", async () => {
  expect(await listDrivers('$(docker ps --all --quiet)')).toBe('local\n');
  expect(await site.shell('docker compose logs redis')).toContain('Ready to accept connections');
});

test("the manual's trial starts the development provider, and its end removes it", async () => {
  site.set({ ...trial, COMPOSE_FILE: `${trial.COMPOSE_FILE}:${standIns}`, COMPOSE_PROFILES: '' });
  await site.shell('docker compose up -d --wait');
  expect(await site.shell('docker compose run --rm cli verify')).toContain('Planbase works');
  expect(await listDrivers('planbase-issuer-1')).toBe('local\n');

  site.set(ownProvider);
  await site.shell('docker compose up -d --wait');
  await expect(askProvider()).rejects.toThrow('Failed to connect');
});

test("the manual's own file gives every service another logging driver", async () => {
  // This engine has no journal.
  site.save('own.yml', readBlock('compose', 'Logs', 'another driver').replace('journald', 'json-file'));
  site.set({ COMPOSE_FILE: `${ownProvider.COMPOSE_FILE}:own.yml` });
  const { services } = JSON.parse(await site.shell("docker compose --profile '*' config --format json"));
  expect([...new Set(Object.values(services).map(({ logging }) => logging.driver))]).toEqual(['json-file']);
  await site.shell('docker compose up -d --wait redis');
  expect(await listDrivers('planbase-redis-1')).toBe('json-file\n');
});
