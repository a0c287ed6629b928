import { expect, test } from 'bun:test';
import { checkPlan } from '../../../files/checks/check-plan.ts';
import { findRate } from '../../../src/plan/rates/area-rates.ts';
import { findConflicts, settle } from './conflicts.ts';
import { evaluate, layOut } from './editor.ts';
import { emptyDraft, nameCell, putBack, removeRow } from './edits.ts';
import { listCellsOf } from './findings.ts';
import { addArea, listRateShapes } from './new-area.ts';
import { rateSlots } from './rate-slots.ts';
import { apply, edit, findCell, silver, type } from './sheet.fixture.ts';

const age = (years) => `Rating area 1 / Age ${years}`;
const read = (plans, ...ages) => ages.map((years) => findRate(plans[1].premiums[0], years));
const withRates = (rates) => silver.map((plan) => ({ ...plan, premiums: [{ ratingArea: 1, ...rates }] }));

test.each(['777', ''])('typing "%s" into a rate changes no other rate, and can be reverted', (text) => {
  const plans = [silver[1]];
  for (const slot of rateSlots) {
    const name = `Rating area 1 / ${slot.name}`;
    const draft = type(plans, { [name]: text });
    const [after] = apply(plans, draft)[0].premiums;
    expect(rateSlots.map((each) => each.read(after))).toEqual(
      rateSlots.map((each) => (each === slot ? Number(text) || undefined : each.read(silver[1].premiums[0]))),
    );
    expect(putBack(draft, plans, findCell(plans, name))).toEqual(emptyDraft);
  }
});

test('ages 21 to 24 stay one rate if they are stored as one', () => {
  const [plan] = edit(withRates({ prices: { 0: 306, 21: 300, 25: 401.6 } }), { [age(21)]: '400' });
  expect(plan.premiums[0].prices).toEqual({ 0: 306, 21: 400, 25: 401.6 });
});

test('a percentage replaces an earlier one, but keeps a corrected age', () => {
  const raise = (draft) => apply(silver, type(silver, { 'Rating area 1': '+10%' }, draft));
  expect(read(raise(type(silver, { 'Rating area 1': '-5%' })), 21)).toEqual([440]);
  expect(read(raise(type(silver, { [age(40)]: '500' })), 21, 40)).toEqual([440, 550]);
});

test('two people conflict only in the same age, and keeping mine keeps their other ages', () => {
  const draft = type(silver, { [age(40)]: '500' });
  const other = edit(silver, { [age(41)]: '600' });
  expect([findConflicts(other[1], draft.edits), read(apply(other, draft), 40, 41, 42)]).toEqual([
    [],
    [500, 600, 400],
  ]);
  const same = edit(other, { [age(40)]: '550' });
  const [conflict] = findConflicts(same[1], draft.edits);
  expect(nameCell(conflict)).toBe('Age 40, Rating area 1');
  expect(read(apply(same, settle(draft, same, conflict, true)), 40, 41)).toEqual([500, 600]);
});

test('a finding about one age leads to its cell', () => {
  const plans = withRates({ prices: { 0: 306, 21: 400, 40: 151.2, 64: 1200 } });
  const { findings, cells } = evaluate(layOut(plans), emptyDraft);
  const finding = findings.find(({ code }) => code === 'age-curve');
  expect(listCellsOf(finding, cells, plans).map(nameCell)).toEqual(['Age 40, Rating area 1']);
});

test('a new area follows the federal curve only in a state that uses it', () => {
  const plans = silver.map(({ premiums, ...plan }) => plan);
  const add = (state, draft = emptyDraft) =>
    addArea(
      draft,
      plans,
      { ratingArea: 1, counties: ['48001'] },
      listRateShapes({ ...plans[0], state })[0].fill(400),
    );
  expect(read(apply(plans, add('TX')), 0, 40, 64)).toEqual([306, 511.2, 1200]);
  expect(checkPlan(apply(plans, add('TX')))).toEqual(checkPlan(plans));
  expect(read(apply(plans, add('UT')), 21, 40)).toEqual([400, undefined]);
  expect(() => add('TX', add('TX'))).toThrow('already has');
});

test('a removed area takes its edits and typos along', () => {
  const draft = removeRow(
    type(silver, { [age(40)]: '5', [age(41)]: 'x' }),
    silver,
    findCell(silver, 'Rating area 1'),
  );
  expect([draft.typos, apply(silver, draft)[6].premiums]).toEqual([[], [silver[6].premiums[1]]]);
});
