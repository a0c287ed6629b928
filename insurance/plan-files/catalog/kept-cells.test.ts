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
  expect(said).toMatch(/1 plan keeps the stored value of an unreadable cell.*: A\. Check that no cell/);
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
    expect(result.said).not.toContain('slipped');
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

test.each([
  ['left, into an amount', 'Ded,PCP,OOP,Wording', '500,$20,4000,West', '500,4000,West,'],
  ['left, from a text', 'Ded,PCP,ER,Wording', '500,$20,$250,West', '500,$250,West,'],
  ['left, in a short line', 'Ded,PCP,ER,HSA', '500,$20,$250,Yes', '500,$250,Yes'],
  ['left, with equal neighbors', 'Ded,PCP,ER,HSA,Wording', '500,$20,$250,No,No', '500,$250,No,No,'],
  ['right, from a text', 'Wording,Ded,OOP,PCP,Memo', 'West,500,4000,$20,', ',West,500,4000,$20'],
  ['right, from a price', 'Rate,Ded,OOP,PCP,HSA,Memo', '410,500,4000,$20,No,', ',410,500,4000,$20,No'],
  [
    'right, with equal neighbors',
    'Rate,Ded,OOP,PCP,Spec,HSA,Memo',
    '410,500,4000,$20,$20,No,',
    ',410,500,4000,$20,$20,No',
  ],
  ['right, with new prices', 'Ded,OOP,PCP,HSA,Memo', '500,4000,$20,No,', '500,,4000,$25,No'],
  ['left, with new prices', 'Ded,HSA,PCP,Spec,ER', '500,No,$20,$40,$250', '500,$25,$45,$300,'],
  ['left by two', 'Ded,PCP,Spec,ER,HSA,Wording', '500,$20,$40,$250,No,West', '500,$250,No,West,,'],
  ['left, leaving only a custom field blank', 'Ded,HSA,PCP,Rate', '500,No,$20,410', '500,$25,420,'],
  ['right by two', 'Ded,PCP,Spec,ER,HSA,Memo', '500,$20,$40,$250,No,', '500,,,$25,$45,$300'],
  ['right, past the header', 'Ded,OOP,PCP,HSA', '500,4000,$20,No', '500,0,4000,$25,No'],
])('a row that has slipped %s changes nothing', async (_, header, ...rows) => {
  for (const removesMissing of [false, true]) {
    const { before, after } = await importRows(header, rows, { removesMissing });
    expect(after).toEqual(before);
  }
});

test.each([
  [
    '500,4000,$20,No,',
    '500,,4000,$25,No',
    'OOP: lacks a value that the plan has, while "HSA" cannot be read, so the row may have slipped',
  ],
  [
    '500,4000,$20,No,',
    '500,4000,No,,',
    'PCP: "No" is the stored value of "HSA", so the row may have slipped',
  ],
])('the row %s is told why it is held up as %s', async (first, second, reason) => {
  const { kind, cells } = await importRows('Ded,OOP,PCP,HSA,Memo', [first, second]);
  expect(kind).toBe('kept');
  expect(cells).toContainEqual(expect.stringContaining(reason));
});

test('a slipped row that cannot be told from a changed one is named in a warning', async () => {
  const { kind, said } = await importRows('Ded,PCP,ER,Memo', ['500,$20,$250,Call us', '500,$250,Call us,']);
  expect(kind).toBe('changed');
  expect(said).toContain(': A. Check that no cell of those rows has slipped into another column.');
});

test('a copy of the wording beside its price is no sign of a slip', async () => {
  const rows = ['500,$20,$90,$90', '600,$20,$95 or more,$95 or more', '750,$20,$95 or more,$95 or more'];
  const { after } = await importRows('Ded,PCP,ER,Wording', rows);
  expect(after.planCostShares.deductible).toBe(750);
});

test.each([
  ['a price', 'PCP', '$20', ''],
  ['a price that has become a placeholder', 'PCP', '$20', 'N/A'],
  ['a custom field', 'Wording', 'West', ''],
  ['half of another pair', 'Visits', '$20 / $40', '$20 / N/A'],
])('a kept cell holds up its row in every import if %s is blank', async (_, header, former, cell) => {
  const changed = `750,${cell},$95 or more`;
  const rows = [`500,${former},$90`, changed, changed];
  const { kind, cells, after } = await importRows(`Ded,${header},ER`, rows, { removesMissing: true });
  expect({ kind, deductible: after.planCostShares.deductible }).toEqual({ kind: 'kept', deductible: 500 });
  expect(cells).toEqual([
    expect.stringContaining('row 2, ER: "$95 or more"'),
    expect.stringMatching(
      `row 2, ${header}: .*while "ER" cannot be read.* make each unreadable cell readable`,
    ),
  ]);
});

test('the message about a blank names each kept cell once', async () => {
  const rows = ['500,$20 / $40,West,$90', '500,$25 by mail / $50 by mail,,$95 or more'];
  const { cells } = await importRows('Ded,Visits,Wording,ER', rows);
  expect(cells).toContainEqual(expect.stringContaining('while "ER" and "Visits" cannot be read'));
});

test.each([
  ['in the sheet', '$95', []],
  ['by correcting its value', '$95 or more', [{ header: 'ER', value: '$95 or more', meaning: '$95' }]],
])('a row with a blank is applied once its kept cell is made readable %s', async (_, cell, corrections) => {
  const rows = ['500,$20,$90', '750,,$95 or more', `750,,${cell}`];
  const options = { removesMissing: true, choices: { given: [...given, ...corrections] } };
  const { after } = await importRows('Ded,PCP,ER', rows, options);
  expect(after).toMatchObject({
    planCostShares: { deductible: 750 },
    benefits: [{ code: 'emergency-room', copay: 95 }],
  });
});

test.each([
  ['the plan has no value for the blank cell', '500,,$90', '750,,$95 or more'],
  ['the plan has no value for the unreadable cell', '500,$20,', '750,,$95 or more'],
])('a blank beside an unreadable cell holds up nothing if %s', async (_, ...rows) => {
  const { after } = await importRows('Ded,PCP,ER', rows);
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
