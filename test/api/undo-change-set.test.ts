import { expect, test } from 'bun:test';
import { describeUndo } from '../../src/insurance/plan-files/change-sets/describe.ts';
import { listWrites } from '../../src/insurance/plan-files/change-sets/history.ts';
import { Undo } from '../../src/insurance/plan-files/change-sets/undo.ts';
import { call } from '../support/planbase.ts';
import { openOrg, put, remove } from '../support/transactions.ts';

async function open() {
  const own = await openOrg();
  const send = (method, path, body, headers) =>
    call(method, path, { body, headers: { ...own.authorized, ...headers } });
  const read = async (objectId) => {
    const { status, headers, ...plan } = await own.get(`/v1/plans/${objectId}`);
    return status === 200 ? { plan, revision: Number(headers.get('etag').replaceAll('"', '')) } : undefined;
  };
  const inSet = { headers: { 'change-set': 'wrong', 'change-reason': 'Wrong%20rates' } };
  return {
    ...own,
    send,
    read,
    inSet,
    variants: (number, more) =>
      ['00', '01', '02'].map((variant) =>
        own.newPlan({ objectId: `${own.org}:99901TX00100${number}-${variant}:2027`, ...more }),
      ),
    async edit(plans, change, options) {
      const stored = await Promise.all(plans.map(({ objectId }) => read(objectId)));
      const writes = stored.map(({ plan, revision }) => put({ ...plan, ...change }, revision));
      expect((await own.transact(writes, options)).status).toBe(200);
    },
    names: (plans) => Promise.all(plans.map(async ({ objectId }) => (await read(objectId))?.plan.planName)),
    openUndo: async (options?, through = send) =>
      new Undo(through, await listWrites(send, { changeSet: 'wrong' }), options),
  };
}

test('keeps all variants of a plan with a conflict, and undoes the others', async () => {
  const { transact, variants, edit, names, inSet, openUndo, get } = await open();
  const [changed, contested, deleted, created] = [10, 11, 12, 13].map((number) =>
    variants(number, { planName: 'Right' }),
  );
  const { items } = await transact([...deleted, ...changed, ...contested].map((plan) => put(plan)));
  await edit([...changed, ...contested], { planName: 'Wrong' }, inSet);
  await transact([...items.slice(0, 3).map(remove), ...created.map((plan) => put(plan))], inSet);
  await edit([contested[1]], { planName: 'Later' });
  await edit([changed[0]], { planType: 'EPO' });

  const preview = await (await openUndo({ isDryRun: true })).run();
  expect(await names(changed)).toEqual(['Wrong', 'Wrong', 'Wrong']);
  const undo = await openUndo();
  expect(await undo.run()).toEqual(preview);
  expect(describeUndo(preview, false)).toEqual([
    'The undo reverted 3 plan variants, restored 3 plan variants, and deleted 3 plan variants.',
    '1 plan cannot be undone, and stays as it is in all variants.',
  ]);
  expect(preview.conflicts[0].reason).toContain('99901TX0010011-01: Name was "Wrong"');
  expect(await names([...changed, ...deleted])).toEqual(Array(6).fill('Right'));
  expect(await names(contested)).toEqual(['Wrong', 'Later', 'Wrong']);
  expect(await names(created)).toEqual([undefined, undefined, undefined]);
  expect((await get(`/v1/plans/${changed[0].objectId}`)).planType).toBe('EPO');
  const [newest] = (await get('/v1/change-sets', { 'change-token': undo.token })).items;
  expect(newest).toMatchObject({ changeSet: undo.changeSet, reason: 'Undo: Wrong rates' });
});

test('undoes a plan that was written twice, and finds it undone the next time', async () => {
  const { transact, variants, edit, names, inSet, openUndo } = await open();
  const [old, created] = [variants(10, { planName: 'Right' }), variants(11)];
  await transact(old.map((plan) => put(plan)));
  await transact(
    created.map((plan) => put(plan)),
    inSet,
  );
  for (const planName of ['Wrong', 'Worse']) await edit([...old, ...created], { planName }, inSet);
  const expected = { reverted: 3, deleted: 3, left: 0, conflicts: [] };
  expect(await (await openUndo({ isDryRun: true })).run()).toMatchObject(expected);
  expect(await (await openUndo()).run()).toMatchObject(expected);
  expect(await names([old[0], created[0]])).toEqual(['Right', undefined]);
  expect(await (await openUndo()).run()).toMatchObject({ unchanged: 6, left: 0, conflicts: [] });
});

test('splits what is too large between plans, and continues after a lost answer', async () => {
  const { transact, variants, names, inSet, openUndo, send } = await open();
  const attributes = Object.fromEntries(Array.from({ length: 90 }, (_, at) => [`n${at}`, 'x'.repeat(990)]));
  const plans = Array.from({ length: 9 }, (_, at) => variants(10 + at, { planName: 'Wrong', attributes }));
  for (const own of plans) {
    const writes = own.map((plan) => put(plan));
    expect((await transact(writes, inSet)).status).toBe(200);
  }
  const statuses = [];
  const undo = await openUndo({}, async (...request) => {
    const response = await send(...request);
    statuses.push(response.status);
    if (statuses.length === 2) throw new Error('cut');
    return response;
  });
  await expect(undo.run()).rejects.toThrow('cut');
  expect(statuses).toEqual([413, 200]);
  expect(await names(plans.flat())).toEqual([...Array(9).fill('Wrong'), ...Array(18).fill(undefined)]);
  expect(await undo.run()).toMatchObject({ deleted: 9, unchanged: 18, left: 0 });
});

test('returns an object to the plan that it was moved from', async () => {
  const { transact, newPlan, edit, read, inSet, openUndo } = await open();
  const [giver, taker] = [newPlan(), newPlan()];
  await transact([put(giver), put(taker)]);
  await edit([giver], { linkedPlanServices: [] }, inSet);
  await edit([taker], { linkedPlanServices: giver.linkedPlanServices }, inSet);
  expect(await (await openUndo()).run()).toMatchObject({ reverted: 2, conflicts: [] });
  expect((await read(giver.objectId)).plan).toEqual(giver);
});
