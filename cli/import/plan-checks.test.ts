import { afterAll, expect, test } from 'bun:test';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inVariants, makeVariants, setLimits } from '../../files/checks/variants.fixture.ts';
import { listen, named, summary, withRisingCost } from './plan-checks.fixture.ts';
import { PlanChecks } from './plan-checks.ts';

const folder = mkdtempSync(join(tmpdir(), 'planbase-checks-'));
afterAll(() => rmSync(folder, { recursive: true }));
const input = join(folder, 'plans.ndjson');
const list = `${input}.findings.ndjson`;
const { signal } = new AbortController();

async function check(plans, { limits, store, after = (_checks) => {} } = {}) {
  const checks = new PlanChecks(input, limits);
  for (const plan of plans) checks.add(plan);
  await after(checks);
  return await listen(() => checks.end(store));
}

const byVariant = (a, b) => a.objectId.slice(-7).localeCompare(b.objectId.slice(-7));

test('the checks report each plan once, even if its variants are scattered in the file', async () => {
  const plans = [...withRisingCost(1), ...makeVariants(undefined, { number: 2 }), ...withRisingCost(3)].sort(
    byVariant,
  );
  expect(await check(plans)).toEqual([...named(1), ...named(3), summary('2 plans')]);
});

test('variants beyond the memory limit are checked separately, and the output says so', async () => {
  const plans = [...withRisingCost(1), ...withRisingCost(2)].sort(byVariant);
  expect(await check(plans, { limits: { waitingBytes: 0, lookups: 0 } })).toEqual([
    expect.stringMatching(/^Checked \d+ plans without some variants/),
  ]);
});

test('the screen shows 20 plans, the illegal ones first, and a file has all', async () => {
  const odd = inVariants(['06'], setLimits({ familyOutOfPocketLimit: 3100 }));
  const unusual = Array.from({ length: 30 }, (_, at) => makeVariants(odd, { number: 10 + at }));
  const lines = await check([...unusual.flat(), ...withRisingCost(1)]);
  expect(lines.slice(0, 2)).toEqual(named(1));
  expect(lines).toHaveLength(41);
  expect(lines.at(-1)).toEndWith(`30 plans only unusual. These are warnings. For all findings, see ${list}.`);
  expect(readFileSync(list, 'utf8').trim().split('\n')).toHaveLength(31);
  expect(await check(makeVariants())).toEqual([]);
  expect(existsSync(list)).toBe(false);
});

test('variants that the files lack are read from the store', async () => {
  let status = 200;
  using server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    routes: {
      '/v1/plans/:id': ({ params }) =>
        Response.json(
          makeVariants().find(({ objectId }) => objectId === params.id),
          { status },
        ),
    },
  });
  const store = { api: { url: server.url.origin, newToken: async () => 'token' }, signal };
  const [, , , , silver73, silver87] = withRisingCost(1);
  expect(await check([silver87])).toEqual([]);
  expect(await check([silver87], { store })).toEqual([...named(1), summary('1 plan')]);
  expect(await check([silver87], { store, after: (checks) => checks.delete(silver73.objectId) })).toEqual([]);
  const deleteOthers = (checks) => checks.delete(silver73.objectId, 'other.example');
  expect(await check([silver87], { store, after: deleteOthers })).not.toEqual([]);
  const refused = { kind: 'decision', decision: { kind: 'new', plan: silver87 }, refusal: { problem: {} } };
  const after = (checks) => Array.fromAsync(checks.watch([refused]));
  expect(await check([], { store, after })).toEqual([]);
  const alone = [expect.stringMatching(/^Checked 1 plan without some variants/)];
  expect(await check([silver87], { store, limits: { waitingBytes: 1e6, lookups: 0 } })).toEqual(alone);
  status = 403;
  expect(await check([silver87], { store })).toEqual(alone);
});
