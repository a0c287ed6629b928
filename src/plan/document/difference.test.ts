import { describe, expect, test } from 'bun:test';
import { expectLinearTime } from '../../../test/support/linear-time.ts';
import { makeRandom, type Random } from '../../../workshop/chaos/random.ts';
import type { components } from '../../routes/generated/types.ts';
import type { Plan } from '../types.ts';
import { findDifference, maxChanges } from './difference.ts';

type Schemas = components['schemas'];

const _org = 'example.com';

const makeBenefit = (plan: string, code: string, members: Partial<Schemas['Benefit']> = {}) =>
  ({
    _org,
    objectId: `${plan}:${code}`,
    objectType: 'benefit',
    code,
    name: code,
    covered: true,
    ...members,
  }) satisfies Schemas['Benefit'];

const makeCosts = (objectId: string, deductible: number) =>
  ({
    _org,
    objectId,
    objectType: 'membercostshare',
    deductible,
    copay: 0,
  }) satisfies Schemas['MemberCostShare'];

const makeService = (plan: string, name: string, deductible = 0): Schemas['PlanService'] => ({
  _org,
  objectId: `${plan}:${name}`,
  objectType: 'planservice',
  linkedService: { _org, objectId: `${plan}:${name}:service`, objectType: 'service', name },
  planserviceCostShares: makeCosts(`${plan}:${name}:costs`, deductible),
});

const makePlan = (objectId: string, members: Partial<Plan> = {}): Plan => ({
  _org,
  objectId,
  objectType: 'plan',
  planType: 'HMO',
  creationDate: '2026-01-01',
  planCostShares: makeCosts(`${objectId}:costs`, 3000),
  linkedPlanServices: [],
  ...members,
});

const changesOf = (from: Plan, to: Plan) => findDifference(from, to).changes;

describe('the difference of two plans', () => {
  test('names the values that differ, those of the plan first', () => {
    const lastYear = makePlan('a:2025', {
      benefits: [makeBenefit('a:2025', 'acupuncture'), makeBenefit('a:2025', 'primary-care', { copay: 35 })],
    });
    const thisYear = makePlan('a:2026', {
      benefits: [
        makeBenefit('a:2026', 'primary-care', {
          copay: 40,
          limit: { quantity: 3, unit: 'visit', period: 'year' },
        }),
        makeBenefit('a:2026', 'acupuncture', { covered: false }),
      ],
      planCostShares: makeCosts('a:2026:costs', 3300),
    });
    expect(findDifference(lastYear, thisYear)).toEqual({
      changes: [
        { path: '/planCostShares/deductible', from: 3000, to: 3300 },
        { path: '/benefits/acupuncture/covered', from: true, to: false },
        { path: '/benefits/primary-care/copay', from: 35, to: 40 },
        { path: '/benefits/primary-care/limit', to: { quantity: 3, unit: 'visit', period: 'year' } },
      ],
      isComplete: true,
    });
  });

  test('has one change for a benefit that only one plan has', () => {
    const dental = makeBenefit('a', 'dental');
    const [without, having] = [makePlan('a'), makePlan('a', { benefits: [dental] })];
    expect(changesOf(without, having)).toEqual([{ path: '/benefits/dental', to: dental }]);
    expect(changesOf(having, without)).toEqual([{ path: '/benefits/dental', from: dental }]);
  });

  test('matches services by id in one plan, and by name in different plans', () => {
    const before = makePlan('a', { linkedPlanServices: [makeService('a', 'x/y~z', 10)] });
    const [service] = before.linkedPlanServices;
    if (service === undefined) throw new Error('the plan has a service');
    const renamed = { ...service, linkedService: { ...service.linkedService, name: 'other' } };
    expect(changesOf(before, { ...before, linkedPlanServices: [renamed] })).toEqual([
      { path: '/linkedPlanServices/a:x~1y~0z/linkedService/name', from: 'x/y~z', to: 'other' },
    ]);
    expect(changesOf(before, makePlan('b', { linkedPlanServices: [makeService('b', 'x/y~z')] }))).toEqual([
      { path: '/linkedPlanServices/x~1y~0z/planserviceCostShares/deductible', from: 10, to: 0 },
    ]);
  });

  test('matches benefits without a code like services', () => {
    const uncoded = (plan: string, name: string): Plan => {
      const { code: _code, ...benefit } = makeBenefit(plan, 'x', { name });
      return makePlan(plan, { benefits: [benefit] });
    };
    expect(changesOf(uncoded('a', 'one'), uncoded('a', 'two'))).toEqual([
      { path: '/benefits/a:x/name', from: 'one', to: 'two' },
    ]);
    expect(changesOf(uncoded('a', 'one'), uncoded('b', 'one'))).toEqual([]);
  });

  test('matches the prices of each network tier', () => {
    const tiers = (...otherTiers: Schemas['BenefitTier'][]) =>
      makePlan('a', { benefits: [makeBenefit('a', 'x', { otherTiers })] });
    const [second, outside] = [{ tier: 'in-network-2', copay: 5 }, { tier: 'out-of-network' }];
    expect(changesOf(tiers(second, outside), tiers(outside, { ...second, copay: 6 }))).toEqual([
      { path: '/benefits/x/otherTiers/in-network-2/copay', from: 5, to: 6 },
    ]);
  });

  test('matches premiums by rating area and first day', () => {
    const prices = (spring: number, summer: number) =>
      makePlan('a', {
        premiums: [
          { ratingArea: 1, prices: { '30': spring } },
          { ratingArea: 1, validFrom: '2026-07-01', prices: { '30': summer } },
        ],
      });
    expect(changesOf(prices(300, 310), prices(300, 320))).toEqual([
      { path: '/premiums/1 2026-07-01/prices/30', from: 310, to: 320 },
    ]);
  });

  test('compares benefits with the same code as a whole', () => {
    const [cheap, dear] = [makeBenefit('a', 'x', { copay: 1 }), makeBenefit('a', 'x', { copay: 9 })];
    const before = makePlan('a', { benefits: [cheap, dear] });
    expect(changesOf(before, makePlan('a', { benefits: [dear, cheap] }))).toEqual([]);
    expect(changesOf(before, makePlan('a', { benefits: [dear] }))).toEqual([
      { path: '/benefits/x', from: cheap },
    ]);
  });

  test('treats no attribute as an id', () => {
    const before = makePlan('a', { attributes: { objectId: '1', constructor: 'x' } });
    expect(changesOf(before, makePlan('b', { attributes: { objectId: '2' } }))).toEqual([
      { path: '/attributes/objectId', from: '1', to: '2' },
      { path: '/attributes/constructor', from: 'x' },
    ]);
  });

  test('says whether there are more changes than it lists', () => {
    const benefits = Array.from({ length: maxChanges }, (_, index) => makeBenefit('a', `b${index}`));
    const full = makePlan('a', { benefits });
    const most = findDifference(makePlan('a'), full);
    expect([most.changes.length, most.isComplete]).toEqual([maxChanges, true]);
    const more = findDifference(makePlan('a', { planType: 'PPO' }), full);
    expect([more.changes.length, more.isComplete]).toEqual([maxChanges, false]);
  });

  test('takes linear time', () => {
    const same = (plan: string) =>
      makePlan(plan, {
        linkedPlanServices: Array.from({ length: 1_000 }, (_, index) => makeService(plan, 'same', index)),
        benefits: Array.from({ length: 1_000 }, (_, index) =>
          makeBenefit(plan, 'same', { copay: index, notes: 'x'.repeat(500) }),
        ),
      });
    const [one, other] = [same('a'), same('b')];
    expectLinearTime(() => expect(changesOf(one, other)).toEqual([]));
  });
});

/** Returns a plan with random benefits and services. Its ids begin with `objectId`. */
function randomPlan(random: Random, objectId: string): Plan {
  const names = Array.from({ length: random.integer(0, 12) }, (_, index) => `n${index}`);
  return makePlan(objectId, {
    benefits: names.map((name) => makeBenefit(objectId, name, { copay: random.integer(0, 3) })),
    linkedPlanServices: names.map((name) => makeService(objectId, name, random.integer(0, 3))),
  });
}

/** Changes random values of a plan. Returns the paths of those that differ afterwards. */
function edit(random: Random, { planCostShares, benefits = [], linkedPlanServices }: Plan): string[] {
  const paths: string[] = [];
  const raise = (path: string, object: { copay?: number }) => {
    if (random.chance(0.7)) return;
    object.copay = (object.copay ?? 0) + 1;
    paths.push(`${path}/copay`);
  };
  raise('/planCostShares', planCostShares);
  for (const benefit of benefits) raise(`/benefits/${benefit.code}`, benefit);
  for (const { linkedService, planserviceCostShares } of linkedPlanServices) {
    raise(`/linkedPlanServices/${linkedService.name}/planserviceCostShares`, planserviceCostShares);
  }
  return paths;
}

test('finds exactly the values that were changed, whatever the ids and the order', () => {
  for (let seed = 0; seed < 100; seed += 1) {
    const random = makeRandom(seed);
    const before = randomPlan(random, 'a');
    const copy: Plan = JSON.parse(JSON.stringify(before).replaceAll('"a:', '"b:'));
    const after: Plan = {
      ...copy,
      objectId: 'b',
      benefits: random.shuffled(copy.benefits ?? []),
      linkedPlanServices: random.shuffled(copy.linkedPlanServices),
    };
    const paths = edit(random, after);
    const changes = changesOf(before, after);
    expect(changes.map(({ path }) => path).sort(), `seed ${seed}`).toEqual(paths.sort());
    const reversed = changesOf(after, before).map(({ path, from, to }) => ({ path, from: to, to: from }));
    expect(new Set(reversed), `seed ${seed}`).toEqual(new Set(changes) as never);
  }
});
