import { expect, test } from 'bun:test';
import type { components } from '../routes/generated/types.ts';
import { mergePlans } from './merge-plans.ts';

type Schemas = components['schemas'];

const _org = 'example.com';

/** A plan with benefits by code, whose copay is the highest of theirs. */
const makePlan = (
  benefits: Readonly<Record<string, Partial<Schemas['Benefit']>>>,
  members: Partial<Schemas['Plan']> = {},
): Schemas['Plan'] => ({
  ...{ _org, objectId: 'P', objectType: 'plan', planType: 'PPO', creationDate: '2026-01-01' },
  linkedPlanServices: [],
  benefits: Object.entries(benefits).map(([code, price]) => ({
    ...{ _org, objectId: `P:${code}`, objectType: 'benefit', code, name: code, covered: true },
    ...price,
  })),
  planCostShares: {
    ...{ _org, objectId: 'P:costs', objectType: 'membercostshare', deductible: 0 },
    copay: Math.max(0, ...Object.values(benefits).map(({ copay = 0 }) => copay)),
  },
  ...members,
});

test('keeps the changes of both sides, and theirs where both have changed a value', () => {
  const base = makePlan({ a: { copay: 10 }, b: { copay: 20 }, c: { copay: 30 }, d: { copay: 5 } });
  const mine = makePlan({ a: { copay: 11 }, b: { coinsurance: 0.2 }, c: { copay: 30 }, e: { copay: 1 } });
  const theirs = makePlan(
    { a: { copay: 10, notes: 'New' }, b: { copay: 22 }, c: { copay: 40 }, d: { copay: 6 } },
    { planName: 'New' },
  );
  const { plan, conflicts } = mergePlans(base, mine, theirs);
  expect(plan).toEqual(
    makePlan(
      {
        a: { copay: 11, notes: 'New' },
        b: { copay: 22 },
        c: { copay: 40 },
        d: { copay: 6 },
        e: { copay: 1 },
      },
      { planName: 'New' },
    ),
  );
  expect(conflicts).toEqual([
    {
      path: '/benefits/b',
      base: { covered: true, copay: 20 },
      mine: { covered: true, coinsurance: 0.2 },
      theirs: { covered: true, copay: 22 },
    },
    { path: '/benefits/d', base: base.benefits?.[3], theirs: theirs.benefits?.[3] } as never,
  ]);
});

test('a side without changes takes those of the other', () => {
  const [one, other] = [
    makePlan({ a: { copay: 10 }, b: {} }),
    makePlan({ a: { copay: 7 } }, { state: 'TX' }),
  ];
  expect(mergePlans(one, other, one)).toEqual({ plan: other, conflicts: [] });
  expect(mergePlans(one, one, other)).toEqual({ plan: other, conflicts: [] });
  expect(mergePlans(one, other, other)).toEqual({ plan: other, conflicts: [] });
});

test.each<Partial<Schemas['Benefit']>>([
  { covered: false },
  { per: 'day' },
  { deductibleApplies: 'first' },
  { text: 'ten' },
])('%j is not mixed with the price of the other side', (change) => {
  const theirs = makePlan({ a: { copay: 20 } });
  const merged = mergePlans(
    makePlan({ a: { copay: 10 } }),
    makePlan({ a: { copay: 10, ...change } }),
    theirs,
  );
  expect(merged).toEqual({ plan: theirs, conflicts: [expect.objectContaining({ path: '/benefits/a' })] });
});

test('the same new price on both sides is no conflict, and a stated copay of the plan stays', () => {
  const base = makePlan({ a: { copay: 10 } });
  const planCostShares = { ...base.planCostShares, copay: 99 };
  const mine = makePlan({ a: { copay: 20, notes: 'Mine' } });
  const theirs = makePlan({ a: { copay: 20 } }, { planCostShares });
  expect(mergePlans(base, mine, theirs)).toEqual({ plan: { ...mine, planCostShares }, conflicts: [] });
});
