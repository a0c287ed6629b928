import { expect, test } from 'bun:test';
import { keepsDrugs } from '../drugs/changes.ts';
import { makeDrugData, statin, thinner } from '../drugs/drugs.fixture.ts';
import { findCalendar } from '../enrollment/calendar.ts';
import { conclude } from './conclusion.ts';
import { describeConclusion } from './conclusion-words.ts';
import { findMedicareDates } from './medicare.ts';
import { askRenewal, limits, plan, toTestId } from './renewal.fixture.ts';

const own = plan('A1', 600);
const listed = ({ renewal }) => renewal.alternatives.map(({ rules, item }) => [item.planName, ...rules]);

function tell(now, request = {}, more = {}) {
  const { request: sent, quote } = askRenewal(now, request, more);
  const conclusion = conclude(sent, quote, more.birthDates);
  const lines = describeConclusion(
    conclusion,
    quote,
    findCalendar(more.today ?? '2026-11-27', quote),
    more.names,
  );
  return { ...conclusion, ...lines, quote };
}

test('names a similar plan first, then the same insurer, with what each saves', () => {
  const { quote, ...found } = tell([own, plan('A2', 560), plan('B1', 500), plan('C1', 520)]);
  expect(listed(quote)).toEqual([
    ['B1', 'similar', 'worstCaseNearLowestCost', 'expectedYearlyCost'],
    ['A2', 'similarOfSameInsurer'],
  ]);
  expect(quote.renewal.item).toMatchObject({ planName: 'A1', deductible: 2000, worstCase: 16_200 });
  expect(quote.renewal.alternatives[0]).toMatchObject({ monthlySaving: 100, yearlySaving: 1200 });
  expect(found).toMatchObject({ kind: 'switch', before: 550, now: 600, increase: 50 });
  expect([found.title, found.text]).toEqual([
    'Switching saves $100 a month.',
    'B1, $500. Check their doctors.',
  ]);
});

test('has alternatives of two insurers, even if one insurer has all the cheapest plans', () => {
  const names = (other) => listed(tell([own, plan('B1', 500), plan('B2', 501), other]).quote).at(-1);
  expect(names(plan('C1', 700))).toEqual(['C1', 'similarOfAnotherInsurer']);
  expect(names(plan('C1', 700, { metalLevel: 'Gold' }))).toEqual(['C1', 'costOfAnotherInsurer']);
});

test('a plan of the household’s own insurer is never said to be from another', () => {
  const listRules = (other) => tell([own, plan('B1', 500), other]).options.at(-1).rules;
  expect(listRules(plan('A2', 700))).toEqual(['similarOfSameInsurer']);
  expect(listRules(plan('A2', 700, { metalLevel: 'Gold' }))).toEqual(['costOfSameInsurer']);
});

const tight = { planCostShares: { deductible: 0, outOfPocketLimit: 3000 } };
test.each([
  ['another metal level', {}, { metalLevel: 'Bronze' }],
  [
    'much higher costs for care',
    { planCostShares: { deductible: 0, outOfPocketLimit: 9000 } },
    { planCostShares: { deductible: 9000, outOfPocketLimit: 9000 } },
  ],
  ['a much higher maximum', tight, { planCostShares: { deductible: 0, outOfPocketLimit: 4400 } }],
])('a cheaper plan with %s is not similar', (_, held, other) => {
  const { quote } = tell([plan('A1', 600, held), plan('B1', 550, other)]);
  expect(listed(quote).flat()).not.toContain('similar');
});

test.each([
  [[], {}, {}],
  [['hsa'], { attributes: { hsaEligible: 'Yes' } }, { metalLevel: 'Gold' }],
  [['network'], {}, { planType: 'EPO' }],
  [['network', 'out-of-network'], { planType: 'PPO' }, {}],
  [['deductible'], limits(1999, 9000), {}],
])(
  'a switch of plans lists the losses %j, compared with the successor or else the current plan',
  (losses, held, other) => {
    expect(tell([plan('A1', 600, held), plan('A2', 400, other)]).option.losses).toEqual(losses);
    expect(tell([plan('A2', 400, other)], {}, { current: held }).option.losses).toEqual(losses);
  },
);

test.each([
  ['listed', 'generic-listed', true],
  ['listed', 'not-listed', false],
  ['listed', 'unknown', false],
  ['unknown', 'not-listed', false],
  ['unknown', 'unknown', true],
  ['not-listed', 'unknown', true],
])('a drug that goes from %s to %s is kept: %p', (before, after, isKept) => {
  expect(keepsDrugs([{ coverage: before }], [{ coverage: after }])).toBe(isKept);
});

test("a plan that lacks one of the household's drugs is not similar, also where the insurer leaves", () => {
  const lists = { A1: statin, B1: thinner, C1: statin };
  const drugs = makeDrugData(
    Object.fromEntries(Object.entries(lists).map(([name, rxcui]) => [toTestId(name), [[rxcui, 'GENERIC']]])),
  );
  const people = [{ age: 40, drugs: [{ rxcui: statin }] }];
  const others = [plan('B1', 300), plan('C1', 500)];
  for (const now of [[own, ...others], others])
    expect(tell(now, { people }, { drugs }).option.item.planName).toBe('C1');
});

test.each([
  ['a higher worst case', 'Platinum', 560, limits(0, 9500)],
  ['a higher bad year', 'Bronze', 300, limits(9000, 9000)],
])('a cheaper plan with %s is no reason to switch', (_, metalLevel, rate, shares) => {
  const held = plan('A1', 600, { metalLevel: 'Platinum', ...limits(0, 9000) });
  const found = tell([held, plan('B1', rate, { metalLevel, ...shares })]);
  expect([found.kind, found.cheaper?.drawback]).toEqual(['stay', 'risk']);
});

test('the best choice is always among the three alternatives, even if it displaces another', () => {
  const silver = (name, rate) => plan(name, rate, limits(2000, 5000));
  const bronze = (name, rate, most) => plan(name, rate, { metalLevel: 'Bronze', ...limits(3000, most) });
  const now = [
    silver('A1', 600),
    silver('A2', 578),
    silver('B1', 575),
    bronze('C1', 450, 5500),
    bronze('D1', 300, 10_000),
  ];
  const { quote, option } = tell(now);
  expect(listed(quote)).toEqual([['B1', 'similar'], ['C1'], ['A2', 'similarOfSameInsurer']]);
  expect(option.item.planName).toBe('C1');
});

test('a plan whose worst case is unknown does not beat one that has it', () => {
  const other = plan('B1', 300, { planCostShares: { deductible: 2000, outOfPocketLimit: 9000 } });
  const { kind, cheaper } = tell([own, other], { people: [{ age: 40 }, { age: 40 }] });
  expect([kind, cheaper.drawback]).toEqual(['stay', 'unknown']);
});

test('among plans that cost about the same, the best choice keeps the insurer', () => {
  const choose = (rate) => tell([own, plan('A2', rate), plan('B1', 500)]).option.item.planName;
  expect([520, 521].map(choose)).toEqual(['A2', 'B1']);
});

test('without an estimate, only a similar plan can be the best choice', () => {
  const now = [own, plan('B1', 300, { metalLevel: 'Bronze' }), plan('C1', 500)];
  expect(tell(now, { include: [] })).toMatchObject({ saving: { kind: 'premium', amount: 100 } });
});

test("a successor that lacks the household's variant is not beaten by its overstated costs", () => {
  const now = [plan('A1', 600, { metalLevel: 'Silver' }), plan('B1', 600), plan('C1', 600)];
  const { kind, cheaper } = tell(now, { income: 20_000 });
  expect([kind, cheaper.drawback, cheaper.option.yearlySaving]).toEqual(['stay', 'unknown', undefined]);
});

test('no amount is named that rests on the typical price of a specialty drug', () => {
  const people = [{ age: 40, drugs: [{ rxcui: thinner }] }];
  const [lacking, covering] = [[[statin, 'GENERIC']], [[thinner, 'SPECIALTY']]];
  const tellWith = (list) => {
    const drugs = makeDrugData({
      [toTestId('A1')]: lacking,
      [toTestId('B1')]: list,
      [toTestId('C1')]: covering,
    });
    return tell([own, plan('B1', 500), plan('C1', 9000)], { people }, { drugs });
  };
  const { saving, option } = tellWith(covering);
  expect([saving, option.yearlySaving]).toEqual([{ kind: 'drug' }, undefined]);
  const same = tellWith(lacking);
  expect([same.saving, same.changes]).toEqual([{ kind: 'premium', amount: 100 }, ['costly-drug']]);
});

test("a silver plan that lacks the household's cost-sharing variant does not count as similar", () => {
  const { quote } = tell([plan('B1', 500, { metalLevel: 'Silver' }), plan('C1', 900)], {
    income: 20_000,
    credit: 0,
  });
  expect(listed(quote)[0].slice(0, 2)).toEqual(['C1', 'similar']);
});

test('a saving within the error of the estimate is no reason to switch', () => {
  expect([580, 579].map((rate) => tell([own, plan('B1', rate)]).kind)).toEqual(['stay', 'switch']);
});

test('a bronze member who qualifies for Silver 94 is led there, although the premium is higher', () => {
  const now = [plan('A1', 400, { metalLevel: 'Bronze' }), plan('B1', 600), plan('C1', 600)];
  const { option, title } = tell(now, { income: 20_000 }, { current: { metalLevel: 'Bronze' } });
  expect(option.monthlySaving).toBeLessThan(0);
  expect(title).toMatch(/^Switching to Silver 94 saves about \$[\d,]+0 a year, counting care\.$/);
});

test("where the insurer leaves, a similar plan is compared with today's premium, and nothing is saved", () => {
  const { quote, ...found } = tell([plan('B1', 500), plan('C1', 520)]);
  expect(found).toMatchObject({ kind: 'insurer-leaves', mustChoose: true, now: undefined });
  expect(found.title).toBe('A similar plan costs $50 less a month.');
  expect(quote.renewal.alternatives.map(({ monthlySaving }) => monthlySaving)).toEqual([
    undefined,
    undefined,
  ]);
});

test('an unknown credit gives no saving and no price', () => {
  const { quote, ...found } = tell([own, plan('B1', 500)], { income: 30_000 }, { isDeclared: false });
  expect(quote.renewal.alternatives[0].monthlySaving).toBeUndefined();
  expect(found).toMatchObject({ kind: 'unknown', lostCredit: undefined, option: undefined });
});

test.each([
  [
    { income: 64_500, previousIncome: 60_000 },
    'Income is $660 over the limit.',
    /IRA or HSA .* \$\d+ a month/,
  ],
  [
    { income: 15_700 },
    'Income is $260 under the poverty line.',
    /\$15,960\. Confirm the income they really expect/,
  ],
])('a lost tax credit is explained by the distance to the income limit: %j', (request, title, text) => {
  const found = tell([own, plan('B1', 700)], request);
  expect([found.kind, found.title]).toEqual(['credit-lost', title]);
  expect(found.text).toMatch(text);
});

test('somebody who had no credit learns that they miss one by little', () => {
  expect(tell([own, plan('B1', 700)], { income: 64_500 }).text).toMatch(
    /\$660 over the limit for a credit of/,
  );
});

test.each([
  ['1962-06-15', '2027-06-01', '2027-03-01', '2027-09-30'],
  ['1962-02-01', '2027-01-01', '2026-10-01', '2027-04-30'],
  ['1962-01-01', '2026-12-01', '2026-09-01', '2027-03-31'],
])('born %s, Medicare can start %s', (born, start, signUpFrom, signUpTo) => {
  expect(findMedicareDates(born)).toEqual({ start, signUpFrom, signUpTo });
});

test('says when Medicare can start, and names no other plan if everyone moves to it', () => {
  const now = [own, plan('B1', 500)];
  const people = [{ age: 61 }, { age: 64 }];
  expect(
    tell(now, { people }, { birthDates: [undefined, '1962-06-15'], names: ['Al', 'Nora'] }),
  ).toMatchObject({
    title: 'Renew, then Medicare for Nora.',
    text: 'It can start June 1, 2027. Sign-up opens March 1, 2027. Switching saves $200 a month. B1, $1,000. Check their doctors.',
  });
  expect(tell([plan('B1', 500)], { people: [{ age: 64 }] }, { birthDates: ['1962-01-20'] })).toMatchObject({
    kind: 'medicare',
    option: undefined,
    title: 'Sign up for Medicare now.',
  });
  const settled = [{ age: 63 }, { age: 64, needsCoverage: false }, { age: 70, program: 'none' }];
  expect(tell(now, { people: settled }).medicare).toEqual([]);
});

test.each([
  ['weaker-reductions', { income: 30_000, previousIncome: 20_000 }],
  ['turns-26', { people: [{ age: 55 }, { age: 26 }] }],
])('a household that should keep its plan is still told of the change %s', (change, request) => {
  expect(tell([own, plan('B1', 700)], request)).toMatchObject({ kind: 'stay', changes: [change] });
});
