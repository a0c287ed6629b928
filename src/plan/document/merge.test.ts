import { expect, test } from 'bun:test';
import fc from 'fast-check';
import type { components } from '../../routes/generated/types.ts';
import { mergePlans } from './merge.ts';

type Schemas = components['schemas'];

const _org = 'example.com';

/** A plan with benefits by code. */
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
  },
  ...members,
});

test('a merge keeps the changes of both sides, and theirs where both have changed a value', () => {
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

test('a merge in which only one side has changed gives that side, without conflicts', () => {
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

const withCopays = (own: number, a: number, b: number) => {
  const plan = makePlan({ a: { copay: a }, b: { copay: b } });
  return { ...plan, planCostShares: { ...plan.planCostShares, copay: own } };
};

test("a plan's copay is merged like any other value, even if it is the highest of its benefits", () => {
  const merged = mergePlans(withCopays(30, 30, 10), withCopays(30, 30, 20), withCopays(30, 5, 10));
  expect(merged).toEqual({ plan: withCopays(30, 5, 20), conflicts: [] });
});

test('undo changes only what the undone revision changed', () => {
  const amounts = fc.array(fc.constantFrom(10, 30, 500), { minLength: 6, maxLength: 6 });
  const toPlan = ([own, a, b, first, second, sbc]) => {
    // 10 stands for an absent entry.
    const entries = (values) => Object.entries(values).filter(([, value]) => value !== 10);
    const dictionary = (name, values) =>
      entries(values).length === 0 ? {} : { [name]: Object.fromEntries(entries(values)) };
    return {
      ...withCopays(own, a, b),
      ...dictionary('attributes', { first, second }),
      ...dictionary('documents', { sbc }),
    };
  };
  fc.assert(
    fc.property(amounts, amounts, amounts, (before, after, present) => {
      const expected = present.map((value, at) => (value === after[at] ? before[at] : value));
      const disputed = present.filter((value, at) => new Set([before[at], after[at], value]).size === 3);
      const { plan, conflicts } = mergePlans(toPlan(after), toPlan(before), toPlan(present));
      expect([plan, conflicts.length]).toEqual([toPlan(expected), disputed.length]);
    }),
    { seed: 54, numRuns: 1_000 },
  );
});

test('a list with the same code twice is a conflict as a whole', () => {
  const twice = (a: number, b: number) => makePlan({ a: { copay: a }, b: { code: 'a', copay: b } });
  const { plan, conflicts } = mergePlans(twice(1, 2), twice(3, 2), twice(1, 4));
  expect([plan, conflicts.map(({ path }) => path)]).toEqual([twice(1, 4), ['/benefits']]);
});
