import { describe, expect, test } from 'bun:test';
import sample from '../../examples/plan.json';
import { exportCatalog } from './catalog/catalog.fixture.ts';
import { defaultHeader } from './catalog/review-types.ts';
import { writeMarket } from './cms/market.fixture.ts';
import { cmsReason } from './revisions.ts';
import { areSamePlans } from './same-plans.ts';
import { MemoryStore } from './store.fixture.ts';
import { PlanTable } from './table/plan-table.ts';

const setCopay = (copay) => (plan) => Object.assign(plan.planCostShares, { copay });
const readCopay = (store, id = 'A') => store.plans[id].planCostShares.copay;

/** Changes the only benefit's copay, and with it the guessed one, as the editor of a store of format 3 did. */
const raiseBoth = (copay) => (plan) => {
  Object.assign(plan.benefits[0], { copay, text: `$${copay}` });
  setCopay(copay)(plan);
};

async function importFiles(store, files, options?) {
  const reported = [];
  const onDecision = ({ notes, cells, newer = [], reverted = [] }) =>
    reported.push(...notes, ...cells, ...newer, ...reverted);
  const { kinds } = await store.import(files, { ...options, onDecision });
  return { kinds, reported };
}

const changed = { kinds: ['changed'], reported: [] };
const unchanged = { kinds: ['unchanged'], reported: [] };

const layouts = [
  {
    layout: 'one row per plan',
    header: 'plan,planYear,planType,validFrom,deductible,benefit emergency-room',
    toRow: (price) => `A,2027,PPO,2027-01-01,500,${price}`,
    write: async (plan, revision) => await (await exportCatalog([plan], 'csv', revision)).text(),
  },
  {
    layout: 'one row per benefit',
    header: 'plan,planYear,planType,validFrom,deductible,benefit,covered,copay',
    toRow: (price) => `A,2027,PPO,2027-01-01,500,Emergency room,yes,${price}`,
    async write(plan, revision) {
      const table = new PlanTable();
      expect(table.add({ plan, revision })).toBeUndefined();
      return (await Array.fromAsync(table.toCsv('plans', () => [{ plan, revision }]))).join('');
    },
  },
];

describe.each(layouts)('a table with $layout', ({ header, toRow, write }) => {
  const toFiles = (price, more = {}) => ({
    'plans.csv': `${[header, ...Object.keys(more)]}\n${[toRow(price), ...Object.values(more)]}`,
  });

  async function openStore(price, copay) {
    const store = new MemoryStore();
    await store.import(toFiles(price));
    expect(readCopay(store)).toBeUndefined();
    store.edit('A', setCopay(copay), { marks: ['clean'] });
    const { revision } = await store.open().readCurrent('a:A:2027');
    return { store, revision };
  }

  describe.each([
    ['$300', 300],
    ['20%', 0],
    ['', 0],
  ])('with the price "%s" and a stored copay of %d', (price, guess) => {
    test('removes the guess', async () => {
      const { store } = await openStore(price, guess);
      const { copay: _, ...planCostShares } = store.plans.A.planCostShares;
      const expected = { ...store.plans.A, planCostShares };
      expect(await importFiles(store, toFiles(price))).toEqual(changed);
      expect(store.plans.A).toEqual(expected);
      expect(await importFiles(store, toFiles(price))).toEqual(unchanged);
    });

    test('finds no difference in a plan that it may not change', async () => {
      const { store } = await openStore(price, guess);
      expect(await importFiles(store, toFiles(price), { subject: 'colleague' })).toEqual(unchanged);
      expect(readCopay(store)).toBe(guess);
    });

    test('exports the copay, so that importing the export keeps it', async () => {
      const { store, revision } = await openStore(price, guess);
      const files = { 'plans.csv': await write(store.plans.A, revision) };
      expect(await importFiles(store, files, { removesMissing: true })).toEqual(unchanged);
      expect(readCopay(store)).toBe(guess);
    });
  });

  test('stores a stated copay, also in place of a guess', async () => {
    const { store } = await openStore('$300', 300);
    expect(await importFiles(store, toFiles('$400', { planCopay: 300 }))).toEqual(changed);
    expect(readCopay(store)).toBe(300);
    await store.import(toFiles('$300'));
    expect(await importFiles(store, toFiles('$300', { planCopay: 25 }))).toEqual(changed);
    expect(readCopay(store)).toBe(25);
  });

  test('keeps the copay if its cell cannot be read', async () => {
    const { store } = await openStore('$300', 300);
    expect((await store.import(toFiles('$300', { planCopay: 'varies' }))).kinds).toEqual(['kept']);
    expect(readCopay(store)).toBe(300);
  });

  test('does not report a removed guess as a reverted edit', async () => {
    const { store, revision } = await openStore('$300', 300);
    store.edit('A', (plan) => Object.assign(plan, { custom: { owner: 'Kim' } }));
    expect(await importFiles(store, toFiles('$300', { revision: `r${revision}` }))).toEqual(changed);
  });

  test('removes a guess together with other changes', async () => {
    const { store } = await openStore('$300', 300);
    expect(await importFiles(store, toFiles('$400'))).toEqual(changed);
    expect(readCopay(store)).toBeUndefined();
  });

  test('keeps a stored copay that is not the highest', async () => {
    const { store } = await openStore('$300', 25);
    expect(await importFiles(store, toFiles('$400'))).toEqual(changed);
    expect(readCopay(store)).toBe(25);
  });

  test.each(['colleague', 'me'])(
    'removes a guess that followed an edit by %s after the export',
    async (actor) => {
      const { store, revision } = await openStore('$300', 300);
      const exported = toFiles(actor === 'me' ? '$400' : '$300', { revision: `r${revision}` });
      store.edit('A', raiseBoth(400), { actor });
      expect(await importFiles(store, exported, { overwrites: true })).toMatchObject({
        kinds: ['changed'],
        reported: actor === 'me' ? [] : [{ text: expect.stringMatching(/^Emergency room stays/) }],
      });
      expect([readCopay(store), store.plans.A.benefits[0].copay]).toEqual([undefined, 400]);
    },
  );

  test.each([
    ['was stated by hand, although it is the highest', undefined, setCopay(300)],
    ['was a guess, but is no longer the highest', 300, setCopay(25)],
    ['has become the highest by hand', 25, setCopay(300)],
  ])('keeps a copay that %s, and does not report it', async (_, imported, change) => {
    const { store } = await openStore('$300', imported);
    store.edit('A', change, { actor: 'colleague' });
    const copay = readCopay(store);
    expect(await importFiles(store, toFiles('$300'))).toEqual(unchanged);
    for (const options of [{}, { overwrites: true }]) {
      const planName = options.overwrites ? 'Newer' : 'New';
      expect(await importFiles(store, toFiles('$300', { planName }), options)).toEqual(changed);
    }
    expect(readCopay(store)).toBe(copay);
  });

  test('removes a guess that followed an edit, and reports only the edit', async () => {
    const { store } = await openStore('$300', 300);
    store.edit('A', raiseBoth(400), { actor: 'colleague' });
    expect(await importFiles(store, toFiles('$300'))).toMatchObject({
      kinds: ['changed'],
      reported: [{ text: expect.stringMatching(/^Emergency room stays/) }],
    });
    expect(readCopay(store)).toBeUndefined();
  });

  test('keeps a copay that a colleague has stated since the export, even if it is the highest', async () => {
    const { store, revision } = await openStore('$300', undefined);
    store.edit('A', setCopay(300), { actor: 'colleague' });
    const exported = toFiles('$300', { revision: `r${revision}` });
    expect(await importFiles(store, exported, { overwrites: true })).toEqual(unchanged);
    expect(readCopay(store)).toBe(300);
  });
});

test('a row keeps a copay that is its default, and a 0 that no import can have guessed', async () => {
  const toPlan = (objectId, copay, benefits) => ({
    ...sample,
    objectId,
    benefits,
    planCostShares: { ...sample.planCostShares, copay },
  });
  const visit = { _org: sample._org, objectId: 'visit', objectType: 'benefit', name: 'Visit', covered: true };
  const edit = async (stored, choices = {}) => {
    const store = new MemoryStore();
    store.write(stored.objectId, stored);
    await store.import({ 'plans.csv': `objectId,deductible\n${stored.objectId},750` }, { choices });
    return store.contents.plans[0].planCostShares.copay;
  };
  const priced = toPlan('own', 25, [{ ...visit, copay: 25 }]);
  const withDefault = { given: [{ header: defaultHeader, value: 'planCopay', meaning: '25' }] };
  expect({
    guessed: await edit(priced),
    byDefault: await edit(priced, withDefault),
    free: await edit(toPlan('own', 0, [visit])),
  }).toEqual({ guessed: undefined, byDefault: 25, free: 0 });
});

describe('CMS files', () => {
  const id = '11111TX0010001-01';
  const toFiles = (rate) => writeMarket([{ number: 1, rate }]);
  const imported = { reason: cmsReason, marks: ['clean'] };

  async function openStore() {
    const store = new MemoryStore();
    await store.import(toFiles(400));
    expect(readCopay(store, id)).toBeUndefined();
    store.edit(id, setCopay(20), imported);
    return store;
  }

  test('remove a guess, which is no difference if they may not replace the plan', async () => {
    const store = await openStore();
    expect(await importFiles(store, toFiles(400), { replaces: false })).toEqual(unchanged);
    expect(await importFiles(store, toFiles(400))).toEqual(changed);
    expect(readCopay(store, id)).toBeUndefined();
  });

  test('remove a guess that followed an edit, and keep the edit', async () => {
    const store = await openStore();
    store.edit(id, raiseBoth(35), { actor: 'staff' });
    // A later import has added a benefit, and left the guess at the edited price.
    const files = writeMarket([{ number: 1, benefits: { 'Specialist Visit': '$20', 'Urgent Care': '$30' } }]);
    const other = new MemoryStore();
    await other.import(files);
    store.edit(id, (plan) => plan.benefits.push(other.plans[id].benefits[1]), { reason: cmsReason });
    const { kinds, said } = await store.import(files);
    expect(kinds).toEqual(['changed']);
    expect(said.filter((text) => text.includes('stays'))).toEqual([
      expect.stringMatching(/^Specialist Visit stays/),
    ]);
    expect([readCopay(store, id), store.plans[id].benefits[0].copay]).toEqual([undefined, 35]);
  });

  test('with an unreadable cell treat a guess in the same way', async () => {
    const files = writeMarket([{ number: 1, benefits: { 'Specialist Visit': '$20', Hospice: 'varies' } }]);
    const store = new MemoryStore();
    await store.import(files, { scope: 'extract' });
    store.edit(id, setCopay(20), imported);
    expect((await store.import(files, { scope: 'extract', replaces: false })).kinds).toEqual(['unchanged']);
    expect((await store.import(files, { scope: 'extract' })).kinds).toEqual(['changed']);
    expect(readCopay(store, id)).toBeUndefined();
  });

  test('of a whole market get past an unreadable cell, although they remove a guess', async () => {
    const benefits = { 'Specialist Visit': '$20', Hospice: 'varies' };
    const store = new MemoryStore();
    await store.import(writeMarket([{ number: 1, benefits }]));
    store.edit(id, setCopay(20), imported);
    expect((await store.import(writeMarket([{ number: 1, rate: 401, benefits }]))).kinds).toEqual([
      'changed',
    ]);
  });

  test.each([10, 20])('keep a stated copay of %d', async (copay) => {
    const store = new MemoryStore();
    await store.import(toFiles(400));
    store.edit(id, setCopay(copay), { actor: 'staff' });
    expect(await importFiles(store, toFiles(401))).toEqual(changed);
    expect(readCopay(store, id)).toBe(copay);
  });
});

test('plans that differ only by a text that a write would drop are the same', () => {
  const toPlan = (text) => ({ benefits: [{ covered: true, copay: 45, ...(text && { text }) }] });
  expect(areSamePlans(toPlan('$20'), toPlan(undefined))).toBe(true);
  expect(areSamePlans(toPlan('$45'), toPlan(undefined))).toBe(false);
});
