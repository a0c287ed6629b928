import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultTokenRequest, fetchToken } from '../../local/token.ts';
import { atEnd } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { api, call, instance, token, until } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { openLoad } from './run-load.ts';

const { folder, report, startLoad, runLoad } = openLoad();

test('smoke: all checks pass, no write is lost, and all plans are deleted', async () => {
  const { code, output, errors } = await runLoad('smoke', '--rate', '5', '--duration', '2s');
  expect(errors).toBe('');
  expect(output).toContain('met    checks: rate==1');
  expect(output).toMatch(/writes of \d+ plans were acknowledged: 0 differ in the store, 0 in the index/);
  expect(code).toBe(0);
  const [, left] = /Deleted (\d+) plans/.exec(output) ?? [];
  expect(Number(left)).toBeGreaterThanOrEqual(20);
});

test('smoke writes a self-contained report', () => {
  const page = readFileSync(report, 'utf8');
  const names = [
    'read',
    'conditional',
    'create',
    'search',
    'has_child',
    'has_parent',
    'two_joins',
    'catalog',
    'transaction',
  ];
  for (const name of names) expect(page).toContain(`<td>${name}</td>`);
  expect(page).not.toMatch(/(?:src|href)=/);
});

test('crud: deletes its plans and reports the CPU time of requests', async () => {
  const { output } = await runLoad('crud', '--vus', '2', '--duration', '1s');
  expect(output).toContain('met    checks: rate==1');
  expect(output).toContain('0 differ in the store, 0 in the index');
  expect(output).toContain('Deleted 0 plans');
  const [, requests, planbase, all] =
    /(\d+) requests took ([\d.]+) s of CPU in Planbase, .* with all engines ([\d.]+) s/.exec(output) ?? [];
  // Each client creates, reads, replaces and deletes nine plans at least once.
  expect(Number(requests)).toBeGreaterThanOrEqual(2 * 9 * 4);
  expect(Number(planbase)).toBeGreaterThan(0);
  expect(Number(all)).toBeGreaterThan(Number(planbase));
});

test('a script removes its own plans without ./dev load, and makes no time series for them', async () => {
  const org = `${unique()}.example`;
  const bearer = await token({ org });
  const headers = { authorization: `Bearer ${bearer}` };
  const body = largePlan({ objectId: `load-${unique()}-0`, services: 1, org });
  expect((await call('POST', '/v1/plans', { body, headers })).status).toBe(201);
  atEnd(() => call('DELETE', `/v1/plans/${body.objectId}`, { headers: { ...headers, 'if-match': '*' } }));
  // More than a page of the manifest, in fewer imports than the script has VUs for.
  const env = { PLANBASE_URL: api, PLANBASE_TOKEN: bearer, LOAD_ORG: org, LOAD_PLANS: '1001' };
  const runner = [process.execPath, 'load/runner/main.ts', 'load/import.ts'];
  const { output, errors } = await readEnd(Bun.spawn(runner, { env, stdio: ['ignore', 'pipe', 'pipe'] }));
  expect(errors).toBe('');
  expect(output).toContain('met    imported_plans: count==1001');
  expect(output).toMatch(/^\d\d time series$/m);
  const manifest = await call('GET', '/v1/manifest', { headers });
  expect(await manifest.json()).toMatchObject({ items: [{ objectId: body.objectId }] });
});

test('deletes its plans also when it is interrupted', async () => {
  const org = 'interrupted.example';
  const authorization = `Bearer ${await token({ org })}`;
  const countPlans = async () => {
    const answer = await call('GET', '/v1/plans?limit=100', { headers: { authorization } });
    return ((await answer.json()) as { items: readonly unknown[] }).items.length;
  };
  const child = startLoad('smoke', '--rate', '5', '--duration', '5m', '--org', org);
  await until('there are plans', 60_000, async () => (await countPlans()) > 0);
  child.kill('SIGINT');
  const { code, output } = await readEnd(child);
  expect(output).toMatch(/Deleted [1-9]\d* plans/);
  expect(code).toBe(130);
  await until('there are no plans', 60_000, async () => (await countPlans()) === 0);
});

test('exits with 1 if checks fail', async () => {
  // A token of an organization that may not write these plans.
  const token = await fetchToken(instance, process.env, { ...defaultTokenRequest, org: 'load.example' });
  const { code, output } = await runLoad(
    'freshness',
    '--duration',
    '1s',
    '--rate',
    '1',
    '--org',
    'other.example',
    '--token',
    token,
  );
  expect(output).toContain('MISSED checks');
  expect(code).toBe(1);
});

test('rejects an unknown script and lists all scripts', async () => {
  const { code, errors } = await runLoad('storm');
  expect(errors).toContain(
    `crud, freshness, import, ${hasQuotes ? 'quotes, ' : ''}search, smoke, soak, spike, steady, transactions`,
  );
  expect(code).toBe(1);
});

test('without a supervisor, as on macOS or with Compose, only --fault is refused', async () => {
  const preload = join(folder, 'darwin.ts');
  await Bun.write(preload, "Object.defineProperty(process, 'platform', { value: 'darwin' });");
  const run = (...more: string[]) => {
    const args = ['load', 'crud', '--vus', '1', '--duration', '1s', '--report', report, ...more];
    const env = { ...process.env, PLANBASE_INSTANCE: instance.name };
    return readEnd(
      Bun.spawn([process.execPath, `--preload=${preload}`, 'workshop/main.ts', ...args], {
        env,
        stderr: 'pipe',
      }),
    );
  };
  expect((await run()).output).toContain('0 differ in the store, 0 in the index');
  expect(await run('--fault')).toMatchObject({ code: 1, errors: expect.stringContaining('--fault needs') });
});
