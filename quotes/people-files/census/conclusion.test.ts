import { expect, test } from 'bun:test';
import { noteAge, testEmployee, toIchraQuote } from '../../rules/group/ichra-quote.ts';
import { makeMarket, makePlan } from '../../rules/market.fixture.ts';
import { concludeQuote } from './conclusion.ts';
import { readCensus } from './read-census.ts';
import { describeMedicare, toReportSheets } from './report.ts';
import { toGroupRequest } from './terms.ts';

const market = makeMarket([makePlan('Silver', { 0: 400, 64: 1200 })], 2026);
const terms = { kind: 'ichra', effectiveDate: '2026-07-01', allowance: 300 };

async function quoteIchra(rows) {
  const census = await readCensus(
    new File([['Name,DOB,ZIP,Annual Salary', ...rows].join('\n')], 'c.csv'),
    terms.kind,
    terms.effectiveDate,
  );
  const request = toGroupRequest(census, terms);
  const results = request.employees.map((row) =>
    testEmployee(request, row, row.people[0], [{ market, name: 'Harris' }]),
  );
  return { census, terms, quote: toIchraQuote(2026, results, [], new Map()) };
}

test('an ICHRA names who is 65 on its first day, and who will be within a year', async () => {
  const report = await quoteIchra([
    'Al,7/1/1961,77004,40000',
    'Bo,7/2/1961,77004,120000',
    'Cy,1/1/1990,77004,40000',
  ]);
  expect(concludeQuote(report)).toEqual({
    title: 'The allowance is affordable for 2 of 3 employees.',
    text: 'If everyone uses it, the employer pays $900 a month, or $10,800 a year. An allowance of $868 a month is affordable for everyone who was tested.',
  });
  expect(describeMedicare(report)).toBe(
    '1 employee is eligible for Medicare by age. The allowance can pay Medicare premiums for Al. Without them, the lowest affordable allowance would be $204 a month. 1 employee reaches Medicare age within a year: Bo.',
  );
  const [sheet, about] = toReportSheets(report);
  expect([...sheet.rows].map((row) => row.at(-1))).toEqual([
    'Eligible for Medicare',
    'Turns 65 within a year',
    undefined,
  ]);
  expect(JSON.stringify([...about.rows])).toContain('Medicare premiums for Al');
  expect([64, 65].map((age) => noteAge(age).map(({ code }) => code))).toEqual([[], ['medicare']]);
});

test('the Medicare note names at most 12 employees, and is omitted for a young group', async () => {
  const many = await quoteIchra(Array.from({ length: 15 }, (_, at) => `Name${at},1/1/1950,77004,40000`));
  expect(describeMedicare(many)).toEndWith('Name11, and 3 more.');
  expect(describeMedicare(await quoteIchra(['Cy,1/1/1990,77004,40000']))).toBeUndefined();
});

test('a small group gets the range of what the employer pays for the given plans', () => {
  const items = [500, 800].map((cost) => ({
    planName: `Plan ${cost}`,
    premium: 3 * cost,
    employerCost: cost,
    employeeCost: 2 * cost,
  }));
  const report = { quote: { kind: 'small-group', items } };
  expect(concludeQuote(report).title).toBe('The employer would pay $500 to $800 a month.');
  expect(concludeQuote(report, items.slice(1))).toEqual({
    title: 'The employer would pay $800 a month.',
    text: 'Plan 800 has a premium of $2,400 a month. The employer pays $800 of that, and employees pay $1,600.',
  });
});
