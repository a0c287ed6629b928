import { describe, expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';
import { findQuoteFaults } from '../quote/quote-faults.ts';

const benefits = [
  ...['dental-checkup-child', 'basic-dental-child', 'major-dental-child'].map((code) => ({
    code,
    covered: true,
  })),
  { code: 'primary-care', covered: true, copay: 30, deductibleApplies: 'no' },
];
const plans = ['01', '02', '03', '04', '05', '06'].map((variant) =>
  makePlan('silver', { 0: 300, 21: 520, 60: 1441 }, { variant, benefits }),
);
const findNote = ({ assumptions }, code) => assumptions.find((each) => each.code === code)?.text;

describe('two people of 40 with $45,000', () => {
  const care = [{ service: 'primary-care' }];
  const quoteWith = (second, first = {}, more = {}) =>
    ask(plans, {
      income: 45000,
      people: [
        { age: 40, care, ...first },
        { age: 40, care, ...second },
      ],
      ...more,
    });

  test.each([
    [{}, 775, '04', 1040, 60, true],
    [{ isCreditEligible: false }, 255, '01', 1040, 60, true],
    [{ needsCoverage: false }, 255, '04', 520, 30, false],
    // Half of the couple's $775, not the $255 of someone who pays the household's whole share.
    [{ needsCoverage: false, hasOtherPlan: true }, 388, '04', 520, 30, false],
  ])(
    'get the expected credit, variant, and premium if one has %j',
    (person, credit, variant, premium, careCost, isQuoted) => {
      expect(quoteWith(person)).toMatchObject({
        subsidy: { credit, silverVariant: variant, monthlyContribution: 265.45 },
        people: [{ isQuoted: true }, { isQuoted, program: 'none' }],
        items: [{ variant, premium, netPremium: premium - credit, careCost }],
      });
    },
  );

  test('share one credit between two plans, by their benchmark premiums', () => {
    const other = { needsCoverage: false, hasOtherPlan: true };
    const [whole, older, younger] = [
      quoteWith({ age: 60 }),
      quoteWith({ age: 60 }, other),
      quoteWith({ age: 60, ...other }),
    ];
    expect([whole, older, younger].map(({ subsidy }) => subsidy.credit)).toEqual([1696, 1246, 450]);
    expect(older.subsidy.steps.slice(-2).map(({ values }) => values.credit)).toEqual([1696, 1246]);
    expect(quoteWith({ age: 70, ...other }).subsidy.credit).toBe(255);
  });

  test.each([
    [{ people: [{ age: 40, hasOtherPlan: true }] }, '/people/0/hasOtherPlan'],
    [
      {
        income: 45000,
        benchmark: 900,
        people: [{ age: 40 }, { age: 40, needsCoverage: false, hasOtherPlan: true }],
      },
      '/people/1/hasOtherPlan',
    ],
  ])('cannot share a credit in %j', (request, pointer) => {
    expect(findQuoteFaults(request)).toMatchObject([{ pointer }]);
  });

  test('are told about separate policies only if those would keep cost-sharing reductions', () => {
    const ineligible = { isCreditEligible: false };
    expect(findNote(quoteWith(ineligible), 'separate-policies')).toContain('Silver 73');
    expect(findNote(quoteWith(ineligible, {}, { income: 60000 }), 'separate-policies')).toBeUndefined();
  });

  test("get at most the eligible one's premium toward any plan, and are told so", () => {
    const bronze = makePlan('bronze', 200, { metalLevel: 'Bronze', ehbShare: 0.9 });
    const quoteBoth = (second) =>
      ask([...plans, bronze], { income: 45000, people: [40, { age: 40, ...second }] });
    const answer = quoteBoth({ isCreditEligible: false });
    expect(answer).toMatchObject({ subsidy: { credit: 255 }, items: [{ credit: 180 }, { credit: 255 }] });
    expect(findNote(answer, 'credit-capped')).toContain('may be higher');
    expect(findNote(quoteBoth({}), 'credit-capped')).toBeUndefined();
    expect(findNote(quoteWith({ isCreditEligible: false }), 'credit-capped')).toBeUndefined();
  });

  test('get half of the premium at most in a plan that has no rate for one alone', () => {
    const rates = { prices: undefined, familyPrices: { couple: 400 } };
    const market = [...plans, makePlan('tiers', 0, { metalLevel: 'Bronze', rates })];
    const { items } = ask(market, { income: 45000, people: [40, { age: 40, isCreditEligible: false }] });
    expect(items[0]).toMatchObject({ premium: 400, credit: 200 });
  });

  test('who are tribal members keep limited cost sharing, which needs no credit', () => {
    const answer = quoteWith({ isTribalMember: true, isCreditEligible: false }, { isTribalMember: true });
    expect(answer.subsidy.silverVariant).toBe('03');
    expect(findNote(answer, 'separate-policies')).toContain('Zero cost sharing');
  });

  test.each([[{}], [{ credit: 300 }], [{ benchmark: 900 }]])(
    'get nothing if neither is eligible, with %j',
    (more) => {
      expect(quoteWith({ isCreditEligible: false }, { isCreditEligible: false }, more)).toMatchObject({
        subsidy: { status: 'not-eligible', credit: 0, silverVariant: '01' },
        items: [{ netPremium: 1040 }],
      });
    },
  );

  test('pay nothing for the one who needs no coverage, even without a credit', () => {
    expect(quoteWith({ needsCoverage: false }, {}, { income: undefined }).items[0].premium).toBe(520);
    const dental = [makePlan('teeth', 20, { metalLevel: 'Low' })];
    const people = [40, { age: 40, needsCoverage: false }];
    expect(ask(dental, { coverage: 'dental', people }).items[0].premium).toBe(20);
  });
});

test('a request in which nobody needs coverage is refused', () => {
  expect(findQuoteFaults({ people: [{ age: 40, needsCoverage: false }] })).toMatchObject([
    { pointer: '/people' },
  ]);
});

test('someone who has lost Medicaid buys a plan at full price, and is told to ask', () => {
  const answer = ask(
    plans,
    { income: 20000, people: [{ age: 40, isCreditEligible: false }] },
    { state: 'OH' },
  );
  expect(answer).toMatchObject({ subsidy: { status: 'not-eligible' }, people: [{ program: 'none' }] });
  expect(findNote(answer, 'may-have-program')).toBeDefined();
});

test('a parent who needs no coverage is not priced when the children have CHIP', () => {
  expect(ask(plans, { people: [{ age: 40, needsCoverage: false }, 8] })).toMatchObject({
    subsidy: { status: 'other-program' },
    items: [{ premium: 300 }],
  });
});

describe('public programs', () => {
  const pregnant = (age) => ({ age, isPregnant: true });

  test.each([
    // 203% of $27,320, the guideline for three.
    ['TX', 2027, 55459, [pregnant(28), 30], ['medicaid', 'none']],
    ['TX', 2027, 55460, [pregnant(28), 30], ['none', 'none']],
    ['IL', 2027, 80000, [pregnant(17), 45], ['medicaid-or-chip', 'none']],
    // 138% of the guideline of 2026, not that of 2025.
    ['OH', 2026, 22024, [30], ['medicaid']],
    ['OH', 2026, 22025, [30], ['none']],
    ['OH', 2025, 21597, [30], ['medicaid']],
    ['OH', 2025, 21598, [30], ['none']],
    ['NM', 2027, 80000, [35, 5, 6], ['none', 'medicaid-or-chip', 'none']],
    ['MN', 2027, 77500, [35, 0, 1], ['none', 'medicaid-or-chip', 'none']],
    ['ME', 2027, 60000, [20, 21], ['medicaid', 'none']],
    ['DC', 2025, 30000, [30], ['medicaid']],
    ['DC', 2026, 30000, [30], ['state-program']],
    ['NY', 2025, 36000, [30], ['state-program']],
    ['NY', 2027, 36000, [30], ['none']],
  ])('are assigned in %s in %d with $%d to the people %j', (state, planYear, income, people, programs) => {
    expect(ask(plans, { income, people }, { state, planYear }).people.map(({ program }) => program)).toEqual(
      programs,
    );
  });

  test('a pregnancy does not change the household for the credit', () => {
    const subsidyOf = (person) => ask(plans, { income: 60000, people: [person, 30] }).subsidy;
    expect(subsidyOf(pregnant(28))).toEqual(subsidyOf(28));
  });

  test('someone who has a plan keeps her credit during a pregnancy, unless she joins Medicaid', () => {
    const currentPlan = 'example.com:silver-01:2026';
    const quoteHer = (person, more) =>
      ask(plans, { income: 45000, people: [person, 30], currentPlan, ...more });
    const staying = quoteHer(pregnant(28));
    expect(staying).toMatchObject({ subsidy: { credit: 775 }, people: [{ program: 'none' }, {}] });
    expect(findNote(staying, 'pregnancy-choice')).toMatch(/keep it.*If she joins.*\$255 a month/);
    const others = [
      quoteHer({ ...pregnant(28), program: 'medicaid' }),
      quoteHer(pregnant(28), { currentPlan: undefined }),
      // There is no credit to keep.
      quoteHer(pregnant(28), { income: 20000 }),
    ];
    for (const answer of others) {
      expect(answer.people[0].program).toBe('medicaid');
      expect(findNote(answer, 'pregnancy-choice')).toBeUndefined();
    }
    // She has Medicaid by her income alone.
    expect(
      ask(plans, { income: 20000, people: [pregnant(28)], currentPlan }, { state: 'OH' }).subsidy.status,
    ).toBe('other-program');
  });

  test("New York's Essential Plan reaches 250% until June 30, 2026", () => {
    const on = (effectiveDate) =>
      ask(plans, { income: 36000, effectiveDate }, { state: 'NY', planYear: 2026 });
    const days = [undefined, '2026-06-30', '2026-07-01'];
    expect(days.map((day) => on(day).subsidy.status)).toEqual([
      'other-program',
      'other-program',
      'estimated',
    ]);
    expect(findNote(on(undefined), 'program-ends')).toBeDefined();
  });

  test('Virginia has subsidies of its own from 2027', () => {
    const isNoted = (planYear) =>
      findNote(ask(plans, {}, { state: 'VA', planYear }), 'state-subsidy') !== undefined;
    expect([2026, 2027].map(isNoted)).toEqual([false, true]);
  });
});

test('below the poverty line, a household without a program learns how far it is from a credit', () => {
  const answer = ask(plans, { income: 15000 });
  expect(answer.subsidy).toMatchObject({ status: 'income-too-low', incomeFloor: 15960 });
  expect(findNote(answer, 'under-income-floor')).toStartWith(
    'Your income is $960 below where the tax credit starts. At $15,960, your credit would be $492 a month.',
  );
  for (const other of [ask(plans, { income: 15960 }), ask(plans, { income: 15000 }, { state: 'OH' })])
    expect(findNote(other, 'under-income-floor')).toBeUndefined();
});

describe('the income limit', () => {
  const quoteAt = (income, options) => ask(plans, { income, people: [62, 62] }, options);
  const warn = (income, options) =>
    quoteAt(income, options).assumptions.find(({ code }) => code.endsWith('income-limit'))?.text;

  test('is given in dollars, in years that have one', () => {
    expect([30000, 200000].map((income) => quoteAt(income).subsidy.incomeLimit)).toEqual([86560, 86560]);
    expect(quoteAt(80000, { planYear: 2025 }).subsidy.incomeLimit).toBeUndefined();
    expect(warn(80000, { planYear: 2025 })).toBeUndefined();
  });

  test('above it, a note has the distance and the credit at the limit', () => {
    expect(warn(87000)).toStartWith(
      'Your income is $440 over the limit. At $86,560, your credit would be $2,145 a month.',
    );
    expect([95216, 95217].map((income) => warn(income) !== undefined)).toEqual([true, false]);
  });

  test('above it, no note points to a credit of $0', () => {
    const { subsidy, assumptions } = ask([makePlan('silver', { 0: 200, 21: 300 }, { benefits })], {
      income: 66000,
      people: [28],
    });
    expect(subsidy.status).toBe('income-too-high');
    expect(assumptions.map(({ code }) => code)).not.toContain('over-income-limit');
  });

  test('below it, a note warns of the repayment', () => {
    expect(warn(86000)).toMatch(/\$560 under the limit.*\$2,150 a month.*repaid in full/);
    expect([77903, 77904].map((income) => warn(income) !== undefined)).toEqual([false, true]);
  });
});
