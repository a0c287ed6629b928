import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { CareLedger, sumCareCost } from './care-cost.ts';

const terms = (deductibleApplies, more) => ({ covered: true, deductibleApplies, ...more });
const limits = {
  deductible: 2000,
  familyDeductible: 3000,
  drugDeductible: 300,
  outOfPocketLimit: 6000,
  familyOutOfPocketLimit: 9000,
};
const benefits = {
  'generic-drugs': terms('no', { copay: 25 }),
  'brand-drugs': terms('first', { copay: 60 }),
  'specialty-drugs': terms('no', { coinsurance: 0.5, maxCoinsurance: 250 }),
  emergency: terms('also', { copay: 500, coinsurance: 0.3 }),
  stay: terms('first', { copay: 750, per: 'day', maxCopayDays: 4 }),
  surgery: terms('first', { coinsurance: 0.3 }),
  doctor: terms('also', { copay: 30, coinsurance: 0.4, freeVisits: 1, copayVisits: 2 }),
  therapy: terms('no', { copay: 40, limit: { quantity: 20, unit: 'visit', period: 'year' } }),
  glasses: terms('no', { copay: 70, isExcludedFromOutOfPocketLimit: true }),
  acupuncture: { covered: false },
  specialist: { covered: true, text: 'See the brochure' },
};
const use = (service, dollars, count = 1, days = 1) => ({
  service,
  price: Math.round(dollars * 100),
  count,
  days,
});

/** Takes a list of care for each person. */
function priceCare(plan, care) {
  const ledger = new CareLedger(plan, care.length);
  for (const uses of care) {
    ledger.nextPerson();
    for (const each of uses) if (!ledger.add(each)) return { unknownService: each.service };
  }
  return ledger.cost;
}

const price = (...care) => priceCare({ limits, benefits }, care);

test.each([
  ['never more than the price', [use('generic-drugs', 4, 12)], { copay: 48_00 }],
  ['drugs use their own deductible', [use('brand-drugs', 240, 12)], { deductible: 300_00, copay: 660_00 }],
  ['coinsurance has a cap', [use('specialty-drugs', 4000, 2)], { coinsurance: 500_00 }],
  ['a copay per day', [use('stay', 18000, 1, 3)], { deductible: 2000_00, copay: 2250_00 }],
  ['a copay per day ends', [use('stay', 18000, 1, 9)], { copay: 3000_00 }],
  [
    'a copay before the deductible',
    [use('emergency', 3000)],
    { copay: 500_00, deductible: 2000_00, coinsurance: 150_00 },
  ],
  [
    'free visits, then copays, then the deductible',
    [use('doctor', 100, 5)],
    { copay: 60_00, deductible: 200_00 },
  ],
  ['visits beyond a limit', [use('therapy', 83, 24)], { copay: 800_00, notCovered: 332_00 }],
  [
    'excluded care is extra',
    [use('surgery', 50000), use('glasses', 200), use('acupuncture', 90, 10)],
    { coinsurance: 4000_00, copay: 70_00, notCovered: 900_00 },
  ],
  ['a price in words is unknown', [use('specialist', 180)], { unknownService: 'specialist' }],
  ['an unlisted service is unknown', [use('massage', 180)], { unknownService: 'massage' }],
])('the cost of care: %s', (_, care, expected) => {
  expect(price(care)).toMatchObject(expected);
});

test('a family shares its deductible and maximum, and may have other amounts per person', () => {
  const surgery = (dollars) => [use('surgery', dollars)];
  expect(price(surgery(4000), surgery(4000))).toMatchObject({ deductible: 3000_00, coinsurance: 1500_00 });
  expect(sumCareCost(price(surgery(50000), surgery(50000), surgery(50000)))).toBe(9000_00);
  const aggregate = { benefits, limits: { ...limits, familyDeductiblePerPerson: 3000 } };
  expect(priceCare(aggregate, [surgery(4000), []]).deductible).toBe(3000_00);
  expect(priceCare(aggregate, [surgery(4000)]).deductible).toBe(2000_00);
});

test("HealthCare.gov's example of a deductible, coinsurance and maximum", () => {
  const plan = {
    limits: { deductible: 1500, outOfPocketLimit: 5000 },
    benefits: { visit: terms('first', { coinsurance: 0.2 }) },
  };
  expect(priceCare(plan, [[use('visit', 125)]])).toMatchObject({ deductible: 125_00, coinsurance: 0 });
  expect(priceCare(plan, [[use('visit', 125, 13)]])).toMatchObject({
    deductible: 1500_00,
    coinsurance: 25_00,
  });
  expect(sumCareCost(priceCare(plan, [[use('visit', 40000), use('visit', 125)]]))).toBe(5000_00);
});

/** The allowed amounts of CMS's coverage examples (June 7, 2023). `other` sums all care that takes coinsurance. */
const examples = {
  birth: [
    use('other', 12566.5),
    use('generic-drugs', 3.77),
    use('generic-drugs', 6.8),
    use('over-the-counter', 61.02),
  ],
  diabetes: [
    use('other', 912.82),
    use('generic-drugs', 3.21, 13),
    use('generic-drugs', 3.38, 13),
    use('generic-drugs', 9.66, 4),
    use('generic-drugs', 241.05),
    use('insulin', 240.37, 13),
    use('primary-care', 36.83, 2),
    use('primary-care', 77.82, 2),
    use('primary-care', 121.7, 4),
    use('specialist', 118.55),
    use('specialist', 182.19),
    use('over-the-counter', 22.35),
  ],
  fracture: [
    use('other', 2089.71),
    use('generic-drugs', 5.24),
    use('physical-therapy', 82.53, 3),
    use('physical-therapy', 116.43),
    use('specialist', 81.66),
    use('specialist', 127.51),
    use('specialist', 132.03),
  ],
};

// The first three are as filed for 2027 by plan 66252TX0380001, a standardized bronze plan.
test.each([
  ['birth', 'brand', [7500, 10, 2500, 60]],
  ['diabetes', 'brand', [4000, 700, 0, 20]],
  ['fracture', 'brand', [2100, 500, 0, 0]],
  ['diabetes', 'generic', [900, 1000, 0, 20]],
])('the coverage example %s, with insulin as a %s drug', (example, tier, expected) => {
  const copay = (dollars) => terms('no', { copay: dollars });
  const plan = {
    limits: { deductible: 7500, outOfPocketLimit: 12000 },
    benefits: {
      'primary-care': copay(50),
      specialist: copay(100),
      'physical-therapy': copay(50),
      'generic-drugs': copay(25),
      insulin: tier === 'generic' ? copay(25) : terms('first', { copay: 50 }),
      other: terms('first', { coinsurance: 0.5 }),
      'over-the-counter': { covered: false },
    },
  };
  const cost = priceCare(plan, [examples[example]]);
  const asFiled = (cents) =>
    cents < 100_00 ? Math.round(cents / 10_00) * 10 : Math.round(cents / 100_00) * 100;
  expect([cost.deductible, cost.copay, cost.coinsurance, cost.notCovered].map(asFiled)).toEqual(expected);
});

const anyUse = (services) =>
  fc.record({
    service: fc.constantFrom(...services),
    price: fc.integer({ min: 0, max: 3000_00 }),
    count: fc.integer({ min: 0, max: 30 }),
    days: fc.integer({ min: 1, max: 6 }),
  });
const priced = Object.keys(benefits).filter((code) => code !== 'specialist');
const check = (property) => fc.assert(property, { seed: 57, numRuns: 300 });

test('more care never costs less', () => {
  check(
    fc.property(fc.array(anyUse(priced)), anyUse(priced), (care, more) => {
      expect(sumCareCost(price([...care, more]))).toBeGreaterThanOrEqual(sumCareCost(price(care)));
    }),
  );
});

test('care that counts toward the out-of-pocket maximum never costs more', () => {
  const care = fc.array(anyUse(priced.filter((code) => code !== 'glasses')));
  check(
    fc.property(fc.array(care, { minLength: 1, maxLength: 4 }), (people) => {
      const cost = price(...people);
      expect(sumCareCost(cost) - cost.notCovered).toBeLessThanOrEqual(
        people.length === 1 ? 6000_00 : 9000_00,
      );
    }),
  );
});

test('a count costs the same as that many single visits', () => {
  check(
    fc.property(fc.array(anyUse(priced)), (care) => {
      expect(price(care)).toEqual(
        price(care.flatMap((each) => Array(each.count).fill({ ...each, count: 1 }))),
      );
    }),
  );
});
