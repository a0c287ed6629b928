/** Redis comes back older than it was. Each test ends without an open loss. */
import { expect, test } from 'bun:test';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listChangeSets } from '../../files/change-sets/history.ts';
import { readUndone, toListed } from '../../files/change-sets/undone.ts';
import { openSearch } from '../../src/es/client.ts';
import { readManifest, writeManifest } from '../../src/maintenance/backup/folder.ts';
import { checkLosses } from '../../src/maintenance/doctor/check-losses.ts';
import { trim } from '../../src/store/indexing/changes.ts';
import { makeFolder } from '../support/at-end.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { call, elasticsearch, until } from '../support/planbase.ts';
import { freePort, takeSnapshot } from '../support/redis.ts';
import { openOrg, patch, put, remove, undo } from '../support/transactions.ts';
import { whenVisible } from '../support/when-visible.ts';

const planbase = await startPlanbase({ ANTI_ENTROPY_MS: '3600000' });
const { names, roles, redis } = planbase;
const { org, authorized, get, transact, newPlan } = await openOrg(roles.api.url);

/** Returns when the history has the writes. */
async function write(actions, changeSet = crypto.randomUUID()) {
  const { status, items } = await transact(actions, { headers: { 'change-set': changeSet } });
  expect(status).toBe(200);
  await get(`/v1/revisions?changeSet=${changeSet}`);
  return items;
}

const create = async () => (await write([put(newPlan())]))[0];
const edit = async (before, planCostShares) => (await write([patch(before, { planCostShares })]))[0];
const read = ({ objectId }) => get(`/v1/plans/${objectId}`, { 'cache-control': 'no-cache' });
const readWarnings = async () => (await planbase.pipeline()).durability.warnings.join();

async function run(...args) {
  const { code, lines, errors } = await planbase.run(...args);
  return { code, said: [...lines, errors].join('\n') };
}

const saying = (code, text) => ({ code, said: expect.stringContaining(text) });
const allIsWell = saying(0, 'The history shows no lost plans.');
const complete = saying(0, 'The backup is complete');

async function lose(work) {
  await planbase.untilAtRest();
  const comeBack = await takeSnapshot(redis);
  const result = await work();
  await planbase.untilAtRest();
  await comeBack();
  return result;
}

async function trimStream() {
  await create();
  await planbase.untilAtRest();
  await until('the stream is trimmed', waitMs, async () => {
    await trim(redis.store, 0);
    return (await redis.store.redis.xlen(names.changes)) <= 1;
  });
}

async function dropFromHistory({ objectId, revision }) {
  const url = `${elasticsearch}/${names.history}/_doc/${revision}?routing=${objectId}`;
  expect((await fetch(url, { method: 'DELETE' })).ok).toBe(true);
}

const listHistoryFiles = (folder) =>
  readdirSync(folder)
    .filter((name) => name.startsWith('history-'))
    .map((name) => join(folder, name));

const readHistoryFiles = (folder) =>
  listHistoryFiles(folder)
    .map((path) => Buffer.from(Bun.gunzipSync(readFileSync(path))))
    .join('');

/** A second call restores the files. */
function damageHistoryFiles(folder) {
  for (const path of listHistoryFiles(folder)) writeFileSync(path, readFileSync(path).reverse());
}

/** Removes the count of revisions, which a manifest of backup format 1 may lack. */
async function removeCount(folder) {
  const { format: _, files, ...manifest } = await readManifest(folder);
  await writeManifest(folder, { ...manifest, files: files.map(({ history: _, ...file }) => file) });
}

// It comes first, because later tests leave gaps in the history.
test('a damaged backup without a count of revisions is repaired only if the history has no gap', async () => {
  const folder = makeFolder();
  const first = await create();
  await edit(first, { copay: 1 });
  await trimStream();
  await run('backup', folder);
  await removeCount(folder);
  damageHistoryFiles(folder);
  expect(await run('backup', folder)).toEqual(complete);
  expect(readHistoryFiles(folder)).toContain(`"revision":${first.revision}`);

  await removeCount(folder);
  await dropFromHistory(first);
  damageHistoryFiles(folder);
  expect(await run('backup', folder)).toEqual(saying(1, 'Damaged files'));
  damageHistoryFiles(folder);
  expect((await run('restore', folder, '--history')).code).toBe(0);
});

test('a damaged backup is repaired although it has a lost revision between its changes', async () => {
  const folder = makeFolder();
  const plan = await create();
  const lost = await lose(() => edit(plan, { deductible: 1 }));
  expect(await run('recover', '--write')).toEqual(allIsWell);
  await run('backup', folder);
  damageHistoryFiles(folder);
  expect(await run('backup', folder)).toEqual(complete);
  expect(readHistoryFiles(folder)).toContain(`"revision":${lost.revision}`);
  expect((await run('restore', folder, '--check')).code).toBe(0);
});

test('doctor says so if it could not look for losses', async () => {
  const search = openSearch([`http://127.0.0.1:${freePort()}`], 1_000, names);
  const findings = await checkLosses({ store: redis.store, search }).finally(() => search.close());
  expect(findings).toEqual([
    { part: 'redis', note: expect.stringContaining('Lost writes were not checked') },
  ]);
});

test('doctor, the pipeline, and the metric report a loss until it is recovered', async () => {
  const plan = await create();
  await lose(() => edit(plan, { deductible: 1 }));
  await roles['history-consumer'].stop();
  const warning = 'Redis has lost confirmed writes to at least 1 plan.';
  expect(await run('doctor')).toEqual(saying(1, warning));
  await planbase.replace('history-consumer');
  await until('the loss is noticed', waitMs, async () => (await readWarnings()).includes(warning));
  expect(await (await fetch(`${roles.relay.url}/metrics`)).text()).toMatch(/^planbase_lost_plans\S* 1$/m);

  expect(await run('recover', '--write')).toEqual(allIsWell);
  expect((await read(plan)).planCostShares.deductible).toBe(1);
  expect(await readWarnings()).not.toContain('has lost');
  expect((await run('doctor')).said).not.toContain('has lost');
});

test('recover brings everything back, even a text that contradicts its price', async () => {
  const plan = newPlan({ benefits: [{ name: 'Visit', covered: true, copay: 45, text: '$20' }] });
  // Only an undo can store such a text.
  await lose(() => write([put(plan)], 'undo-00000000.x'));
  expect(await run('recover', '--write')).toEqual(allIsWell);
  expect(await read(plan)).toMatchObject(plan);
});

test('a later write is kept, and the lost values are applied only on request', async () => {
  const [plan, repeated] = [await create(), await create()];
  await lose(() => Promise.all([plan, repeated].map((each) => edit(each, { deductible: 1 }))));
  await edit(plan, { copay: 2 });
  await edit(await edit(repeated, { deductible: 1 }), { deductible: 3 });
  const named = await run('recover', '--write');
  expect(named).toEqual(saying(1, '/planCostShares/deductible was 1, and is 2000 now'));
  expect(named.said).not.toMatch(new RegExp(`The history shows no lost plans|${repeated.objectId}`));
  expect((await read(plan)).planCostShares).toMatchObject({ deductible: 2000, copay: 2 });

  expect((await run(.../recover --plan .*/.exec(named.said)[0].split(' '))).code).toBe(0);
  expect((await read(plan)).planCostShares).toMatchObject({ deductible: 1, copay: 2 });
  expect(await run('recover')).toEqual(allIsWell);
});

test('lost values that would make the plan invalid are rejected, and accepting keeps all plans as they are', async () => {
  const plan = newPlan();
  const [stored] = await write([put(plan)]);
  const objectId = crypto.randomUUID();
  const [, created] = await lose(() =>
    write([
      put({ ...plan, planCostShares: { ...plan.planCostShares, objectId } }, stored.revision),
      put(newPlan()),
    ]),
  );
  const later = { ...plan, linkedPlanServices: [{ ...plan.linkedPlanServices[0], objectId }] };
  await write([put(later, stored.revision)]);
  expect(await run('recover', '--plan', plan.objectId, '--write')).toEqual(saying(1, 'is already used by'));

  expect((await run('recover', '--accept', '--write')).code).toBe(2);
  expect(await run('recover', '--accept')).toEqual(saying(0, 'Accepted losses: 2'));
  expect(await run('recover', '--write')).toEqual(allIsWell);
  expect(await read(plan)).toMatchObject(later);
  expect((await read(created)).status).toBe(404);
});

test.each(['Accepted the loss of revision', 'Applied the lost values of revision'])(
  'a writer settles no loss with the reason "%s"',
  async (text) => {
    const plan = await create();
    const lost = await lose(() => edit(plan, { deductible: 1 }));
    const reason = `${text} ${lost.revision}`;
    const headers = { 'change-reason': encodeURIComponent(reason), 'change-set': `after-${lost.revision}` };
    await transact([patch(plan, { planCostShares: { copay: 2 } })], { headers });
    expect(await run('recover')).toEqual(saying(1, 'Lost writes that others have followed: 1'));
    const { items } = await get(`/v1/revisions?changeSet=${headers['change-set']}`);
    expect(items).toMatchObject([{ statedByClient: { reason: `${reason}.` } }]);
    expect(await run('recover', '--accept')).toEqual(saying(0, 'Accepted losses: 1'));
  },
);

test('recover says that a lost deletion stops backups, and its command ends that', async () => {
  const folder = makeFolder();
  const plan = await create();
  await lose(async () => {
    await write([remove(plan)]);
    await run('backup', folder);
  });
  expect(await run('backup', folder)).toEqual(saying(1, 'No backup was made'));
  expect(await run('recover')).toEqual(saying(0, 'backup refuses'));
  const { said } = await run('recover', '--plan', plan.objectId);
  expect(await run(.../recover --plan .*/.exec(said)[0].split(' '))).toEqual(saying(0, 'Accepted losses: 1'));
  expect(await run('backup', folder)).toEqual(complete);
});

test('recover gives no advice about markets if no plan is in one', async () => {
  await create();
  expect(await run('recover')).toEqual({
    code: 0,
    said: expect.stringMatching(/^The history shows no lost plans\.\n/),
  });
});

test('a change set whose undo was lost is not shown as undone, and after recover as partly undone', async () => {
  const send = (method, path, body, headers) =>
    whenVisible(() =>
      call(method, path, { base: roles.api.url, body, headers: { ...authorized, ...headers } }),
    );
  const readLabel = async () => {
    await get('/v1/revisions?changeSet=wrong');
    const { items } = await listChangeSets(send, {});
    return (await readUndone(send, items.map(toListed), toListed)).get(`${org} wrong`);
  };
  const wrong = await write([put(newPlan()), patch(await create(), { planType: 'wrong' })], 'wrong');
  await lose(async () => {
    await write(wrong.map(undo), 'undo-12345678.wrong');
    expect(await readLabel()).toMatchObject({ isWhole: true });
  });
  expect(await readLabel()).toBeUndefined();
  const recovered = await run('recover', '--write');
  expect(recovered).toEqual(saying(0, 'part of an undo. It was part of a transaction whose other writes'));
  expect(recovered.said).not.toContain('The history shows no lost plans');
  expect(await readLabel()).toMatchObject({ isWhole: false });

  await write([remove(wrong[0])]);
  expect(await run('recover')).toEqual(allIsWell);
  expect(await readLabel()).toMatchObject({ isWhole: true });
});

test.each([
  ['a creation', () => create()],
  ['an edit', (plan) => edit(plan, { deductible: 1 })],
])('a backup keeps %s that both engines have lost, until it is recovered', async (_, change) => {
  const folder = makeFolder();
  const plan = await create();
  const lost = await lose(async () => {
    const written = await change(plan);
    expect(await run('backup', folder)).toEqual(complete);
    return written;
  });
  await dropFromHistory(lost);
  expect(await run('backup', folder)).toEqual(saying(1, `backup ${folder}-`));
  await trimStream();
  expect(await run('backup', folder)).toEqual(saying(1, `revision ${lost.revision}`));
  expect((await run('restore', folder, '--history')).code).toBe(0);
  expect(await run('recover', '--write')).toEqual(saying(0, 'written as'));
  expect(await run('backup', folder)).toEqual(complete);
});

test('a backup keeps revisions that the history has lost, and adds those that were restored', async () => {
  const [older, newer] = [makeFolder(), makeFolder()];
  const first = await create();
  await edit(first, { copay: 1 });
  await run('backup', older);
  await trimStream();
  await dropFromHistory(first);
  for (const folder of [older, newer]) expect(await run('backup', folder)).toEqual(complete);
  const line = `"revision":${first.revision}`;
  expect(readHistoryFiles(older)).toContain(line);
  expect(readHistoryFiles(newer)).not.toContain(line);
  await run('restore', older, '--history');
  expect(await run('backup', newer)).toEqual(complete);
  expect(readHistoryFiles(newer)).toContain(line);

  await dropFromHistory(first);
  damageHistoryFiles(newer);
  expect(await run('backup', newer)).toEqual(saying(1, 'Damaged files'));
});
