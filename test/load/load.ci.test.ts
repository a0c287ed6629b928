import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultTokenRequest, fetchToken } from '../../local/token.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { call, instance, token, until } from '../support/planbase.ts';

const folder = makeFolder();
const report = join(folder, 'report.html');

function startLoad(...args: readonly string[]) {
  return Bun.spawn([process.execPath, 'workshop/main.ts', 'load', ...args, '--report', report], {
    env: { ...process.env, PLANBASE_INSTANCE: instance.name },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

const runLoad = (...args: readonly string[]) => readEnd(startLoad(...args));

test('smoke: all checks pass, no write is lost, and all plans are deleted', async () => {
  const { code, output, errors } = await runLoad('smoke');
  expect(errors).toBe('');
  expect(output).toContain('met    checks: rate==1');
  expect(output).toMatch(/writes of \d+ plans were acknowledged: 0 differ in the store, 0 in the index/);
  expect(code).toBe(0);
  const [, left] = /Deleted (\d+) plans/.exec(output) ?? [];
  expect(Number(left)).toBeGreaterThanOrEqual(20);
});

test('smoke writes a self-contained report', () => {
  const page = readFileSync(report, 'utf8');
  for (const name of ['read', 'conditional', 'create', 'search']) expect(page).toContain(`<td>${name}</td>`);
  expect(page).not.toMatch(/(?:src|href)=/);
});

test('crud: deletes its plans and reports the CPU time of requests', async () => {
  const { code, output } = await runLoad('crud', '--vus', '2', '--duration', '1s');
  expect(output).toContain('met    checks: rate==1');
  expect(output).toContain('0 differ in the store, 0 in the index');
  expect(output).toContain('Deleted 0 plans');
  const [, requests, planbase, all] =
    /(\d+) requests took ([\d.]+) s of CPU in Planbase, .* with all engines ([\d.]+) s/.exec(output) ?? [];
  // Each client creates, reads, replaces and deletes nine plans at least once.
  expect(Number(requests)).toBeGreaterThanOrEqual(2 * 9 * 4);
  expect(Number(planbase)).toBeGreaterThan(0);
  expect(Number(all)).toBeGreaterThan(Number(planbase));
  expect(code).toBe(0);
});

test('quotes: every household gets its credit', async () => {
  const { output } = await runLoad('quotes', '--rate', '20', '--duration', '1s', '--plans', '10');
  expect(output).toContain('met    checks');
  expect(output).toContain('Deleted 10 plans');
});

test('deletes its plans also when it is interrupted', async () => {
  const org = 'interrupted.example';
  const authorization = `Bearer ${await token({ org })}`;
  const countPlans = async () => {
    const answer = await call('GET', '/v1/plans?limit=100', { headers: { authorization } });
    return ((await answer.json()) as { items: readonly unknown[] }).items.length;
  };
  const child = startLoad('smoke', '--duration', '5m', '--org', org);
  await until('there are plans', 60_000, async () => (await countPlans()) > 0);
  child.kill('SIGINT');
  const { code, output } = await readEnd(child);
  expect(output).toMatch(/Deleted [1-9]\d* plans/);
  expect(code).toBe(130);
  await until('there are no plans', 60_000, async () => (await countPlans()) === 0);
});

test('exits with 1 if checks fail', async () => {
  // A token of an organisation that may not write these plans.
  const token = await fetchToken(instance, process.env, { ...defaultTokenRequest, org: 'load.example' });
  const { code, output } = await runLoad(
    'freshness',
    '--duration',
    '200ms',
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
  expect(errors).toContain('crud, freshness, import, quotes, smoke, soak, spike, steady');
  expect(code).toBe(1);
});
