import { expect, test } from 'bun:test';
import { walk } from '../support/pages.ts';
import { authorize } from '../support/planbase.ts';
import { openOrg, patch, put, remove } from '../support/transactions.ts';

const { org, authorized, get, send, transact, newPlan } = await openOrg();
const write = async (action, headers = {}) => (await transact([action], { headers })).items[0];

const plan = newPlan();
const path = `/v1/plans/${plan.objectId}/revisions`;
const created = await write({ ...put(plan), marks: [] });
const colleague = await authorize({ org, subject: 'colleague' });
const edited = await write({ ...patch(created, { planType: 'edited' }), marks: ['clean'] }, colleague);
const deleted = await write(remove(edited));
const current = { 'change-token': `${deleted.revision}` };

test('revisions include `base` and `marks` only with hasLinks=true', async () => {
  for (const url of [path, '/v1/revisions', `${path}/${edited.revision}`]) {
    const linked = await get(`${url}?hasLinks=true`, current);
    expect(linked.items?.[1] ?? linked).toMatchObject({ base: created.revision, marks: ['clean'] });
    expect(JSON.stringify(await get(url))).not.toMatch(/"base"|"marks"/);
  }
});

test('a revision does not store an empty list of `marks`', async () => {
  expect(await get(`${path}/${created.revision}?hasLinks=true`)).not.toHaveProperty('marks');
});

test("only a plan's organization can read the base of its revision", async () => {
  const base = `${path}/${edited.revision}/base`;
  expect(await get(base)).toMatchObject({ revision: created.revision, base: 0, plan });
  expect((await get(`${path}/${created.revision}/base`)).status).toBe(204);
  expect((await (await openOrg()).get(base)).status).toBe(404);
});

test('ancestors are listed in pages', async () => {
  const list = async (first) =>
    (await walk(`${path}?ancestorsOf=${first}&limit=1`, authorized)).map(({ revision }) => revision);
  expect(await list(deleted.revision)).toEqual([deleted.revision, edited.revision, created.revision]);
  expect(await list(created.revision)).toEqual([created.revision]);
  expect(await list(Number.MAX_SAFE_INTEGER)).toEqual([]);
});

test('revisions are filtered by their actor', async () => {
  const { items } = await get('/v1/revisions?actor=colleague', current);
  expect(items).toMatchObject([{ revision: edited.revision }]);
});

test("a link never names another organization's revision", async () => {
  const other = await openOrg();
  const admin = await authorize({ org: other.org, scope: 'plans:read plans:write plans:admin' });
  const { revision } = await write(put(other.newPlan({ objectId: plan.objectId })), admin);
  expect((await other.get(`${path}/${revision}?hasLinks=true`)).base).toBe(0);
});

test('an import line can set the `marks` of its revision', async () => {
  const plan = newPlan();
  const sendLine = (line) => send('POST', '/v1/imports', line, { 'content-type': 'application/x-ndjson' });
  const refused = await sendLine({ revision: 0, plan, marks: ['Not a mark'] });
  expect(refused.problem.errors).toMatchObject([{ pointer: '/marks/0' }]);
  const { etag } = await sendLine({ revision: 0, plan, marks: ['first'] });
  await sendLine({ revision: Number(JSON.parse(etag)), delete: plan.objectId, marks: ['last'] });
  const later = { 'change-token': `${(await write(put(newPlan()))).revision}` };
  const { items } = await get(`/v1/plans/${plan.objectId}/revisions?hasLinks=true`, later);
  expect(items.map(({ marks }) => marks)).toEqual([['last'], ['first']]);
});
