import { expect, test } from 'bun:test';
import { ask } from '../../../rules/market.fixture.ts';
import { plans } from '../../../rules/quote/by-income.fixture.ts';
import { concludeChange } from './nearest-limit.ts';

test.each([
  [
    { income: 15_000 },
    'You’re $960 below where help starts. At $15,960 a year, this plan drops from $650 to $13 a month.',
  ],
  [
    { income: 17_000 },
    'You’re $1,040 above where help starts. If you expect less than $15,960 a year, you can’t enroll with a tax credit.',
  ],
  [
    { income: 23_940 },
    'You’re right at the limit for Silver 94. Above $23,940 a year, this plan’s deductible goes from $50 to $600.',
  ],
  [
    { income: 33_000 },
    'You’re $1,080 over the limit for Silver 87. At $31,920 a year, this plan’s deductible drops from $2,800 to $600.',
  ],
  [
    { income: 62_000, people: [55] },
    'You’re $1,840 from losing your tax credit. Earn more than $63,840, and you’d pay back about $7,600 at tax time.',
  ],
  [
    { income: 90_000, people: [55] },
    'You’re $26,160 over the limit for a tax credit. At $63,840 a year, this plan drops from $1,100 to $482 a month.',
  ],
  // Silver variants do not matter in a bronze plan, which also has less credit to repay.
  [
    { income: 41_000, people: [55], name: 'bronze' },
    'You’re $22,840 from losing your tax credit. Earn more than $63,840, and you’d pay back about $7,060 at tax time.',
  ],
  [
    { income: 20_000, state: 'OH' },
    'You’re $2,024 under the limit for Medicaid. Above $22,024 a year, this plan would cost $50 a month.',
  ],
  [
    { income: 22_500, state: 'OH' },
    'You’re $476 over the limit for Medicaid. At $22,024 a year or less, someone in your household probably qualifies.',
  ],
  [
    { income: 44_000, people: [40, 8] },
    'You’re $578 under the limit for Medicaid or CHIP. Above $44,578 a year, this plan would cover more of your household, for $235 a month.',
  ],
  [
    { income: 47_000, people: [{ age: 40, isTribalMember: true }] },
    'You’re $880 under the limit for zero cost sharing. Above $47,880 a year, this plan’s deductible goes from $0 to $3,500.',
  ],
  [
    { income: 90_000, planYear: 2025 },
    'You’re $3,882 under the limit for a tax credit. Above $93,882 a year, this plan would cost $650 a month.',
  ],
  [
    { income: 30_000, people: [70] },
    'No income limit changes this plan’s price. Everyone probably qualifies for',
  ],
  [{ income: undefined }, 'What if my income changes? Slide to try an income.'],
])(
  'the headline of the income chart fits the household %j',
  ({ name = 'first', state, planYear, ...request }, expected) => {
    const quote = ask(plans, { ...request, include: ['byIncome'] }, { state, planYear });
    const plan = quote.byIncome.find(({ planName }) => planName === name);
    const { title, text } = concludeChange(quote, plan, request.income);
    expect(`${title} ${text}`).toStartWith(expected);
  },
);
