import { expect, test } from 'bun:test';
import sample from '../../examples/plan.json' with { type: 'json' };
import { checkChanges, listNewFindings } from './check-changes.ts';
import { checkPlan } from './check-plan.ts';
import { omitGapsWithoutRates } from './gaps.ts';
import { byAge, inVariants, makeVariants, setLimits } from './variants.fixture.ts';

const set = (values) => (plan) => Object.assign(plan, values);
const setRates = (values) => (plan) => Object.assign(plan.premiums[0], values);
const setPrice = (values) => (plan) => Object.assign(plan.benefits[0], values);
const complete = set({ ehbShare: 0.99, validFrom: '2026-01-01', validTo: '2026-12-31' });

function change(edit, number = 1) {
  const after = makeVariants((plan, variant) => edit(complete(plan), variant), { number });
  return makeVariants(complete, { number }).map((before, at) => ({ before, after: after[at] }));
}

test.each([
  ['large-change', 'age 21 changes from $400.10 to $1,400.10', setRates({ prices: byAge(1400.1) })],
  ['large-change', 'from $400.10 to $134', setRates({ prices: byAge(134) })],
  ['large-change', 'deductible changes from $5,000 to $500', setLimits({ deductible: 500 })],
  ['large-change', 'family deductible of $10,000 is removed', setLimits({ familyDeductible: undefined })],
  ['large-change', 'from $80 copay to $8 copay', setPrice({ copay: 8 })],
  ['large-change', 'to $80 copay after deductible', setPrice({ deductibleApplies: 'first' })],
  ['large-change', 'no longer covered', setPrice({ covered: false })],
  ['large-change', 'no longer sold in 1 county', setRates({ counties: ['48001'] })],
  ['large-change', 'from 99% to 90%', set({ ehbShare: 0.9 })],
  ['large-change', 'from Silver to Gold', set({ metalLevel: 'Gold' })],
  ['incomplete', 'no out-of-pocket maximum', setLimits({ outOfPocketLimit: undefined })],
  ['incomplete', 'no rates', set({ premiums: [] })],
  ['incomplete', 'no services', set({ benefits: [] })],
  ['incomplete', 'no year', set({ planYear: undefined })],
  ['incomplete', 'no EHB share', set({ ehbShare: undefined })],
  ['incomplete', 'no counties', setRates({ counties: [] })],
  ['incomplete', 'no rate for children', setRates({ prices: { 21: 400 } })],
  ['incomplete', 'rate at age 40 is missing', setRates({ unknownAges: [40] })],
  ['contradiction', 'before the first', set({ validTo: '2025-12-31' })],
  ['contradiction', 'not in the plan year', set({ validTo: '2062-12-31' })],
  ['contradiction', 'only silver plans', set({ metalLevel: 'Gold' })],
  ['contradiction', 'only individual plans', set({ market: 'Small Group' })],
  ['contradiction', 'plan ID says TX', set({ state: 'TN' })],
  ['contradiction', 'EHB share is 9.615%', set({ ehbShare: 0.09615 })],
  [
    'contradiction',
    'actuarial value of 80%',
    inVariants(['01'], set({ attributes: { actuarialValue: '0.8' } })),
  ],
  ['contradiction', 'none of the plan’s days', setRates({ validFrom: '2027-01-01' })],
  [
    'contradiction',
    'rating areas 1 and 2',
    ({ premiums }) => premiums.push({ ...premiums[0], ratingArea: 2 }),
  ],
  ['contradiction', 'plan type: HMO, PPO', inVariants(['04'], set({ planType: 'PPO' }))],
])('an edit gets the finding %s with the text "%s"', (code, text, edit) => {
  expect(
    checkChanges(change(edit)).filter((each) => each.code === code && each.text.includes(text)),
  ).toHaveLength(1);
});

test('an ordinary correction, a deletion, and a plan that is not meant for quotes have no findings', () => {
  expect(checkChanges(change(setRates({ prices: byAge(420.1) })))).toEqual([]);
  expect(checkChanges([{ before: makeVariants()[1] }, { after: sample }])).toEqual([]);
});

test('each of many plans is compared only with its own variants', () => {
  const changes = [1, 2, 3].flatMap((number) => change(inVariants(['01'], setPrice({ copay: 85 })), number));
  expect(checkChanges(changes).map(({ code, objectIds }) => [code, objectIds.length])).toEqual(
    Array(3).fill(['variants-differ', 3]),
  );
});

test('a finding that the stored plan already has is not new', () => {
  const [, before] = makeVariants();
  const changes = [{ before, after: { ...before, planName: undefined } }];
  expect(checkChanges(changes).map(({ property }) => property)).toEqual(['planName', 'ehbShare']);
  expect(listNewFindings(changes).map(({ property }) => property)).toEqual(['planName']);
});

test('editors learn which rate is off the curve, and the API’s findings keep their properties', () => {
  const changes = change(setRates({ prices: { ...byAge(400.1), 40: 520 } }));
  const [{ rate, ...finding }] = checkChanges(changes);
  expect([rate, checkPlan(changes.map(({ after }) => after))]).toEqual(['prices/40', [finding]]);
});

test('a plan without rates has no gaps to check, unless it is losing its rates', () => {
  const check = (changes) => omitGapsWithoutRates(checkChanges(changes), changes);
  const losing = change(set({ premiums: [], ehbShare: undefined }));
  expect(check(losing).findings.map(({ property }) => property)).toContain('premiums');
  expect(check(losing.map(({ after }) => ({ after })))).toEqual({ findings: [], isUnquoted: true });
});
