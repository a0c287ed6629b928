import { expect, test } from 'bun:test';
import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import sample from '../../../examples/plan.json';
import { randomPlans } from '../../../test/fixtures/awkward-plans.ts';
import { convertCatalog, exportCatalog } from './catalog.fixture.ts';
import { CatalogTable } from './catalog-table.ts';

const runs = { numRuns: 30 };

/** Edits of a plan, each of which changes one cell of its export. */
const edits = [
  (plan) => Object.assign(plan, { planName: '007' }),
  (plan) => Object.assign(plan, { custom: { ...plan.custom, number: -14.625 } }),
  (plan) => Object.assign(plan, { custom: { ...plan.custom, mixed: '4.5' } }),
  (plan) => Object.assign(plan.planCostShares, { deductible: 1234.5 }),
  (plan) => {
    const [benefit, twin] = plan.benefits?.filter(({ code }) => code === 'specialist') ?? [];
    if (benefit === undefined || twin !== undefined) return;
    const text = '$2,000 copay per stay and 7% coinsurance after deductible';
    Object.assign(benefit, {
      covered: true,
      copay: 2000,
      coinsurance: 0.07,
      per: 'stay',
      deductibleApplies: 'first',
      text,
    });
  },
];

for (const kind of ['csv', 'xlsx'] as const) {
  test(`importing an export as ${kind} changes nothing, even if blanks remove values`, async () => {
    const property = fc.asyncProperty(randomPlans, fc.boolean(), async (stored, removesMissing) => {
      const { plans, said } = await convertCatalog(
        await exportCatalog(stored, kind),
        {},
        stored,
        removesMissing,
      );
      expect({ plans, said }).toEqual({ plans: stored, said: [] });
    });
    await fc.assert(property, runs);
  });

  test(`an edited cell in ${kind} changes only its value`, async () => {
    const property = fc.asyncProperty(randomPlans, fc.constantFrom(...edits), async (stored, edit) => {
      const edited = stored.map((plan) => structuredClone(plan));
      for (const plan of edited) edit(plan);
      const { plans, said } = await convertCatalog(await exportCatalog(edited, kind), {}, stored);
      expect({ plans, said }).toEqual({ plans: edited, said: [] });
    });
    await fc.assert(property, runs);
  });
}

test('no cell or header of an export runs as a formula', async () => {
  const property = fc.asyncProperty(randomPlans, async (plans) => {
    const cells = parse(await (await exportCatalog(plans)).text(), { bom: true }).flat();
    expect(cells.filter((cell) => /^[=+\-@\t\r]/.test(cell))).toEqual([]);
    const workbook = unzipSync(await (await exportCatalog(plans, 'xlsx')).bytes());
    expect(strFromU8(workbook['xl/worksheets/sheet1.xml'])).not.toMatch(/<f[ >]/);
  });
  await fc.assert(property, { numRuns: 10 });
});

test('an export names the first type that fits all values, and protects texts that look like values', async () => {
  const plans = [4.5, '4.5'].map((mixed, at) => ({
    ...sample,
    objectId: `plan-${at}`,
    linkedPlanServices: [],
    custom: { code: '004100', day: '2027-01-02', flag: true, list: ['MN', 'WI'], mixed, stars: 4.5 },
  }));
  const [first, second] = parse(await (await exportCatalog(plans)).text(), { bom: true, columns: true });
  expect(first).toEqual({
    objectId: 'plan-0',
    planType: 'inNetwork',
    deductible: '2000',
    planCopay: '23',
    'custom code (text)': "'004100",
    'custom day (date)': '2027-01-02',
    'custom flag (yes/no)': 'yes',
    'custom list (list)': 'MN; WI',
    'custom mixed (json)': "'4.5",
    'custom stars (number)': '4.5',
    revision: 'r2000000000000000',
  });
  expect(second['custom mixed (json)']).toBe(`'"4.5"`);
});

test('an export has up to 2,000 columns, names the others, and its import keeps them', async () => {
  const stored = Array.from({ length: 20 }, (_, row) => ({
    ...sample,
    objectId: `plan-${row}`,
    custom: Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`field${row}x${at}`, at])),
  }));
  const table = new CatalogTable();
  for (const plan of stored) table.add({ plan });
  expect(table.omission).toContain('custom field9x99 (number)');
  const { reviews, plans } = await convertCatalog(await exportCatalog(stored), {}, stored, true);
  expect(reviews[0].columns).toHaveLength(2000);
  expect(plans).toEqual(stored);
});
