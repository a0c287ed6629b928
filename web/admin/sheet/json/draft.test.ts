import { expect, test } from 'bun:test';
import sample from '../../../../examples/plan.json' with { type: 'json' };
import type { Plan } from '../../../../src/plan/types.ts';
import { applyJson, checkJson, describeConflict, settleJson } from './draft.ts';
import { toText } from './text.ts';

const benefit = {
  _org: sample._org,
  objectId: 'b',
  objectType: 'benefit',
  name: 'Visit',
  covered: true,
  copay: 20,
  text: '$20',
};
// Some of these are invalid on purpose.
const toPlan = (changes: object) => ({ ...sample, benefits: [benefit], ...changes }) as unknown as Plan;
const base = toPlan({});
const edit = (changes: object) => ({
  objectId: base.objectId,
  base: toText(base),
  text: toText(toPlan(changes)),
});

test.each([
  [true, 'HMO'],
  [false, 'PPO'],
])('settling a conflict keeps the other changes of both sides (keepsMine: %p)', (keepsMine, planType) => {
  const json = edit({ planType: 'HMO', planName: 'Mine' });
  const stored = [toPlan({ planType: 'PPO', issuer: 'Theirs' })];
  expect(applyJson(json, stored).conflicts).toMatchObject([{ path: '/planType' }]);
  expect(applyJson(settleJson(json, stored, keepsMine), stored)).toEqual({
    plan: toPlan({ planType, planName: 'Mine', issuer: 'Theirs' }),
    conflicts: [],
  });
});

test('a new copay drops the text that states the old one', () => {
  const { plan } = applyJson(edit({ benefits: [{ ...benefit, copay: 45 }] }), [base]);
  expect(plan).toEqual(toPlan({ benefits: [{ ...benefit, copay: 45, text: undefined }] }));
});

test('a plan on which the rules fail goes to the API as it was typed', () => {
  const changes = { benefits: [null], planCostShares: null };
  expect(applyJson(edit(changes), [base]).plan).toEqual(toPlan(changes));
  expect(checkJson(toPlan(changes), [base])).toEqual([]);
});

test('what the text leaves out is kept, and is no conflict with the changes of others', () => {
  const { objectId, planType } = base;
  const benefits = [{ name: 'Visit', covered: true, copay: 20, text: '$20' }];
  const planCostShares = { deductible: 5, copay: sample.planCostShares.copay };
  const text = JSON.stringify({ objectId, planType, planCostShares, benefits });
  const theirs = { creationDate: '2020-02-02', benefits: [{ ...benefit, notes: 'Theirs' }] };
  expect(applyJson({ ...edit({}), text }, [toPlan(theirs)])).toEqual({
    plan: toPlan({
      ...theirs,
      planCostShares: { ...sample.planCostShares, deductible: 5 },
      linkedPlanServices: [],
    }),
    conflicts: [],
  });
});

test.each([
  [{ planType: 'PPO' }, { planType: 'HMO' }, { name: 'Plan type', from: 'PPO', to: 'HMO' }],
  [
    { benefits: [{ ...benefit, copay: 30, text: undefined }] },
    { benefits: [{ ...benefit, copay: undefined, coinsurance: 0.2 }] },
    { name: 'Visit', from: '$30 copay', to: '20% coinsurance' },
  ],
  [{ benefits: [] }, { benefits: [{ ...benefit, copay: 45 }] }, { name: 'Visit', to: '$45 copay' }],
])('a conflict of %j with %j is told in words', (theirs, mine, line) => {
  const stored = JSON.parse(toText(toPlan(theirs)));
  const { conflicts } = applyJson(edit(mine), [stored]);
  expect(conflicts.flatMap((conflict) => describeConflict(conflict, stored))).toEqual([line]);
});
