import { afterAll, beforeEach, expect, test } from 'bun:test';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makePlan } from '../../src/plan/rates/make.ts';
import { runInProcess } from '../../test/support/command-in-process.ts';
import { planNumber } from '../../test/support/plans.ts';
import { exportPlans } from './export.ts';

const plans = [2025, 2026].map((planYear) =>
  makePlan('example.com', {
    id: 'P',
    planYear,
    planType: 'PPO',
    validFrom: `${planYear}-01-01`,
    validTo: undefined,
    texts: { planName: '=1+1', issuer: 'Caf\u00e9', state: 'TX', market: '', metalLevel: '' },
    amounts: { deductible: 1500 },
    otherTiers: [],
    documents: {},
    attributes: {},
    benefits: [{ name: 'X-ray', covered: true, copay: 30, deductibleApplies: 'first' }],
  }),
);
let lines: readonly unknown[] = [];
const api = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  fetch: () => new Response(lines.map((line) => `${JSON.stringify(line)}\n`).join('')),
});
const folder = await mkdtemp(join(tmpdir(), 'planbase-export-'));
afterAll(async () => {
  await api.stop(true);
  await rm(folder, { recursive: true });
});
beforeEach(() => {
  lines = [...plans, planNumber('1'), { token: '1.1', complete: true }];
});

async function run(...options: readonly string[]) {
  const args = ['cli/main.ts', 'export', '--url', api.url.origin, '--token', 'token', ...options];
  const child = Bun.spawn([process.execPath, ...args], { stdout: 'inherit', stderr: 'pipe' });
  return { output: await new Response(child.stderr).text(), code: await child.exited };
}

test('writes the chosen plans, and names those that a table cannot hold', async () => {
  const file = join(folder, 'plans.csv');
  const all = await run('--out', file);
  expect(all.output).toContain('12xvxc345ssdsds-508-1 does not fit in a table: it has no planYear.');
  expect([all.code, (await Bun.file(file).text()).split('\r\n').length]).toEqual([1, 4]);
  expect(await run('--year', '2026', '--state', 'TX', '--org', 'example.com', '--out', file)).toMatchObject({
    code: 0,
  });
  expect(await readFile(file, 'utf8')).toBe(
    '\uFEFFplan,planYear,planName,issuer,state,planType,validFrom,deductible,benefit,code,covered,copay\r\n' +
      "P,2026,'=1+1,Caf\u00e9,TX,PPO,2026-01-01,1500,X-ray,x-ray,yes,$30.00 Copay after deductible\r\n",
  );
  expect(await run('--year', '1999', '--out', file)).toMatchObject({ code: 0 });
  expect(await Bun.file(file).text()).toBe('plan,planYear,planType,validFrom,deductible,benefit,covered\r\n');
  const json = join(folder, 'plans.ndjson');
  expect(await run('--out', json)).toMatchObject({ code: 0 });
  expect(await Bun.file(json).text()).toBe(
    lines
      .slice(0, 3)
      .map((line) => `${JSON.stringify(line)}\n`)
      .join(''),
  );
}, 120_000);

test('leaves nothing behind when an export is incomplete', async () => {
  lines = lines.slice(0, -1);
  const before = await readdir(folder);
  expect(await run('--out', join(folder, 'cut.xlsx'))).toMatchObject({
    code: 1,
    output: expect.stringContaining('The export is incomplete. Run the command again.'),
  });
  expect(await readdir(folder)).toEqual(before);
  expect(await run('--out', 'plans.txt')).toMatchObject({
    code: 1,
    output: expect.stringContaining('plans.xlsx'),
  });
}, 120_000);

test('a failed export keeps the earlier file', async () => {
  using refusing = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: () => Response.json({ detail: 'Not allowed.' }, { status: 403 }),
  });
  const file = join(folder, 'earlier.ndjson');
  await Bun.write(file, 'earlier');
  const args = ['--url', refusing.url.origin, '--token', 'token', '--out', file];
  expect(await runInProcess(exportPlans, args)).toEqual({
    code: 1,
    said: expect.stringMatching(/403|Not allowed/),
  });
  expect(await readFile(file, 'utf8')).toBe('earlier');
});
