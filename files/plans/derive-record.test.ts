import { describe, expect, test } from 'bun:test';
import { findLostEdits } from './edits.ts';
import { MemoryStore } from './store.fixture.ts';

describe('a plan that was synced without a record', () => {
  const toFiles = (deductible) => ({
    'plans.csv': `plan,planYear,planType,deductible,benefit specialist\nA,2027,PPO,${deductible},\n`,
  });
  const setDeductible = (deductible) => (plan) => Object.assign(plan.planCostShares, { deductible });
  const synced = { actor: 'job', reason: 'Synced catalog' };

  /** The plan has a value of a column that was dropped. */
  async function openSynced() {
    const first = new MemoryStore();
    await first.import(toFiles(900));
    const store = new MemoryStore();
    const custom = { team: 'North', syncedFrom: ['catalog', '0a1b2c3d', 'a6fcd0c7'] };
    store.write('a:A:2027', { ...first.plans.A, custom }, synced);
    return store;
  }
  const sync = async (store, deductible) =>
    (await store.import(toFiles(deductible), { source: 'catalog', subject: 'job' })).said;
  const findLost = async (store) => {
    const { readCurrent, revisions } = store.open();
    const newest = await readCurrent('a:A:2027');
    return (await findLostEdits(newest, newest.sources, revisions, 'job'))?.text;
  };

  test('keeps the values of former columns, which are no edits', async () => {
    const store = await openSynced();
    for (const deductible of [800, 700]) expect(await sync(store, deductible)).toEqual([]);
    expect(store.plans.A).toMatchObject({ planCostShares: { deductible: 700 }, custom: { team: 'North' } });
    expect(await findLost(store)).toBeUndefined();
  });

  test('may change an edit that a sync has adopted, and still knows the other edits', async () => {
    const store = await openSynced();
    store.edit('A', setDeductible(800), { actor: 'bob' });
    store.edit('A', (plan) => Object.assign(plan.custom, { stars: 4 }), { actor: 'cy' });
    store.edit('A', () => {}, { ...synced, marks: ['imported', 'adopted'] });
    expect(await sync(store, 700)).toEqual([]);
    expect(await findLost(store)).toBe('it was edited by cy');
  });

  test.each([
    ['job', []],
    ['bob', ['Deductible stays $800: it was edited by bob, and the file says $700']],
  ])('takes an import by %s as it did then', async (actor, said) => {
    const store = await openSynced();
    store.edit('A', setDeductible(800), { actor, reason: 'Imported fix.csv', marks: ['clean', 'imported'] });
    expect(await sync(store, 700)).toEqual(said);
  });
});

describe('a plan without a record', () => {
  const sheet = (price, deductible = 900) => ({
    'plans.csv': `plan,planYear,planType,deductible,benefit specialist\nA,2027,PPO,${deductible},$${price}\n`,
  });
  const column = (name, value) => ({ 'part.csv': `plan,planYear,${name}\nA,2027,${value}\n` });
  const setPrice = (plan) => Object.assign(plan.benefits[0], { copay: 70, text: '$70 copay' });
  const setDeductible = (plan) => Object.assign(plan.planCostShares, { deductible: 800 });
  const stays = (value, author) => [
    expect.stringMatching(new RegExp(`stays \\$${value}.* edited by ${author},`)),
  ];

  async function open(how = { actor: 'me', reason: 'Imported plans.csv' }) {
    const first = new MemoryStore();
    await first.import(sheet(63));
    const store = new MemoryStore();
    store.write('a:A:2027', first.plans.A, how);
    return store;
  }

  test.each(['Imported price was wrong', 'Synced by phone'])('keeps a patch named "%s"', async (reason) => {
    const store = await open();
    store.edit('A', setPrice, { actor: 'bob', operation: 'patch', reason });
    expect((await store.import(sheet(64))).said).toEqual(stays(70, 'bob'));
  });

  test('has no edit in a repair', async () => {
    const store = await open();
    store.edit('A', setPrice, { actor: 'operator', operation: 'repair' });
    expect(await store.import(sheet(64))).toEqual({ kinds: ['changed'], said: [] });
  });

  test("keeps an edit from before a colleague's clean import", async () => {
    const store = await open();
    store.edit('A', setPrice, { actor: 'carol' });
    store.edit('A', setDeductible, {
      actor: 'bob',
      reason: 'Imported part.csv',
      marks: ['clean', 'imported'],
    });
    expect((await store.import(sheet(63, 800))).said).toEqual(stays(70, 'carol'));
  });

  test('has only the correction as an edit after a partial file has overwritten it while the history lagged', async () => {
    const store = await open();
    store.edit('A', setDeductible, { actor: 'bob' });
    store.isHistoryBehind = true;
    await store.import(column('deductible', 700), { overwrites: true });
    store.isHistoryBehind = false;
    expect((await store.import(sheet(64))).said).toEqual(stays(700, 'me'));
    expect(store.plans.A.benefits[0].copay).toBe(64);
  });

  test('is taken over by a sheet that agrees, after a partial file has overwritten it despite a gap', async () => {
    const store = await open();
    store.edit('A', setDeductible, { actor: 'bob' });
    store.erase();
    await store.import(column('deductible', 900), { overwrites: true });
    await store.import(sheet(63));
    expect(await store.import(sheet(64))).toEqual({ kinds: ['changed'], said: [] });
  });

  test('names an edited text that a new price replaces', async () => {
    const store = await open();
    const text = '$63 copay, waived for the first 3 visits';
    store.edit('A', (plan) => Object.assign(plan.benefits[0], { text }), { actor: 'bob' });
    const remarks = [];
    for (const price of [64, 65])
      await store.import(sheet(price), { onDecision: (decision) => remarks.push(...decision.remarks) });
    expect(remarks).toEqual([`a new price replaces the text "${text}", which was edited by bob`]);
  });

  test('that was made by hand stays open only to the files of its maker', async () => {
    const store = await open({ actor: 'ann' });
    await store.import(column('deductible', 800), { subject: 'ann' });
    expect((await store.import(sheet(64, 800), { subject: 'bob' })).said).toEqual(stays(63, 'ann'));
    expect(await store.import(sheet(64, 800), { subject: 'ann' })).toEqual({ kinds: ['changed'], said: [] });
  });
});
