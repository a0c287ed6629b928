import { expect, test } from 'bun:test';
import sample from '../../../examples/plan.json' with { type: 'json' };
import { checkPlan } from '../../../files/checks/check-plan.ts';
import { listColumns, listVariants } from './columns.ts';
import { findConflicts, settle } from './conflicts.ts';
import { toLinkedFields } from './cost-fields.ts';
import { listFields } from './describe.ts';
import { evaluate, layOut } from './editor.ts';
import { applyEdits, emptyDraft, putBack, removeRow, typeInto } from './edits.ts';
import { groupFindings, listRemedies } from './findings.ts';
import { addService } from './new-service.ts';
import { apply, edit, findCell, silver, type } from './sheet.fixture.ts';

const listTitles = (plans) =>
  listColumns(plans).map(({ title, objectIds }) => `${title}: ${listVariants(objectIds)}`);
const findBenefit = (plan, code) => plan.benefits.find((each) => each.code === code);

test('variants 00, 01 and 03 share a column unless they differ, and 02 has none unless it has cost sharing', () => {
  expect(listTitles(silver)).toEqual([
    'Silver: 00, 01, and 03',
    'Silver 73: 04',
    'Silver 87: 05',
    'Silver 94: 06',
  ]);
  const [changed] = edit(silver, { Deductible: '1' });
  expect(listTitles(silver.with(0, changed)).slice(0, 2)).toEqual(['Silver: 00', 'Silver: 01 and 03']);
  const charging = { ...silver[2], planCostShares: { ...silver[2].planCostShares, deductible: 5 } };
  expect(layOut(silver.with(2, charging)).columns.map(({ title }) => title)).toContain('Zero cost sharing');
  expect(listTitles([sample])).toEqual(['Plan: ']);
});

test.each([
  ['70', { copay: 70, deductibleApplies: 'no', text: '$70 copay' }],
  [
    '30% after deductible',
    { coinsurance: 0.3, deductibleApplies: 'first', text: '30% coinsurance after deductible' },
  ],
  ['Not covered', { covered: false }],
])('"%s" replaces the whole price and its filed text', (text, price) => {
  const [plan] = edit(silver, { 'Specialist visit': text });
  const { _org, objectId, objectType, name, code, ...written } = findBenefit(plan, 'specialist');
  expect(written).toEqual({ covered: true, ...price });
  expect(plan.planCostShares).toEqual(silver[0].planCostShares);
});

test.each([
  ['Specialist visit', '70 or so'],
  ['Specialist visit', ''],
  ['Specialist visit', '0.2'],
  ['Copay', '0.2'],
  ['Deductible', ''],
  ['Deductible', '70,50'],
  ['Rating area 1', '95%'],
  ['Rating area 1', '-100%'],
  ['Rating area 1', '0'],
  ['SBC link', 'sbc.pdf'],
])('the cell %s refuses the input "%s"', (name, text) => {
  expect(type(silver, { [name]: text })).toMatchObject({ edits: [], typos: [{ text }] });
});

test('typing the stored value is not an edit, and an emptied maximum is absent, not 0', () => {
  expect(type(silver, { 'Specialist visit': '80.00' }, type(silver, { 'Specialist visit': '8x' }))).toEqual(
    emptyDraft,
  );
  expect(edit(silver, { 'Out-of-pocket maximum': '' })[0].planCostShares).not.toHaveProperty(
    'outOfPocketLimit',
  );
});

test.each(['-5%', '−5 %', '$380'])('"%s" scales all ages and tobacco rates of one area', (text) => {
  for (const { premiums } of edit(silver, { 'Rating area 1': text }))
    expect(premiums).toEqual([
      {
        ratingArea: 1,
        counties: ['48001'],
        prices: { 0: 290.7, 21: 380, 64: 1140 },
        tobaccoPrices: { 21: 456 },
      },
      silver[0].premiums[1],
    ]);
});

test('each of several tables of one area has a row', () => {
  const plan = { ...silver[1], premiums: silver[1].premiums.map((each) => ({ ...each, ratingArea: 1 })) };
  const [{ premiums }] = edit([plan], { 'Rating area 1': '-5%', 'Rating area 1, table 2': '-10%' });
  expect(premiums.map(({ prices }) => prices[21])).toEqual([380, 360]);
});

test('variant 02 covers at no charge what the standard plan comes to cover', () => {
  const draft = type(silver, { Acupuncture: '$30' });
  expect(findBenefit(apply(silver, draft)[2], 'acupuncture')).toMatchObject({ covered: true, copay: 0 });
  expect(putBack(draft, silver, findCell(silver, 'Acupuncture'))).toEqual(emptyDraft);
});

test('a benefit is added to all variants under its usual code, once', () => {
  const service = { name: 'primary care visit', price: '$5' };
  const draft = addService(emptyDraft, silver, service);
  expect(apply(silver, draft).map((plan) => findBenefit(plan, 'primary-care').copay)).toEqual([
    5, 5, 0, 5, 5, 5, 5,
  ]);
  expect(addService(draft, silver, service)).toContain('already has');
});

test('a price that was typed for variant 02 stays when the standard price changes', () => {
  const cell = { ...findCell(silver, 'Specialist visit'), objectIds: [silver[2].objectId] };
  const plans = apply(silver, typeInto(emptyDraft, silver, cell, '$5'));
  const draft = type(plans, { 'Specialist visit': '70' }, typeInto(emptyDraft, plans, cell, '$0'));
  expect(findBenefit(apply(plans, draft)[2], 'specialist').copay).toBe(0);
});

test('a linked service is added, changed and removed', () => {
  const linked = { deductible: '10', objectId: '' };
  const draft = addService(emptyDraft, [sample], { name: 'Flu shot', price: '5', linked });
  const [added] = apply([sample], draft);
  expect(added.linkedPlanServices[2]).toMatchObject({
    linkedService: { name: 'Flu shot' },
    planserviceCostShares: { copay: 5, deductible: 10 },
  });
  expect(putBack(draft, [sample], findCell([added], 'Flu shot'))).toEqual(emptyDraft);
  const changed = type([added], { 'Flu shot, copay': '6' });
  expect(apply([added], removeRow(changed, [added], findCell([added], 'Flu shot')))).toEqual([sample]);
});

test('only a cell that both people changed differently is a conflict', () => {
  const draft = type(silver, { 'Specialist visit': '70', Deductible: '1', Name: 'New' });
  const [theirs] = edit(silver, { 'Specialist visit': '60', Deductible: '1', 'Rating area 1': '+1%' });
  const [conflict, ...others] = findConflicts(theirs, draft.edits);
  expect([conflict.field.name, conflict.theirs.copay, others]).toEqual(['Specialist visit', 60, []]);
  expect(findConflicts(theirs, settle(draft, silver, conflict, true).edits)).toEqual([]);
  expect(apply(silver, settle(draft, silver, conflict, false))).toEqual(
    edit(silver, { Deductible: '1', Name: 'New' }),
  );
});

test('all findings about one typo are one item', () => {
  const cell = { ...findCell(silver, 'Out-of-pocket maximum'), objectIds: [silver[6].objectId] };
  const draft = typeInto(emptyDraft, silver, cell, '10000');
  const { findings } = evaluate(layOut(silver), draft);
  expect(groupFindings(findings, draft, silver)[0].map(({ code }) => code)).toEqual([
    'maximum-above-limit',
    'cost-rises',
    'large-change',
  ]);
});

test('each remedy that the sheet offers resolves its finding', () => {
  const draft = type(silver, { 'Specialist visit': '70' });
  const { findings, cells } = evaluate(layOut(silver), draft);
  const isRise = ({ code }) => code === 'cost-rises';
  const remedies = listRemedies(findings.find(isRise), draft, silver, cells);
  expect(remedies.map(({ label }) => label)).toEqual(['Make it the same: $70, no deductible', 'Put it back']);
  for (const remedy of remedies) expect(checkPlan(apply(silver, remedy.draft)).filter(isRise)).toEqual([]);
});

test('a service may be named like a member of every object', () => {
  const draft = addService(emptyDraft, silver, { name: 'constructor', price: '$5' });
  expect(findBenefit(apply(silver, draft)[0], 'constructor').copay).toBe(5);
});

const [physical, physicalCopay] = toLinkedFields('27283xvx9asdff-504', 'Yearly physical');

test('removing a service whose copay somebody else has changed asks first', () => {
  const draft = removeRow(emptyDraft, [sample], findCell([sample], physical.name));
  const theirs = physicalCopay.write(sample, 30);
  const [conflict] = findConflicts(theirs, draft.edits);
  expect([findConflicts(sample, draft.edits), conflict.field.name]).toEqual([[], 'Yearly physical']);
  expect(findConflicts(theirs, settle(draft, [theirs], conflict, true).edits)).toEqual([]);
  expect(settle(draft, [theirs], conflict, false).edits).toEqual([]);
});

test('a renamed service that somebody else has removed comes back with its amounts', () => {
  const draft = typeInto(emptyDraft, [sample], { field: physical, objectIds: [sample.objectId] }, 'Checkup');
  const theirs = physical.write(sample, undefined);
  const { edits } = settle(draft, [theirs], findConflicts(theirs, draft.edits)[0], true);
  expect(applyEdits(theirs, edits).linkedPlanServices.at(-1)).toMatchObject({
    linkedService: { name: 'Checkup' },
    planserviceCostShares: { copay: 0, deductible: 10 },
  });
});

test.each([
  ['50% after deductible', '40%', '40% coinsurance after deductible'],
  ['$500 per day, then deductible', '450', '$450 copay per day, then deductible'],
  ['$500 per day', '40%', '40% coinsurance'],
  ['50% after deductible', '40% no deductible', '40% coinsurance'],
  ['50% after deductible', 'No charge', 'No charge'],
])('in a cell with the price "%s", typing "%s" gives "%s"', (stored, typed, price) => {
  const [plan] = edit(edit(silver, { 'Specialist visit': stored }), { 'Specialist visit': typed });
  expect(findBenefit(plan, 'specialist').text).toBe(price);
});

test('a plan’s own copay is stored only if it is typed, and only a plan with benefits can do without', () => {
  const findRow = (plans) => listFields(plans).find(({ name }) => name === 'Copay');
  const cleared = edit([silver[1]], { Copay: '' });
  expect(findRow(cleared).isMinor).toBe(true);
  expect(edit(cleared, { 'Specialist visit': '$90' })[0].planCostShares).not.toHaveProperty('copay');
  const typed = edit(cleared, { Copay: '$15' });
  expect([typed[0].planCostShares.copay, findRow(typed).isMinor]).toEqual([15, false]);
  expect(findRow([sample]).parse('')).toHaveProperty('error');
});
