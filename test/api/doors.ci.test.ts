/** The same change has the same result through `import`, Files, the sheet, and an undo. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { listWrites } from '../../files/change-sets/history.ts';
import { readUndoEffect } from '../../files/plans/change-sets/credits.ts';
import { atEnd } from '../support/at-end.ts';
import { api, token } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { expectSameResults, openOrg, start, toId, toTables, variants } from './doors.ts';

test('every way to write plans gives the same plans and conflicts while a colleague edits', async () => {
  expect(await expectSameResults()).toMatchObject({ conflicts: [2] });
});

const raised = { ...start, deductible: 1200 };

/** Passes each request on to the API, unless `intercept` answers it. Returns the proxy's URL. */
function startProxy(intercept) {
  const proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 0,
    async fetch(request) {
      const { pathname, search } = new URL(request.url);
      const { method, headers } = request;
      const body = await request.text();
      const init = { method, headers, body: body || undefined, decompress: false };
      return (await intercept(pathname, body)) ?? fetch(api + pathname + search, init);
    },
  });
  atEnd(() => proxy.stop(true));
  return proxy.url.origin;
}

test('a colleague’s edit of one variant is merged, but one during the import holds back the whole plan', async () => {
  const org = await openOrg([start, start, start]);
  await org.addNote(0, '01');
  const proxy = startProxy(async (_, body) => {
    if (body.includes(toId(1, '03'))) await org.addNote(1, '03');
  });
  const { code, errors } = await org.run(toTables([raised, raised, raised]), ['--replace'], proxy);
  expect([code, errors]).toEqual([1, expect.stringContaining('change together or not at all')]);
  expect(await Promise.all([0, 1, 2].map(org.readDeductibles))).toEqual(
    [1200, 1000, 1200].map((amount) => variants.map(() => amount)),
  );
  const failed = await Bun.file(join(org.folder, 'plans.csv.failed.ndjson')).text();
  expect(
    failed
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  ).toMatchObject(
    variants.map((variant) => ({ status: 412, text: expect.stringContaining(toId(1, variant)) })),
  );
});

test('a variant that the API refuses holds back its whole plan, also in a dry run', async () => {
  const org = await openOrg([start]);
  const table = { 'plans.csv': toTables([raised])['plans.csv'].replace('HMO', 'H'.repeat(5_000)) };
  const preview = await org.run(table, ['--dry-run']);
  expect(preview).toMatchObject({
    code: 1,
    output: expect.stringMatching(/ 0 changed .* 2 kept .* 1 invalid/),
  });
  const { code, errors } = await org.run(table, ['--replace']);
  expect([code, errors]).toEqual([1, expect.stringMatching(/planType .*3 plans failed/s)]);
  expect(await org.readDeductibles(0)).toEqual([1000, 1000, 1000]);
});

/** Gives a variant's ID to a child of another plan, which only the API knows. */
async function takeId(org, number) {
  const objectId = `${org.name}:${toId(number, '03')}:2027`;
  const [{ plan }] = await org.read(0);
  await org.me.plans.create({
    ...plan,
    objectId: unique(),
    planCostShares: { ...plan.planCostShares, objectId },
    benefits: [],
  });
}

async function readStatuses(org) {
  const failed = await Bun.file(join(org.folder, 'plans.csv.failed.ndjson')).text();
  return failed.match(/(?<=^{"line":\d+,"status":)\d+/gm).join();
}

test('plans that one transaction refuses for different reasons stay whole, each with its own status', async () => {
  const org = await openOrg([start]);
  await takeId(org, 1);
  const proxy = startProxy(async (path) => {
    if (path === '/v1/transactions') await org.addNote(0, '03');
  });
  await org.run(toTables([raised, raised]), ['--replace'], proxy);
  expect(await readStatuses(org)).toBe('412,412,412,409,409,409');
});

test('without --replace, a plan is added whole or not at all, as its dry run says', async () => {
  const org = await openOrg([start]);
  await takeId(org, 1);
  const tables = toTables(Array(20).fill(start));
  tables['plans.csv'] = tables['plans.csv'].replace(`${toId(2, '01')},HMO`, `$&${'H'.repeat(5_000)}`);
  expect((await org.run(tables, ['--dry-run'])).output).toMatch(/51 new .* 4 kept .* 2 invalid/);
  const { code, errors } = await org.run(tables, []);
  expect([code, errors]).toEqual([1, expect.stringMatching(/3 unchanged +6 failed +51 created/)]);
  expect(await readStatuses(org)).toBe('422,422,422,409,409,409');
});

test('without --replace, a stored variant with other values holds back the missing ones', async () => {
  const org = await openOrg([start]);
  const more = [...variants, '04', '05'];
  expect((await org.run(toTables([raised], more), [])).errors).toMatch(/add --replace.*5 plans failed/s);
  expect((await org.run(toTables([start], more), [])).errors).toMatch(/3 unchanged +2 created/);
});

test('a plan that is too large for a transaction is streamed, with a warning', async () => {
  const org = await openOrg([start]);
  const all = ['00', '01', '02', '03', '04', '05', '06'];
  const { code, errors } = await org.run(toTables([raised], all, 450), ['--replace']);
  expect([code, errors]).toEqual([0, expect.stringContaining('too large for a transaction')]);
  expect(await org.readDeductibles(0)).toEqual([1200, 1200, 1200]);
});

test('a dry run with a token that may only read shows the changes without a warning', async () => {
  const org = await openOrg([start]);
  const onlyReads = await token({ org: org.name, scope: 'plans:read' });
  const { code, output, errors } = await org.run(toTables([raised]), ['--dry-run'], api, onlyReads);
  expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining('3 changed') });
  expect(errors).not.toContain('transaction');
});

test('without the scope to read, variants are written one by one, with a warning', async () => {
  const org = await openOrg([raised]);
  const onlyWrites = await token({ org: org.name, scope: 'plans:write' });
  expect(await org.run(toTables([raised, raised]), [], api, onlyWrites)).toMatchObject({
    code: 0,
    errors: expect.stringContaining('one by one, because the token lacks the scope plans:read'),
  });
  expect((await Promise.all([0, 1].map(org.readDeductibles))).flat()).toEqual(Array(6).fill(1200));
});

test('the preview of an undo mentions tax credits only for plans with rates', async () => {
  const org = await openOrg([start]);
  async function preview(write) {
    const changeSet = unique();
    await write(org.me.change({ id: changeSet }));
    const writes = await listWrites(org.page.send, { changeSet });
    return (await readUndoEffect(org.page.send, writes, { conflicts: [] })).lines;
  }
  const plan = largePlan({ objectId: unique(), services: 1, org: org.name });
  expect(await preview((change) => change.plans.create(plan))).toEqual([]);
  expect(await preview((change) => org.set(change, 0, raised))).toEqual([
    expect.stringContaining('tax credits'),
  ]);
});
