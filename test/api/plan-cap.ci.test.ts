import { expect, test } from 'bun:test';
import { listWrites } from '../../files/change-sets/history.ts';
import { Undo } from '../../files/plans/change-sets/undo.ts';
import { call } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';
import { openOrg, put, remove } from '../support/transactions.ts';
import { whenVisible } from '../support/when-visible.ts';

const { url: base } = await startApi({ PLANS_PER_ORG: '1' });

test('every way to add a plan stops at PLANS_PER_ORG, and an import goes on', async () => {
  const { authorized, send, transact, newPlan } = await openOrg(base);
  const [first, second] = [newPlan(), newPlan()];
  const [created] = (await transact([put(first)])).items;
  const [deleted] = (await transact([remove(created), put(second)])).items;
  const path = `/v1/plans/${first.objectId}`;
  for (const answer of [
    await send('POST', '/v1/plans', first),
    await send('PUT', path, first, { 'if-none-match': '*' }),
    await send('POST', `${path}/revisions/${deleted.revision}/undo`),
    await transact([put(first)]),
  ])
    expect(answer).toMatchObject({ status: 413, type: 'urn:planbase:problem:too-many-plans' });

  const body = [first, second].map((plan) => JSON.stringify(plan)).join('\n');
  const headers = { ...authorized, 'content-type': 'application/x-ndjson' };
  const lines = (await (await call('POST', '/v1/imports', { base, body, headers })).text())
    .trim()
    .split(/\n+/);
  expect(lines.map((line) => JSON.parse(line).status)).toEqual([413, 200]);
});

test('an undo can restore a plan at PLANS_PER_ORG if it also deletes one', async () => {
  const { authorized, transact, newPlan } = await openOrg(base);
  const inSet = { headers: { 'change-set': 'swap' } };
  const second = newPlan();
  const [first] = (await transact([put(newPlan())])).items;
  const [, { revision }] = (await transact([remove(first), put(second)], inSet)).items;
  await transact([put({ ...second, planType: 'HMO' }, revision)], inSet);
  const send = (method, path, body, headers) =>
    whenVisible(() => call(method, path, { base, body, headers: { ...authorized, ...headers } }));
  const undo = new Undo(send, await listWrites(send, { changeSet: 'swap' }));
  expect(await undo.run()).toMatchObject({ deleted: 1, restored: 1, conflicts: [] });
});
