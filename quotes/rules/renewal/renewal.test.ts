import { expect, test } from 'bun:test';
import { county, makeMarket, makePlan } from '../market.fixture.ts';
import { toCrosswalk } from './crosswalk.ts';
import { listPreviousPlans, renew } from './renewal.ts';

const [first, second, third, young] = [
  '11111TX0010001',
  '11111TX0010002',
  '22222TX0010001',
  '11111TX0010009',
];
const toId = (id, year = 2026) => `example.com:${id}:${year}`;

/** The rate is $10 higher at 40 than at 39, and $100 higher in 2027 than in 2026. */
function makePlans(year, id, rate, more = {}) {
  const at = rate + 100 * (year - 2026);
  return ['00', '01', '04', '05'].map((variant) =>
    makePlan(
      id,
      { 0: 200, 21: at, 40: at + 10 },
      { variant, hasChildDental: true, objectId: toId(`${id}-${variant}`, year), ...more },
    ),
  );
}
const makeYear = (year) => [
  ...makePlans(year, first, 500),
  ...makePlans(year, second, 520),
  ...makePlans(year, third, 540),
  ...makePlans(year, young, 300, { metalLevel: 'Catastrophic' }).slice(0, 2),
];

function ask(currentPlan, { ages = [40], ...request } = {}, { rows = [], before, now } = {}) {
  return renew({ people: ages.map((age) => ({ age })), ...request }, currentPlan, {
    state: 'TX',
    before: before ?? makeMarket(makeYear(2026), 2026),
    now: now ?? makeMarket(makeYear(2027), 2027),
    crosswalk: toCrosswalk(rows),
  });
}
const codes = ({ notes }) => notes.map(({ code }) => code);
const current = toId(`${first}-01`);

test("prices last year at last year's ages, with its own benchmark, law and variant", () => {
  // $31,500 is 201% of the poverty line for 2026, and 197% of that for 2027.
  expect(ask(toId(first), { income: 31_500 })).toMatchObject({
    status: 'same-plan',
    objectId: toId(`${first}-05`, 2027),
    premium: 610,
    netPremium: 154,
    previous: {
      planYear: 2026,
      objectId: toId(`${first}-04`),
      premium: 500,
      netPremium: 154,
      subsidy: { benchmark: 520, monthlyContribution: 174.48 },
    },
  });
});

test("keeps the variant that is named, and takes last year's income", () => {
  const { previous } = ask(toId(`${first}-05`), { income: 31_500, previousIncome: 200_000 });
  expect(previous).toMatchObject({ objectId: toId(`${first}-05`), credit: 0, netPremium: 500 });
});

test('an off-exchange plan renews off-exchange, without a credit', () => {
  const renewal = ask(toId(`${first}-00`), { income: 31_500 });
  expect(renewal).toMatchObject({ objectId: toId(`${first}-00`, 2027), netPremium: 610 });
  expect(renewal.previous.netPremium).toBe(500);
  expect(codes(renewal)).toContain('off-exchange');
});

test('an off-exchange plan gets no credit if only its variants on the exchange are stored', () => {
  const [before, now] = [2026, 2027].map((year) =>
    makeMarket(
      makeYear(year).filter(({ objectId }) => !objectId.includes('-00')),
      year,
    ),
  );
  const renewal = ask(toId(`${first}-00`), { income: 31_500 }, { before, now });
  expect(renewal).toMatchObject({ credit: 0, netPremium: 610, previous: { variant: '00', netPremium: 500 } });
});

test.each([
  ['05', undefined, true],
  ['01', true, true],
  ['01', undefined, false],
])(
  "with variant %s and wasCreditEligible %p, last year's premium had a tax credit: %p",
  (variant, wasCreditEligible, had) => {
    const people = [{ age: 40, isCreditEligible: false, wasCreditEligible }];
    const renewal = ask(toId(`${first}-${variant}`), { income: 30_000, people });
    expect([renewal.previous.credit > 0, renewal.credit]).toEqual([had, 0]);
    expect(codes(renewal).includes('same-eligibility')).toBe(!had);
  },
);

test('a child of 0 was not in the premium or the household', () => {
  const renewal = ask(current, { ages: [40, 0], income: 70_000, householdSize: 3 });
  expect(renewal).toMatchObject({
    premium: 810,
    previous: { premium: 500, subsidy: { povertyLine: 21_150 } },
  });
  expect(codes(renewal)).toContain('different-people');
  expect(ask(current, { ages: [0], income: 70_000 }).previous.premium).toBeUndefined();
});

test.each([
  ['other-plan', { to: second }, 630],
  ['other-insurer', { to: third }, 650],
  ['ended', {}, undefined],
  ['not-stored', { to: '33333TX0010001' }, undefined],
  ['not-offered', { to: young }, undefined],
  ['same-plan', { to: second, counties: ['48113'] }, 610],
])('the crosswalk leads to the status %s', (status, row, premium) => {
  const renewal = ask(current, {}, { rows: [{ from: first, ...row }] });
  expect([renewal.status, renewal.netPremium, renewal.previous.netPremium]).toEqual([status, premium, 500]);
});

test('without a crosswalk, a plan that is gone is not said to end', () => {
  const now = makeMarket(makePlans(2027, second, 520));
  expect(ask(current, {}, { now }).status).toBe('not-stored');
});

test('a member who turns 30 moves from a catastrophic plan to its age-off plan', () => {
  const rows = [{ from: young, to: young, ageOffTo: second }];
  expect(ask(toId(young), { ages: [29] }, { rows }).status).toBe('same-plan');
  expect(ask(toId(young), { ages: [30] }, { rows })).toMatchObject({
    objectId: toId(`${second}-01`, 2027),
    previous: { premium: 300 },
  });
});

test('the age-off plan counts also if the catastrophic plan ends', () => {
  const rows = [{ from: young, ageOffTo: second }];
  const statuses = [29, 30].map((age) => ask(toId(young), { ages: [age] }, { rows }).status);
  expect(statuses).toEqual(['ended', 'other-plan']);
});

test.each([
  ['turns-26', current, { ages: [55, 26] }],
  ['turns-65', current, { ages: [65] }],
  ['no-credit', current, { income: 200_000 }],
  ['other-variant', toId(`${first}-05`), { income: 50_000 }],
  ['different-people', current, { people: [{ age: 65, program: 'medicare' }, { age: 60 }] }],
])('a renewal has the note %s only if it applies', (code, currentPlan, request) => {
  expect(codes(ask(currentPlan, request))).toEqual(expect.arrayContaining([code, 'year-younger']));
  expect(codes(ask(current, { ages: [28, 26], income: 60_000 }))).not.toContain(code);
});

test('an unknown credit leaves the net premium out, in either year', () => {
  const undeclared = (year) => ({ ...makeMarket(makeYear(year), year), declared: undefined });
  const known = (renewal) => [renewal.previous, renewal].map((each) => each.netPremium !== undefined);
  const income = 31_500;
  expect(known(ask(current, { income }, { before: undeclared(2026) }))).toEqual([false, true]);
  expect(known(ask(current, { income }, { now: undeclared(2027) }))).toEqual([true, false]);
  const given = ask(current, { credit: 100 });
  expect([known(given), given.previous.premium, codes(given)[0]]).toEqual([
    [false, true],
    500,
    'unknown-credit',
  ]);
});

test('a successor without a rate for the household is named without a premium', () => {
  const now = makeMarket(makePlans(2027, first, 500, { rates: { prices: { 21: 600 }, unknownAges: [40] } }));
  const { status, objectId, premium } = ask(current, {}, { now });
  expect([status, objectId, premium]).toEqual(['unknown-premium', toId(`${first}-01`, 2027), undefined]);
});

test('plans from a simple table renew by their id', () => {
  const [before, now] = [2026, 2027].map((year) =>
    makeMarket([makePlan('Gold', year - 1600, { objectId: toId('GOLD-02', year), attributes: {} })], year),
  );
  expect(ask(toId('GOLD-02'), {}, { before, now })).toMatchObject({
    premium: 427,
    previous: { premium: 426 },
  });
});

test('refuses a plan that is unknown, of the wrong year or kind, or sold in another part of the county', () => {
  expect(ask('nothing').fault).toContain('not among the stored 2026 plans');
  expect(ask(toId(`${first}-01`, 2027)).fault).toContain('must be a plan of 2026');
  expect(ask(current, { coverage: 'dental' }).fault).toContain('another kind of plan');
  const rates = { counties: [], zipCodes: { [county]: ['77004'] } };
  const before = makeMarket(makePlans(2026, first, 500, { rates }), 2026);
  expect(ask(current, { zipCode: '77005' }, { before }).fault).toContain('not among');
  expect(codes(ask(current, {}, { before }))).toContain('unknown-premium');
});

test("lists each of last year's plans once, whoever may buy it now", () => {
  const plans = listPreviousPlans({ people: [{ age: 50 }] }, makeMarket(makeYear(2026), 2026));
  expect(plans.map(({ objectId }) => objectId)).toEqual([first, second, young, third].map((id) => toId(id)));
});

test("names last year's plans as their members' cards do", () => {
  const names = { '01': 'Silver 3500', '03': 'Silver 3500', '05': 'Silver 500', '06': 'Silver 50' };
  const variants = Object.entries(names).map(([variant, planName]) =>
    makePlan(first, 500, { variant, planName }),
  );
  const market = makeMarket([...variants, makePlan(second, 500)]);
  expect(listPreviousPlans({ people: [{ age: 50 }] }, market)).toMatchObject([
    { planName: 'Silver 3500', variantNames: ['Silver 500', 'Silver 50'] },
    { variantNames: undefined },
  ]);
});

test('keeps who needs coverage and who gets a credit in both years, and says so', () => {
  const renewWith = (spouse) =>
    ask(toId(first), { income: 45_000, people: [{ age: 40 }, { age: 40, ...spouse }] });
  const atWork = renewWith({ needsCoverage: false });
  expect([atWork.previous.premium, atWork.premium]).toEqual([500, 610]);
  expect(codes(atWork)).toContain('same-coverage');
  const ineligible = renewWith({ isCreditEligible: false });
  expect(ineligible).toMatchObject({
    premium: 1220,
    credit: atWork.credit,
    previous: { premium: 1000, credit: atWork.previous.credit },
  });
  expect(codes(ineligible)).toContain('same-eligibility');
});

test('a pregnancy did not exist a year earlier', () => {
  const renewal = ask(toId(first), { income: 45_000, people: [{ age: 30 }, { age: 30, isPregnant: true }] });
  expect([renewal.previous.premium, renewal.premium]).toEqual([1000, 600]);
  expect(codes(renewal)).toContain('different-people');
});

test('has no earlier premium if only a newborn needs coverage', () => {
  const renewal = ask(toId(first), { people: [{ age: 30, needsCoverage: false }, { age: 0 }] });
  expect([renewal.previous.premium, renewal.premium]).toEqual([undefined, 200]);
});

test('says that an insurer leaves only if a whole market has none of its plans', () => {
  const named = (issuer) => (plan) => ({ ...plan, issuer });
  const before = makeMarket(makeYear(2026).map(named('Aetna')), 2026);
  const without = (issuer) => makeMarket(makePlans(2027, third, 540).map(named(issuer)), 2027);
  const askIn = (now, plan = current, rows = []) => ask(plan, {}, { before, now, rows });
  const now = without('Oscar');
  const leaving = 'Aetna is leaving the Marketplace in your county in 2027.';
  expect(askIn(now)).toMatchObject({
    hasInsurerLeft: true,
    detail: `${leaving} ${first} ends, so choose a new plan.`,
  });
  expect(askIn(now, current, [{ from: first, to: third }]).detail).toStartWith(
    `${leaving} In 2027, ${third}`,
  );
  const unsure = [
    askIn({ ...now, declared: undefined }),
    askIn({ ...now, declared: { ...now.declared, missing: { silver: ['gone'], dental: [] } } }),
    askIn({ ...now, cards: [] }),
    askIn(now, toId(`${first}-00`)),
    // A new ID, and a new name.
    askIn(without('AETNA')),
    askIn(makeMarket(makePlans(2027, second, 540).map(named('CVS')), 2027)),
  ];
  expect(unsure.map(({ hasInsurerLeft }) => hasInsurerLeft)).toEqual(unsure.map(() => undefined));
});

test('has the expected cost of the successor on request, unless its credit is unknown', () => {
  const include = ['expectedCost'];
  const renewal = ask(current, { include });
  expect(renewal.expectedYearlyCost).toBe(12 * renewal.netPremium + renewal.expectedCareCost);
  expect(renewal.badYearCost).toBeGreaterThan(renewal.expectedYearlyCost);
  expect(codes(renewal)).toContain('rough-estimate');
  const now = { ...makeMarket(makeYear(2027), 2027), declared: undefined };
  for (const other of [ask(current), ask(current, { include, income: 31_500 }, { now })])
    expect(other.expectedYearlyCost).toBeUndefined();
});

test('a current plan without a rate for the household is still the variant that it qualified for', () => {
  const plans = makePlans(2026, first, 500, { rates: { prices: { 60: 900 } } });
  for (const ordered of [plans, plans.toReversed()]) {
    const before = makeMarket(ordered, 2026);
    expect(ask(toId(first), { income: 31_500 }, { before })).toMatchObject({
      objectId: toId(`${first}-05`, 2027),
      netPremium: 154,
      previous: { objectId: toId(`${first}-04`) },
    });
    expect(ask(toId(first), { exchange: 'off' }, { before }).previous.variant).toBe('00');
  }
});

test('a current plan is its off-exchange variant if only that was sold at the address', () => {
  const [offExchange] = makePlans(2026, first, 500);
  const [, ...others] = makePlans(2026, first, 500, {
    rates: { counties: [], zipCodes: { [county]: ['77004'] } },
  });
  const before = makeMarket([...others, offExchange], 2026);
  const findVariant = (zipCode) => ask(toId(first), { zipCode }, { before }).previous.variant;
  expect(['77004', '77002'].map(findVariant)).toEqual(['01', '00']);
});

test('a current plan is never a variant that the household could not have had', () => {
  const inVariant = (variant, rates = {}) =>
    makePlan(first, 500, { variant, objectId: toId(`${first}-${variant}`), rates });
  const elsewhere = inVariant('01', { counties: [], zipCodes: { [county]: ['77004'] } });
  const renewFrom = (...plans) =>
    ask(toId(first), { zipCode: '77002', income: 90_000 }, { before: makeMarket(plans, 2026) });
  expect(renewFrom(inVariant('00'), elsewhere, inVariant('02'), inVariant('06')).previous.variant).toBe('00');
  expect(renewFrom(elsewhere, inVariant('02')).fault).toStartWith('is not among the stored 2026 plans');
});
