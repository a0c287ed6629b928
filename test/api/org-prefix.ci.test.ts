import { afterAll, expect, test } from 'bun:test';
import { readEnd } from '../support/command.ts';
import { importAll } from '../support/imports.ts';
import { authorize, call, token } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { startApi } from '../support/role.ts';
import { openOrg, patch, put, remove, undo } from '../support/transactions.ts';

const { url } = await startApi({ REQUIRE_ORG_PREFIX: 'on' });
const { org, send, transact } = await openOrg(url);
const asAdmin = await authorize({ org, scope: 'plans:read plans:write plans:admin' });

const paths = new Set<string>();
afterAll(() =>
  Promise.all([...paths].map((path) => call('DELETE', path, { headers: { ...asAdmin, 'if-match': '*' } }))),
);

function toPlan(objectId: string, owner = org) {
  paths.add(`/v1/plans/${objectId}`);
  return largePlan({ objectId, services: 0, org: owner });
}

/** Writes through the instance's API, which requires no prefix. */
async function storeEarlier(plan: object) {
  const response = await call('POST', '/v1/transactions', {
    body: { writes: [put(plan)] },
    headers: asAdmin,
  });
  return (await response.json()).items[0];
}

const refusal = { status: 409, detail: expect.stringContaining(`with "${org}:"`) };

test.each(['free', 'taken'])("every kind of write is refused another's %s ID", async (state) => {
  const id = `${org}.other:${unique()}`;
  if (state === 'taken') await storeEarlier(toPlan(id, `${org}.other`));
  const plan = toPlan(id);
  const [own] = (await transact([put(toPlan(`${org}:${unique()}`))])).items;
  const rename = { planCostShares: plan.planCostShares };
  const merging = { 'if-match': '*', 'content-type': 'application/merge-patch+json' };
  const [line] = await importAll(`${url}/v1/imports`, await token({ org }), JSON.stringify(plan));
  for (const answer of [
    await send('POST', '/v1/plans', plan),
    await send('POST', '/v1/plans', toPlan(unique()), asAdmin),
    await send('POST', '/v1/plans?isDryRun=true', plan),
    await send('PUT', `/v1/plans/${id}`, plan, { 'if-none-match': '*' }),
    await send('PATCH', `/v1/plans/${own.objectId}`, JSON.stringify(rename), merging),
    await transact([put(plan)]),
    await transact([patch(own, rename)]),
    line.problem,
  ])
    expect(answer).toMatchObject(refusal);
});

test('a stored plan keeps IDs with a foreign prefix through a deletion and its undo, but gets no new ones', async () => {
  const plan = toPlan(`other.example:${unique()}:2027`);
  const stored = await storeEarlier(plan);
  const derived = { planCostShares: { ...plan.planCostShares, objectId: `${plan.objectId}:more` } };
  expect(await transact([patch(stored, derived)])).toMatchObject(refusal);
  const [edited] = (await transact([put({ ...plan, planType: 'HMO' }, stored.revision)])).items;
  const [deleted] = (await transact([remove(edited)])).items;
  expect((await transact([undo(deleted)])).items).toMatchObject([{ outcome: 'created' }]);
});

test("an organization whose prefix lies within another's gets no IDs", async () => {
  const inner = `${org}:b`;
  const answer = await send(
    'POST',
    '/v1/plans',
    toPlan(`${inner}:1`, inner),
    await authorize({ org: inner }),
  );
  expect(answer).toMatchObject({ status: 409, detail: expect.stringContaining('colon') });
});

test('verify invents IDs with the prefix', async () => {
  const line = [process.execPath, 'cli/main.ts', 'verify', '--url', url, '--token', await token({ org })];
  expect(await readEnd(Bun.spawn(line, { stdio: ['ignore', 'pipe', 'pipe'] }))).toMatchObject({ code: 0 });
});
