/** What CMS's files do to plans that were edited or deleted since. */
import { describe, expect, test } from 'bun:test';
import { nameUndo, newUndoId } from '../../../files/change-sets/names.ts';
import { cmsReason } from '../../../files/plans/revisions.ts';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { writeMarket } from './market.fixture.ts';

const id = '11111TX0010001-01';
const correct = (store, rate, options?) => store.import(writeMarket([{ number: 1, rate }]), options);
const undo = (store, plan, changeSet, reason) =>
  store.write(plan.objectId, plan, { changeSet: newUndoId(changeSet), reason: nameUndo(reason) });

async function openEdited() {
  const store = new MemoryStore();
  store.writesRecords = false;
  await correct(store, 400);
  store.edit(id, (plan) => Object.assign(plan.planCostShares, { deductible: 750 }), { actor: 'staff' });
  return store;
}

test.each([
  ['without links', 'keeps its history'],
  ['without links', 'is erased'],
  ['with links', 'is erased'],
])('an unedited plan that has two imports %s, and that %s, takes further corrections', async (form, fate) => {
  const store = new MemoryStore();
  store.writesLinks = form === 'with links';
  await correct(store, 400);
  expect((await correct(store, 401)).kinds).toEqual(['changed']);
  store.writesLinks = true;
  for (const rate of [402, 403]) {
    if (fate === 'is erased') store.erase();
    expect((await correct(store, rate)).kinds).toEqual(['changed']);
  }
});

test('a plan whose edit was erased is neither corrected nor withdrawn, until it is overwritten once', async () => {
  const store = await openEdited();
  await correct(store, 401);
  store.erase();
  expect(await correct(store, 402)).toEqual({
    kinds: ['kept'],
    said: [expect.stringMatching(/lacks revision r\d+/)],
  });
  expect((await store.import(writeMarket([{ number: 2 }]))).kinds).toEqual(['new', 'kept']);
  await correct(store, 402, { overwrites: true, removesMissing: true });
  expect((await correct(store, 403)).kinds).toEqual(['changed']);
});

test.each([
  [
    'an import that overwrote it',
    cmsReason,
    (store) => correct(store, 401, { overwrites: true, changeSet: 'a' }),
  ],
  ['a deletion', 'Deleted', (store) => store.write(store.plans[id].objectId, undefined, { changeSet: 'a' })],
])('an edit stays an edit after the undo of %s', async (_, reason, change) => {
  const store = await openEdited();
  const edited = store.plans[id];
  await change(store);
  undo(store, edited, 'a', reason);
  expect((await correct(store, 402)).kinds).toEqual(['changed']);
  expect(store.plans[id].planCostShares.deductible).toBe(750);
});

async function listDecisions(store, files) {
  const decisions = [];
  await store.import(files, { onDecision: (each) => decisions.push(each) });
  return decisions;
}

describe('a deletion', () => {
  test('of a plan from the CMS files is an edit', async () => {
    const store = new MemoryStore();
    const files = writeMarket([{ number: 1 }]);
    await store.import(files);
    store.write(store.plans[id].objectId, undefined, { actor: 'bob' });
    expect(await listDecisions(store, files)).toMatchObject([
      { kind: 'kept', notes: [{ text: expect.stringContaining('deleted by bob') }] },
    ]);
  });
});

describe('an import', () => {
  test('gives a new plan no record if it is from the CMS files, even after a correction', async () => {
    const store = new MemoryStore();
    const sources = [];
    await store.import(writeMarket([{ number: 1 }]), { onDecision: (each) => sources.push(each.sources) });
    await store.import(writeMarket([{ number: 1, rate: 401 }]), {
      onDecision: (each) => sources.push(each.sources),
    });
    expect(sources).toEqual([undefined, '']);
  });
});

test.each([10, 20])('CMS files keep a stored copay of %d', async (copay) => {
  const store = new MemoryStore();
  await correct(store, 400);
  store.edit(id, (plan) => Object.assign(plan.planCostShares, { copay }), {
    reason: cmsReason,
    marks: ['clean'],
  });
  for (const [rate, kind] of [
    [400, 'unchanged'],
    [401, 'changed'],
  ]) {
    const decisions = await listDecisions(store, writeMarket([{ number: 1, rate }]));
    expect(decisions).toMatchObject([{ kind, notes: [], cells: [] }]);
    expect(decisions.flatMap(({ newer = [], reverted = [] }) => [...newer, ...reverted])).toEqual([]);
  }
  expect(store.plans[id].planCostShares.copay).toBe(copay);
});
