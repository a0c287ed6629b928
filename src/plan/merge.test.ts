import { expect, test } from 'bun:test';
import type { components } from '../routes/generated/types.ts';
import { mergePlans } from './merge.ts';

type Schemas = components['schemas'];

const _org = 'example.com';

/** A plan with benefits by code, whose copay is the highest of theirs. */
const makePlan = (
  benefits: Readonly<Record<string, Partial<Schemas['Benefit']>>>,
  members: Partial<Schemas['Plan']> = {},
): Schemas['Plan'] => ({
  _org,
  objectId: 'P',
  objectType: 'plan',
  planType: 'PPO',
  creationDate: '2026-01-01',
  linkedPlanServices: [],
  benefits: Object.entries(benefits).map(([code, price]) => ({
    _org,
    objectId: `P:${code}`,
    objectType: 'benefit',
    code,
    name: code,
    covered: true,
    ...price,
  })),
  planCostShares: {
    _org,
    objectId: 'P:costs',
    objectType: 'membercostshare',
    deductible: 0,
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
  { coinsurance: 0.2 },
  { per: 'day' },
  { deductibleApplies: 'first' },
  { text: 'Ask us' },
])('%j and another copay are a conflict, because both change the price', (change) => {
  const theirs = makePlan({ a: { copay: 11 } });
  const merged = mergePlans(
    makePlan({ a: { copay: 10 } }),
    makePlan({ a: { copay: 10, ...change } }),
    theirs,
  );
  expect([merged.plan, merged.conflicts.map(({ path }) => path)]).toEqual([theirs, ['/benefits/a']]);
});

test('the same new price on both sides is no conflict', () => {
  const theirs = makePlan({ a: { copay: 11, notes: 'New' } });
  const merged = mergePlans(makePlan({ a: { copay: 10 } }), makePlan({ a: { copay: 11 } }), theirs);
  expect(merged).toEqual({ plan: theirs, conflicts: [] });
});

test('keeps a copay of the plan that does not follow from its benefits', () => {
  const base = makePlan({ a: { copay: 10 } });
  const mine = { ...base, planCostShares: { ...base.planCostShares, copay: 5 } };
  expect(mergePlans(base, mine, makePlan({ a: { copay: 20 } })).plan.planCostShares.copay).toBe(5);
});

test('a list with the same code twice is a conflict as a whole', () => {
  const withCopays = (a: number, b: number) => makePlan({ a: { copay: a }, b: { code: 'a', copay: b } });
  const { plan, conflicts } = mergePlans(withCopays(1, 2), withCopays(3, 2), withCopays(1, 4));
  expect([plan, conflicts.map(({ path }) => path)]).toEqual([withCopays(1, 4), ['/benefits']]);
});
