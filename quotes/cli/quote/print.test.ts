import { expect, test } from 'bun:test';
import { ask } from '../../rules/market.fixture.ts';
import { plans } from '../../rules/quote/by-income.fixture.ts';
import { askRenewal, plan } from '../../rules/renewal/renewal.fixture.ts';
import { quoteAsAdvised } from './advise.ts';
import { describeQuote } from './print.ts';
import { toRequest } from './request.ts';

test('a printed renewal has its conclusion, then the cost of doing nothing, then the alternatives', () => {
  const { request, quote } = askRenewal([plan('A1', 600), plan('B1', 500)]);
  expect(describeQuote(request, quote, 'examples', new Date('2026-11-27')).join('\n')).toMatch(
    /Switching saves \$100 a month\..*If you do nothing:\n +A1 .*\n1\. B1 .*\$100 less a month, and about \$1,200 less a year/s,
  );
});

const today = new Date('2026-12-27T12:00');

/** Returns the output for the options of `quote`, with its lines joined. */
function print(options, { state = 'TX', now = today, ...view } = {}) {
  const request = toRequest({ zip: '77004', age: ['40'], metal: [], sort: 'expected', ...options }, now);
  const quote = ask(plans, request, { state });
  return describeQuote(request, quote, 'examples', now, { lastCoveredDay: options['coverage-ends'], ...view })
    .join(' ')
    .replaceAll(/ +/g, ' ');
}

test('a printed quote begins with Medicaid for those who qualify, and shows prices only on request', () => {
  const folded = print({ income: '18000' }, { state: 'NH' });
  expect(folded).toStartWith(
    'You probably qualify for Medicaid. It is free or nearly free, and open all year. Apply at',
  );
  expect(folded).not.toContain('$');
  expect(print({ income: '18000' }, { state: 'NH', showsFullPrice: true })).toContain('$400.00');
  expect(print({ income: '18000', age: ['40+denied'] }, { state: 'NH' })).toContain(
    'You may get a tax credit',
  );
});

test.each([
  [{ income: '3200' }, 'Is $3,200 your income for a whole year?'],
  [{ income: '40000', 'coverage-ends': '2026-12-31' }, 'Enroll by December 31 for coverage from January 1.'],
  [
    { income: '40000', 'job-offer': '1', 'employee-premium': '150' },
    "The job's plan, at $150 a month, is probably best for person 1.",
  ],
  [
    { income: '58000', age: ['40,40'], 'job-offer': '2', 'employee-premium': '150' },
    "The job's plan, at $150 a month, is probably best for person 2.",
  ],
  [{ income: '18000', age: ['40+no-credit'] }, 'You get no tax credit, so you would pay full price. At $400'],
  [{ income: '64000' }, 'Your income is $160 over the limit.'],
])('a quote with the options %j begins with "%s"', (options, headline) => {
  expect(print(options)).toStartWith(headline);
});

test('Medicaid does not hide the last day to enroll after a loss', () => {
  expect(print({ income: '18000', 'coverage-ends': '2026-12-31' }, { state: 'NH' })).toContain(
    'Enroll by December 31 for coverage from January 1. You can still enroll until March 1, 2027',
  );
});

test('a changed income counts the months that are left', () => {
  const output = print(
    { earned: '30000', 'monthly-income': '900' },
    { state: 'OH', now: new Date('2027-07-01T12:00') },
  );
  expect(output).toMatch(/^You probably qualify for Medicaid.*\$35,400/);
});

test('a short year names its months, and what it takes to enroll', () => {
  const output = print({ income: '29000', effective: '2027-07-01' });
  expect(output).toMatch(/takes a life event.*starts over in January.*from July to December with care/);
  expect(output).not.toMatch(/a year with care|a year of those/);
  expect(output).toContain('Your income qualifies you for Silver 87');
});

test.each([
  [{ effective: '2027-02-30' }, '--effective takes a day'],
  [{ effective: '2027-07-01', year: '2026' }, 'Coverage would start in 2027'],
  [{ 'monthly-income': '900' }, 'Add --income or --earned'],
  [{ 'monthly-income': 'lots', income: '1' }, '--monthly-income takes dollars'],
  [{ earned: '1' }, '--earned needs --monthly-income'],
  [{ earned: '1', income: '1' }, 'not both'],
  [{ earned: '1', 'monthly-income': '1', year: '2027' }, 'from February to December of the plan year'],
  [{ 'job-offer': '2' }, 'from 1 to 1'],
  [{ 'family-premium': '400' }, 'Say whose job it is'],
])('quote refuses the options %j', (options, message) => {
  expect(() => print(options)).toThrow(message);
});

test('a renewal near the income limit warns once in full, and again briefly in its conclusion', () => {
  const { request, quote } = askRenewal([plan('A1', 600), plan('B1', 600)], { income: 63_000 });
  const output = describeQuote(request, quote, 'examples', today).join(' ');
  expect(output.match(/Your income is \$840 under the limit/g)).toHaveLength(1);
  expect(output).toMatch(/only \$840 under/);
});

test('a renewal with Medicare warns of the full price, and recommends no plan', () => {
  const { request, quote } = askRenewal([plan('A1', 600), plan('B1', 500)], {
    income: 40_000,
    people: [{ age: 65 }],
  });
  const output = describeQuote(request, quote, 'examples', today).join(' ');
  expect(output).toMatch(/^You probably qualify for Medicare.*renews at full price/);
  expect(output).not.toContain('B1');
});

test('a renewal that should split up names the price of doing nothing for everyone', async () => {
  const renew = (request) => askRenewal([plan('A1', 600), plan('B1', 600)], request);
  const people = [{ age: 40 }, { age: 38, isCreditEligible: false }];
  const { request, quote: whole } = renew({ income: 31_000, people });
  const quote = await quoteAsAdvised(request, async (each) => renew(each).quote, today);
  const output = describeQuote(request, quote, 'examples', today).join(' ');
  expect(output).toContain(`you stay on one policy, at $${Math.round(whole.renewal.netPremium)} a month`);
  expect(output).toMatch(/only for person 1 \(40\)\..*Your current plan:/);
});
