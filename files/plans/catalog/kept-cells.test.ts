/** A company's sheet has an unreadable cell where the stored plan has a value. */
import { expect, test } from 'bun:test';
import { describe } from '../../sheets/unreadable.ts';
import { MemoryStore } from '../store.fixture.ts';
import { toDefault } from './review-types.ts';

const meanings = {
  ID: 'plan',
  Year: 'planYear',
  Type: 'planType',
  Rate: 'custom rate (number)',
  Ded: 'deductible',
  OOP: 'outOfPocketLimit',
  Family: 'familyDeductible',
  Outside: 'out-of-network deductible',
  Copay: 'planCopay',
  PCP: 'benefit primary-care',
  Spec: 'benefit specialist',
  ER: 'benefit emergency-room',
  Far: 'out-of-network benefit emergency-room',
  HSA: 'attribute hsaEligible',
  Start: 'validFrom',
  Wording: 'custom wording (text)',
  Visits: 'benefit primary-care / benefit specialist',
  Memo: 'ignore',
};
const given = [
  toDefault('planYear', '2027'),
  toDefault('planType', 'PPO'),
  ...Object.entries(meanings).map(([header, meaning]) => ({ header, meaning })),
];

/** Imports versions of one row, whose key is A. Returns the result of the last, and the plan before and after it. */
async function importRows(header, rows, options = {}) {
  const store = new MemoryStore();
  const importRow = (row, more) =>
    store.import({ 'plans.csv': `ID,${header}\nA,${row}\n` }, { choices: { given }, ...more });
  for (const row of rows.slice(0, -1)) await importRow(row);
  const before = store.plans.A;
  expect(before).toBeDefined();
  const cells = [];
  const onDecision = (decision) => cells.push(...decision.cells.map(describe));
  const { kinds, said } = await importRow(rows.at(-1), { ...options, onDecision });
  return { kind: kinds[0], said: said.join('\n'), cells, before, after: store.plans.A };
}

test.each([
  ['PCP', '$20', '$20 for three visits'],
  ['Far', '40%', '40% of the usual fee'],
  ['HSA', 'Yes', 'Ask us'],
  ['Rate', '410', 'Pending'],
  ['Start', '2027-02-01', 'Spring'],
  ['PCP', '$20', '#REF!'],
])('%s stays %s if it becomes "%s", and the deductible changes', async (header, former, cell) => {
  const rows = [`500,$90,${former}`, `750,$90,${cell}`];
  const { cells, said, before, after } = await importRows(`Ded,ER,${header}`, rows, { removesMissing: true });
  expect(after).toEqual({ ...before, planCostShares: { ...before.planCostShares, deductible: 750 } });
  expect(cells).toEqual([expect.stringMatching(`row 2, ${header}: .* The stored value is kept\\.$`)]);
  expect(said).toMatch(/1 plan keeps the stored value of an unreadable cell.*: A\./);
});

test.each(['$0 for three visits / $50', '$25 / $50 by mail', '$25 or more'])(
  'both prices of a pair stay if it becomes "%s"',
  async (cell) => {
    const rows = ['500,$20 / $40', `750,${cell}`];
    const { cells, before, after } = await importRows('Ded,Visits', rows, { removesMissing: true });
    expect(after).toEqual({ ...before, planCostShares: { ...before.planCostShares, deductible: 750 } });
    expect(cells).toEqual([expect.stringContaining('The stored value is kept.')]);
  },
);

test('half of a pair is applied if the plan has no value for the unreadable half', async () => {
  const { after } = await importRows('Ded,Visits', ['500,$20 / N/A', '500,$25 / $50 by mail']);
  expect(after.benefits).toMatchObject([{ code: 'primary-care', copay: 25 }]);
});

test.each(['me', 'colleague'])(
  'a row without other changes only has its cell reported to %s',
  async (subject) => {
    const result = await importRows('Ded,ER', ['500,$90', '500,$95 or more'], { subject });
    expect(result).toMatchObject({ kind: 'unchanged', cells: [expect.stringContaining('is kept')] });
    expect(result.said).not.toContain('the rest of the row');
  },
);

test('a cell without a stored value is not called kept', async () => {
  const { kind, cells } = await importRows('Ded,ER', ['500,', '750,$95 or more']);
  expect({ kind, cells }).toEqual({ kind: 'changed', cells: [expect.not.stringContaining('kept')] });
});

test.each([
  ['the deductible is unreadable', 'PCP,Ded', '$20,500', '$30,varies'],
  ['the out-of-pocket maximum is unreadable', 'PCP,Ded,OOP', '$20,500,4000', '$30,500,varies'],
  ['the family deductible is unreadable', 'PCP,Ded,Family', '$20,500,900', '$30,500,varies'],
  ['an amount out of network is unreadable', 'PCP,Ded,Outside', '$20,500,900', '$30,500,varies'],
  ["the plan's own copay is unreadable", 'PCP,Ded,Copay', '$20,500,20', '$30,500,varies'],
  ['the year is unreadable', 'PCP,Ded,Year', '$20,500,2027', '$30,500,soon'],
  ['the deductible would exceed the maximum', 'ER,Ded,OOP', '$90,500,4000', '$95 or more,5000,4000'],
  ['the type would be removed', 'PCP,Ded,Type', '$20,500,HMO', '$30,500,'],
])('a row is held up if %s', async (_, header, ...rows) => {
  const { before, after } = await importRows(header, rows, { removesMissing: true });
  expect(after).toEqual(before);
});

test('a copy of the wording beside its price is no sign of a slip', async () => {
  const rows = ['500,$20,$90,$90', '600,$20,$95 or more,$95 or more', '750,$20,$95 or more,$95 or more'];
  const { after } = await importRows('Ded,PCP,ER,Wording', rows);
  expect(after.planCostShares.deductible).toBe(750);
});

test.each([
  ['a price', 'Ded,PCP,ER', '500,$20,$90', '750,,$95 or more'],
  ['half of another pair', 'Ded,Visits,ER', '500,$20 / $40,$90', '750,$20 / N/A,$95 or more'],
  ['a value that the plan lacks', 'Ded,PCP,ER', '500,,$90', '750,,$95 or more'],
  ['a price, if the plan has no value for that cell', 'Ded,PCP,ER', '500,$20,', '750,,$95 or more'],
])('an unreadable cell beside a blank for %s holds up nothing', async (_, header, ...rows) => {
  const { after } = await importRows(header, rows);
  expect(after.planCostShares.deductible).toBe(750);
});

test("a linked service's copay is kept like a benefit's price", async () => {
  const store = new MemoryStore();
  const choices = { given: [...given, { header: 'Scan', meaning: 'service Scan copay' }] };
  await store.import({ 'plans.csv': 'ID,Ded,PCP\nA,500,$20\n' }, { choices });
  const linkedPlanServices = [{ linkedService: { name: 'Scan' }, planserviceCostShares: { copay: 15 } }];
  store.edit('A', (plan) => Object.assign(plan, { linkedPlanServices }));
  await store.import({ 'plans.csv': 'ID,Ded,Scan\nA,750,varies\n' }, { choices });
  expect(store.plans.A).toMatchObject({ planCostShares: { deductible: 750 }, linkedPlanServices });
});
