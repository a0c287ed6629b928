import { describe, expect, test } from 'bun:test';
import { exportCatalog } from './catalog/catalog.fixture.ts';
import { areSamePlans } from './same-plans.ts';
import { MemoryStore } from './store.fixture.ts';
import { PlanTable } from './table/plan-table.ts';

const setCopay = (copay) => (plan) => Object.assign(plan.planCostShares, { copay });
const readCopay = (store) => store.plans.A.planCostShares.copay;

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
    'plans.csv': `${[header, ...Object.keys(more)]}\n${[toRow(price), ...Object.values(more)]}\n`,
  });

  async function openStore(price, copay) {
    const store = new MemoryStore();
    await store.import(toFiles(price, copay === undefined ? {} : { planCopay: copay }));
    expect(readCopay(store)).toBe(copay);
    const { revision } = await store.open().readCurrent('a:A:2027');
    return { store, revision };
  }

  describe.each([
    ['$300', 300],
    ['$0', 0],
    ['', 0],
  ])('with the price "%s" and a stored copay of %d', (price, guess) => {
    test('keeps it, because the file does not mention it', async () => {
      const { store } = await openStore(price, guess);
      expect(await importFiles(store, toFiles(price))).toEqual(unchanged);
      expect(await importFiles(store, toFiles(price, { planName: 'New' }))).toEqual(changed);
      expect(readCopay(store)).toBe(guess);
    });

    test('exports the copay, so that importing the export keeps it', async () => {
      const { store, revision } = await openStore(price, guess);
      const files = { 'plans.csv': await write(store.plans.A, revision) };
      expect(await importFiles(store, files, { removesMissing: true })).toEqual(unchanged);
      expect(readCopay(store)).toBe(guess);
    });
  });

  test('stores a stated copay', async () => {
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

  test('removes the copay for a blank cell, if the import removes what is missing', async () => {
    const { store } = await openStore('$300', 300);
    expect(await importFiles(store, toFiles('$300', { planCopay: '' }), { removesMissing: true })).toEqual(
      changed,
    );
    expect(readCopay(store)).toBeUndefined();
  });

  test('keeps a stored copay that is not the highest', async () => {
    const { store } = await openStore('$300', 25);
    expect(await importFiles(store, toFiles('$400'))).toEqual(changed);
    expect(readCopay(store)).toBe(25);
  });

  test.each([
    ['was stated by hand, although it is the highest', undefined, setCopay(300)],
    ['is no longer the highest', 300, setCopay(25)],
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

  test('keeps a copay that a colleague has stated since the export, even if it is the highest', async () => {
    const { store, revision } = await openStore('$300', undefined);
    store.edit('A', setCopay(300), { actor: 'colleague' });
    const exported = toFiles('$300', { revision: `r${revision}` });
    expect(await importFiles(store, exported, { overwrites: true })).toEqual(unchanged);
    expect(readCopay(store)).toBe(300);
  });
});

test('plans that differ only by a text that a write would drop are the same', () => {
  const toPlan = (text) => ({ benefits: [{ covered: true, copay: 45, ...(text && { text }) }] });
  expect(areSamePlans(toPlan('$20'), toPlan(undefined))).toBe(true);
  expect(areSamePlans(toPlan('$45'), toPlan(undefined))).toBe(false);
});
