import { expect, test } from 'bun:test';
import { ask, makePlan } from '../../../rules/market.fixture.ts';
import { concludeIncome } from './conclusion.ts';

const rates = { 0: 300, 21: 560, 40: 665, 55: 1161 };
const silver = [makePlan('first', rates), makePlan('second', rates)];

function say(request, plans = silver, options = {}) {
  const quote = ask(plans, { include: ['picks'], ...request }, options);
  const found = concludeIncome(quote);
  if (found === undefined) return undefined;
  expect(quote.assumptions.map(({ code }) => code)).toContain(found.replaces);
  return `${found.title} ${found.text}`;
}

test('below the lowest income for a credit, the headline gives the distance only if it is small', () => {
  expect(say({ income: 15_000 })).toBe(
    'You’re $960 below where help starts. At $15,960 a year, you’d get a tax credit of $637 a month. Below that, you pay full price.',
  );
  expect(say({ income: 6000 })).toStartWith(
    'You may be in the coverage gap. The tax credit starts at $15,960',
  );
  expect(say({ income: 6000, people: [{ age: 40, program: 'none' }] }, silver, { state: 'OH' })).toStartWith(
    'Your income is below where help starts.',
  );
});

test('just under the income limit, the headline gives the credit that would have to be repaid', () => {
  expect(say({ income: 62_000, people: [55] })).toBe(
    'You’re $1,840 from losing your tax credit. Earn more than $63,840, and you’d pay back about $7,600 at tax time.',
  );
  expect(say({ income: 63_840, people: [55] })).toStartWith('You’re right at the limit');
});

test('the credit to repay counts only the months of coverage', () => {
  expect(say({ income: 62_000, people: [55], effectiveDate: '2027-07-01' })).toContain('about $3,800');
});

test('a plan that cannot use all of the credit has less to repay', () => {
  const bronze = makePlan('bronze', 500, { metalLevel: 'Bronze' });
  expect(say({ income: 62_000, people: [55] }, [...silver, bronze])).toContain('$6,000 to $7,600');
});

test('a household with two plans repays the credit of both', () => {
  const request = { income: 85_000, people: [55, { age: 55, needsCoverage: false, hasOtherPlan: true }] };
  // The benchmark of $2,322, less 10.22% of the income.
  expect(say(request)).toContain('about $19,190');
  expect(ask(silver, { ...request, include: ['byIncome'] }).byIncome[0].repayment).toBe(12 * 1599);
});

test('just over the income limit, the headline gives the credit at the limit', () => {
  expect(say({ income: 65_000, people: [55] })).toStartWith(
    'You’re $1,160 over the limit for a tax credit. At $63,840 a year, you’d get a credit of $618 a month.',
  );
});

test('there is no headline about income unless a nearby limit matters', () => {
  for (const income of [undefined, 30_000, 100_000]) expect(say({ income })).toBeUndefined();
  // The credit is only a few dollars a month.
  for (const income of [62_000, 65_000]) expect(say({ income, people: [25] })).toBeUndefined();
  expect(say({ income: 15_000 }, silver, { state: 'OH' })).toBeUndefined();
  expect(say({ income: 60_000, people: [55] }, silver, { planYear: 2025 })).toBeUndefined();
});
