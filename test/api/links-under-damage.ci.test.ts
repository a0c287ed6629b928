/** What follows a revision's links, where the history disagrees with the store. */
import { expect, test } from 'bun:test';
import { noteGap } from '../../src/store/history-gap.ts';
import { makeFolder } from '../support/at-end.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { elasticsearch } from '../support/planbase.ts';
import { openOrg, patch, put, remove, undo } from '../support/transactions.ts';

const planbase = await startPlanbase({ ANTI_ENTROPY_MS: '3600000' });
const { names, run } = planbase;
const { redis } = planbase.redis.store;
const { get, send, transact, newPlan } = await openOrg(planbase.roles.api.url);

/** Each write is in a millisecond of its own. */
async function write(action) {
  await Bun.sleep(2);
  const { status, items } = await transact([action]);
  expect(status).toBe(200);
  return items[0];
}

const edit = (before, planCostShares) => write(patch(before, { planCostShares }));
const toPlan = ({ objectId }) => `/v1/plans/${objectId}`;
const toPath = (written) => `${toPlan(written)}/revisions/${written.revision}`;
const toAsOf = async (written) => `${toPlan(written)}?asOf=${(await get(toPath(written))).at}`;
const naming = ({ revision }) => ({ status: 404, detail: expect.stringContaining(`${revision}`) });

async function listAncestors(written) {
  const { items } = await get(`${toPlan(written)}/revisions?ancestorsOf=${written.revision}`);
  return items.map(({ revision }) => revision);
}

async function callHistory(method, { objectId, revision }, document?) {
  await planbase.untilAtRest();
  const response = await fetch(`${elasticsearch}/${names.history}/_doc/${revision}?routing=${objectId}`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(document),
  });
  expect(response.ok).toBe(true);
  return response.json();
}

const dropFromHistory = (written) => callHistory('DELETE', written);
const dropFromStream = ({ revision }) => redis.xdel(names.changes, `${revision}-0`);

test('a revision’s ancestors skip writes that Redis lost, and a recovered copy counts as its original', async () => {
  const kept = await write(put(newPlan()));
  const folder = makeFolder();
  await planbase.untilAtRest();
  expect((await run('backup', folder)).code).toBe(0);
  const lost = await edit(kept, { deductible: 1 });
  const created = await write(put(newPlan()));
  const original = await write({ ...patch(created, { planCostShares: { copay: 1 } }), marks: ['clean'] });
  await planbase.untilAtRest();
  const workers = ['relay', 'search-consumer', 'history-consumer'];
  await Promise.all(workers.map((role) => planbase.roles[role].stop()));
  await redis.flushall();
  expect((await run('restore', folder)).code).toBe(0);
  await Promise.all(workers.map((role) => planbase.replace(role)));

  const later = await edit(kept, { copay: 1 });
  expect((await get(`${toPlan(kept)}/difference`)).from.revision).toBe(kept.revision);
  expect(await listAncestors(later)).toEqual([later.revision, kept.revision]);
  expect(await get(await toAsOf(lost))).toMatchObject(naming(lost));

  expect((await run('recover', '--plan', lost.objectId, '--accept')).code).toBe(0);
  expect((await run('recover', '--write')).code).toBe(0);
  await planbase.untilAtRest();
  const [copy] = (await get(`/v1/revisions?objectId=${created.objectId}&hasLinks=true`)).items;
  expect(copy).toMatchObject({ base: 0, copyOf: original.revision, marks: ['clean'] });
  expect(await listAncestors(copy)).toEqual([copy.revision, original.revision, created.revision]);
  await write(undo(copy));
  expect((await get(toPlan(copy))).planCostShares.copay).toBe(23);
  await dropFromHistory(original);
  expect(await transact([undo(copy)])).toMatchObject(naming(original));
});

test('a revision that the history lacks is read from the stream, or else named in a refusal', async () => {
  const missing = await edit(await write(put(newPlan())), { deductible: 1 });
  const last = await edit(missing, { copay: 1 });
  const asOf = await toAsOf(missing);
  await dropFromHistory(missing);
  expect((await get(`${toPath(last)}/base`)).revision).toBe(missing.revision);
  expect((await get(asOf)).planCostShares.deductible).toBe(1);

  await dropFromStream(missing);
  for (const answer of [
    await get(asOf),
    await get(`${toPath(last)}/base`),
    await get(`${toPlan(last)}/difference`),
    await send('POST', `${toPath(last)}/undo`, undefined, { 'if-match': '*' }),
    await transact([undo(last)]),
  ])
    expect(answer).toMatchObject(naming(missing));
  expect(await listAncestors(last)).toEqual([last.revision]);
});

test('recover revives a plan whose deletion is missing only if it is named', async () => {
  const created = await write(put(newPlan()));
  const deleted = await write(remove(created));
  await dropFromHistory(deleted);
  await redis.del(names.key(`plan:${created.objectId}`));
  const { code, lines } = await run('recover', '--write');
  expect([code, lines[0]]).toEqual([1, expect.stringMatching(`^${created.objectId}.*deleted on purpose`)]);
  expect((await get(toPlan(created))).status).toBe(404);
  expect((await run('recover', '--write', '--plan', 'mistyped')).errors).toContain('no lost revision');
  expect((await run('recover', '--write', '--plan', created.objectId)).code).toBe(0);
  expect((await get(toPlan(created), { 'cache-control': 'no-cache' })).status).toBe(200);
});

test('recover does not revive a plan on the evidence of an earlier loss once the history has had a gap', async () => {
  const created = await write(put(newPlan()));
  await dropFromHistory(await write(remove(created)));
  await redis.del(names.key(`plan:${created.objectId}`));
  const later = await write(put(newPlan()));
  const { _source } = await callHistory('GET', later);
  await callHistory('PUT', later, { ..._source, previous: created.revision - 1 });
  await fetch(`${elasticsearch}/${names.history}/_refresh`);
  expect((await run('recover')).lines.join()).toContain('Lost plans: 1');
  await noteGap(planbase.redis.store);
  expect((await run('recover', '--write')).lines[0]).toMatch(/deleted on purpose/);
  expect((await get(toPlan(created))).status).toBe(404);
});

/** Leaves a revision without `base`, as a stored history may have it. */
async function unlink(written) {
  const { _source } = await callHistory('GET', written);
  await callHistory('PUT', written, { ..._source, base: undefined });
  await dropFromStream(written);
}

test('an unlinked creation is not undone if no deletion precedes it', async () => {
  const plan = newPlan();
  const first = await write(put(plan));
  const deleted = await write(remove(first));
  const again = await write(put(plan));
  await unlink(again);
  expect((await get(`${toPath(again)}/base`)).status).toBe(204);
  await dropFromHistory(deleted);
  expect(await transact([undo(again)])).toMatchObject(naming(first));
});

test('an unlinked edit is not undone across a dead letter of its plan', async () => {
  const rejected = await edit(await write(put(newPlan())), { deductible: 1 });
  const other = await write(put(newPlan()));
  const last = await edit(rejected, { copay: 1 });
  const failed = names.key('failed:history');
  await unlink(last);
  await redis.zadd(failed, other.revision, other.revision);
  expect((await get(`${toPath(last)}/base`)).revision).toBe(rejected.revision);
  await redis.del(failed);
  await dropFromHistory(rejected);
  await redis.zadd(failed, rejected.revision, rejected.revision);
  expect((await transact([undo(last)])).detail).toContain('dead letter');
});
