import { describe, expect, test } from 'bun:test';
import { planNumber } from '../../test/support/plans.ts';
import { checkPlan } from './check-plan.ts';
import { byAge, inVariants, makeVariants, setLimits } from './variants.fixture.ts';

/** Each finding as `code severity place variants`. */
const summarize = (variants) =>
  checkPlan(variants).map(({ code, severity, limit, service, ratingArea, objectIds }) =>
    [code, severity, limit ?? service ?? ratingArea, objectIds.map((id) => id.slice(-7, -5))].join(' '),
  );

/** Checks one variant by itself, after the edits. */
function checkOne(variant, ...edits) {
  const plan = makeVariants()[Number(variant)];
  for (const edit of edits) typeof edit === 'function' ? edit(plan) : Object.assign(plan, edit);
  return summarize([plan]).map((line) => line.slice(0, -3));
}

const maximum = (amount) => setLimits({ outOfPocketLimit: amount, familyOutOfPocketLimit: 2 * amount });
const deductible = (amount) => setLimits({ deductible: amount, familyDeductible: 2 * amount });
const price = (terms) => (plan) => Object.assign(plan.benefits[0], terms);
const rates = (more) => (plan) => Object.assign(plan.premiums[0], more);
const standard = ['00', '01', '03'];

test('a legal plan has no findings, in any order and with any of its variants', () => {
  expect(checkPlan(makeVariants().reverse())).toEqual([]);
  for (const lacking of makeVariants())
    expect(checkPlan(makeVariants().filter(({ objectId }) => objectId !== lacking.objectId))).toEqual([]);
  expect(checkPlan([])).toEqual([]);
  expect(checkPlan([planNumber('1')])).toEqual([]);
});

test('a finding is reported once, with its variants, its place and its amounts', () => {
  const variants = makeVariants(inVariants(standard, setLimits({ outOfPocketLimit: 86_000 })));
  expect(checkPlan(variants)[0]).toEqual({
    code: 'maximum-above-limit',
    severity: 'illegal',
    objectIds: [0, 1, 3].map((at) => variants[at].objectId),
    limit: 'outOfPocketLimit',
    text: 'The out-of-pocket maximum of $86,000 is above the 2026 limit of $10,600.',
  });
});

describe('amounts', () => {
  test.each([
    [deductible(8600), []],
    [
      setLimits({ deductible: 9000, familyDeductible: undefined }),
      ['deductible-above-maximum illegal deductible'],
    ],
    [setLimits({ familyDeductible: 1000 }), ['individual-above-family illegal deductible']],
    [setLimits({ familyDeductible: 15_000 }), []],
    [setLimits({ familyDeductible: 10_100 }), ['odd-family-amount unusual familyDeductible']],
    [price({ copay: 800 }), ['high-copay unusual specialist']],
  ])('get exactly the expected findings in case %#', (edit, expected) =>
    expect(checkOne('01', edit)).toEqual(expected),
  );

  test("a linked service's own deductible counts", () => {
    const plan = planNumber('1');
    const [service] = plan.linkedPlanServices;
    plan.planCostShares.outOfPocketLimit = 5000;
    service.planserviceCostShares.deductible = 5001;
    expect(checkPlan([plan])).toMatchObject([
      { code: 'deductible-above-maximum', service: service.objectId },
    ]);
  });

  test('get no findings in a dental plan, and only "unusual" ones without a metal level', () => {
    expect(checkOne('01', deductible(9000), { metalLevel: 'Low' })).toEqual([]);
    expect(checkOne('01', maximum(86_000), { metalLevel: undefined })[0]).toBe(
      'maximum-above-limit unusual outOfPocketLimit',
    );
  });
});

describe("the year's limits (45 CFR 156.130, 156.420(a))", () => {
  const above = ['outOfPocketLimit', 'familyOutOfPocketLimit'].map(
    (name) => `maximum-above-limit illegal ${name}`,
  );

  test.each([
    [2025, '01', 'Silver', 9200],
    [2025, '04', 'Silver', 7350],
    [2025, '05', 'Silver', 3050],
    [2026, '06', 'Silver', 3500],
    [2026, '01', 'Bronze', 10_600],
    [2027, '01', 'Gold', 12_000],
    [2027, '01', 'Expanded Bronze', 15_600],
  ])('in %d, variant %s of %s may have $%d', (planYear, variant, metalLevel, limit) => {
    expect(checkOne(variant, { planYear, metalLevel }, maximum(limit))).toEqual([]);
    expect(checkOne(variant, { planYear, metalLevel }, maximum(limit + 1))).toEqual(above);
  });

  test.each([2040, undefined])('are skipped in the year %p', (planYear) => {
    expect(checkOne('01', { planYear }, maximum(86_000))).toEqual([]);
  });

  test("are a catastrophic plan's deductible", () => {
    const edits = [{ metalLevel: 'Catastrophic' }, maximum(10_600)];
    expect(checkOne('01', ...edits, deductible(10_600))).toEqual([]);
    expect(checkOne('01', ...edits)).toEqual(['catastrophic-amount illegal deductible']);
  });
});

describe('an HSA-eligible plan (26 USC 223(c)(2))', () => {
  const check = (...edits) =>
    checkOne(
      '01',
      { attributes: { hsaEligible: 'Yes' } },
      maximum(8500),
      price({ deductibleApplies: 'first' }),
      ...edits,
    );

  test('has a high deductible, a low maximum, and no care before the deductible', () => {
    expect(check(deductible(1700))).toEqual([]);
    expect(check(deductible(1699))[0]).toBe('hsa-deductible illegal deductible');
    expect(check(maximum(8501))[0]).toBe('hsa-maximum illegal outOfPocketLimit');
    expect(check(price({ deductibleApplies: 'no' }))).toEqual(['hsa-service illegal specialist']);
    expect(check(price({ deductibleApplies: 'no', code: 'preventive-care' }))).toEqual([]);
  });

  test('is exempt from 2026 if it is an individual bronze plan', () => {
    const edits = [{ metalLevel: 'Bronze' }, maximum(9000)];
    expect(check(...edits)).toEqual([]);
    expect(check(...edits, { planYear: 2025 })).not.toEqual([]);
    expect(check(...edits, { market: 'SHOP (Small Group)' })).not.toEqual([]);
  });
});

describe('variants (45 CFR 156.420)', () => {
  test.each([
    ['03', price({ copay: 85 }), ['variants-differ illegal specialist 00,01,03']],
    ['00', setLimits({ familyDeductible: 15_000 }), ['variants-differ illegal familyDeductible 00,01,03']],
    ['00', price({ copay: undefined, text: 'See the brochure' }), []],
    ['00', setLimits({ familyDeductiblePerPerson: 5000 }), []],
    [
      '00',
      setLimits({ familyDeductiblePerPerson: 500 }),
      ['variants-differ illegal familyDeductiblePerPerson 00,01,03'],
    ],
    ['02', price({ copay: 5 }), ['zero-variant-charges illegal specialist 02']],
    ['02', setLimits({ familyOutOfPocketLimitPerPerson: 0, drugDeductible: 0 }), []],
    ['05', price({ copay: 75 }), ['cost-rises illegal specialist 04,05']],
    ['05', price({ deductibleApplies: 'first', copay: 70 }), ['cost-rises illegal specialist 04,05']],
    ['05', price({ covered: false }), ['cost-rises illegal specialist 04,05']],
    ['05', price({ copay: undefined, coinsurance: 0.2 }), []],
    [
      '06',
      setLimits({ deductible: 600, familyDeductible: undefined }),
      ['cost-rises illegal deductible 05,06'],
    ],
    ['01', rates({ prices: byAge(380) }), ['rates-differ illegal 1 01,02,03,04,05,06']],
    ['06', rates({ ratingArea: 2 }), [1, 2].map((area) => `rates-differ illegal ${area} 01,02,03,04,05,06`)],
    ['00', rates({ ratingArea: 2 }), []],
    ['06', (plan) => delete plan.premiums, []],
  ])('get exactly the expected findings in case %#, an edit of variant %s', (variant, edit, expected) => {
    expect(summarize(makeVariants(inVariants([variant], edit)))).toEqual(expected);
  });
});

describe('rates (45 CFR 147.102)', () => {
  const withAge = (age, rate) => rates({ prices: { ...byAge(400.1), [age]: rate } });
  const offCurve = ['age-curve illegal 1'];

  test('a typo is reported with its age, also at 21', () => {
    const variants = makeVariants(withAge(21, 40.1));
    expect(summarize(variants)).toEqual(['age-curve illegal 1 00,01,02,03,04,05,06']);
    expect(checkPlan(variants)[0].text).toBe(
      'Rating area 1: the rate at age 21 is $40.10, but the federal age curve gives $400.10.',
    );
  });

  test.each([
    [[withAge(40, 512.5)], []],
    [[withAge(40, 512.7)], offCurve],
    [[withAge(40, 512.7), { planYear: undefined }], []],
    [[rates({ prices: { 0: 306, 21: 400, 40: 511 } })], []],
    [[rates({ prices: { 0: 400, 40: 400 } })], []],
    [[withAge(40, 515), { state: 'UT' }], []],
    [[withAge(40, 51.3), { state: 'UT' }], offCurve],
    [[withAge(64, 1300), { state: 'UT' }], offCurve],
    [[withAge(0, 30.6), { state: 'UT' }], ['odd-rate unusual 1']],
    [[rates({ prices: byAge(5.34) })], ['odd-rate unusual 1']],
    [[rates({ prices: byAge(4001) })], ['odd-rate unusual 1']],
    [[rates({ tobaccoPrices: byAge(600.15) })], []],
    [[rates({ tobaccoPrices: byAge(610) })], ['tobacco-rate illegal 1']],
    [[rates({ tobaccoPrices: byAge(60) })], ['tobacco-rate unusual 1']],
  ])('get exactly the expected findings in case %#', (edits, expected) =>
    expect(checkOne('01', ...edits)).toEqual(expected),
  );
});
