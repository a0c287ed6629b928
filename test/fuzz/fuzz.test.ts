import { afterAll, expect, test } from 'bun:test';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readContract } from '../../generator/read/contract.ts';
import { closeStore } from '../../src/store/connection.ts';
import { makeFolder } from '../support/at-end.ts';
import { api, token, until } from '../support/planbase.ts';
import { openInstanceStore } from '../support/store.ts';

const tools = process.env['PYTHON_TOOLS'];
if (tools === undefined) throw new Error('These tests need Python tools: run them by ./dev test fuzz.');

const orgs = ['example.com', 'other.example'] as const;
/** Generates few values by default. The settings in the files are for complete runs, which have other seeds. */
const amount =
  process.env['PLANBASE_TEST_EVERYTHING'] === '1'
    ? ['--seed', process.env['PLANBASE_TEST_SEED'] ?? '1']
    : ['--max-examples', '6', '--max-time', '100'];
const indexedMs = 120_000;
const rebuiltMs = 240_000;
/** The operations that need plans:admin. */
const operatorsOnly = readContract('openapi.yaml', readFileSync('openapi.yaml', 'utf8'))
  .model.operations.filter(({ scopes }) => scopes?.includes('plans:admin'))
  .map(({ operationId }) => operationId);
const store = await openInstanceStore();
const folder = makeFolder();

afterAll(() => closeStore(store));

/** Runs Schemathesis with tokens for these callers. Returns its exit code. */
async function fuzz(config: string, callers: Readonly<Record<string, object>>, more: readonly string[] = []) {
  const users = Object.entries(callers).map(async ([name, request]) => ({
    name,
    fixedHeaders: [{ name: 'Authorization', value: `Bearer ${await token(request)}` }],
  }));
  const authFile = join(folder, `${config}.json`);
  writeFileSync(authFile, JSON.stringify({ auth: await Promise.all(users) }), { mode: 0o600 });
  const child = Bun.spawn(
    [
      `${tools}/schemathesis`,
      '--config-file',
      `test/fuzz/${config}.toml`,
      'run',
      'openapi.yaml',
      '--url',
      api,
      '--no-color',
      ...more,
    ],
    {
      env: {
        ...process.env,
        FUZZ_AUTH_FILE: authFile,
        FUZZ_HOOKS: join(import.meta.dir, 'hooks.py'),
        FUZZ_ORG: orgs[0],
        PYTHONDONTWRITEBYTECODE: '1',
      },
      stdio: ['ignore', 'inherit', 'inherit'],
    },
  );
  return child.exited;
}

test('all responses to generated requests match the contract', async () => {
  const callers = Object.fromEntries(orgs.map((org) => [org, { org }]));
  expect(await fuzz('schemathesis', callers, amount)).toBe(0);
});

test('all responses to generated operator requests match the contract', async () => {
  const operator = { scope: 'plans:read plans:write plans:admin' };
  const only = operatorsOnly.flatMap((operation) => ['--include-operation-id', operation]);
  expect(await fuzz('operators', { operator }, only)).toBe(0);
  const hasEnded = async () => !(await store.redis.hexists('{planbase}:state', 'rebuild'));
  await until('the started rebuild has ended', rebuiltMs, hasEnded);
});

test('all accepted plans are indexed', async () => {
  await until(
    'nothing is pending',
    indexedMs,
    async () => (await store.redis.zcard('{planbase}:pending')) === 0,
  );
  expect(await store.redis.hgetall('{planbase}:failed')).toEqual({});
});
