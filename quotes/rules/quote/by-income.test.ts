import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { withoutVariant } from '../../../src/plan/id.ts';
import { ask, makeMarket } from '../market.fixture.ts';
import { plans } from './by-income.fixture.ts';
import { findQuoteFaults } from './quote-faults.ts';

const include = ['byIncome'];
const trace = (request, options, market = plans) => ask(market, { ...request, include }, options).byIncome;
const traceSilver = (...given) => trace(...given).find(({ planName }) => planName === 'first');
const listStarts = ({ ranges }) => ranges.map(({ from }) => from);

test('an adult in Texas has the coverage gap, three silver variants, and the end of the credit', () => {
  const rows = traceSilver({ income: 15_000 }).ranges.map((range) => [
    range.from,
    range.to,
    range.isCoverageGap ? 'gap' : range.status,
    range.deductible,
    range.prices[0].netPremium,
    range.prices.at(-1).netPremium,
    range.isCurrent,
  ]);
  // The poverty line is $15,960. At 2.15% of it, the benchmark costs $28.59 a month, and this plan $15 less.
  expect(rows).toEqual([
    [0, 15_959, 'gap', 3500, 650, 650, true],
    [15_960, 23_940, 'estimated', 50, 13, 70, false],
    [23_941, 31_920, 'estimated', 600, 70, 165, false],
    [31_921, 39_900, 'estimated', 2800, 165, 272, false],
    [39_901, 63_840, 'estimated', 3500, 272, 528, false],
    [63_841, undefined, 'income-too-high', 3500, 650, 650, false],
  ]);
});

test('in New York, the income ranges of Medicaid and the Essential Plan come before those with prices', () => {
  const [medicaid, essential, next] = traceSilver({}, { state: 'NY' }).ranges;
  expect(medicaid).toMatchObject({ to: 22_024, programs: ['medicaid'], deductible: undefined });
  expect(medicaid.prices[0]).toEqual({ income: 0 });
  expect(essential).toMatchObject({ to: 31_920, programs: ['state-program'] });
  expect(next).toMatchObject({ programs: ['none'], silverVariant: '04' });
});

test('too low an income is no coverage gap in a state that covers adults', () => {
  const request = { income: 9000, people: [{ age: 40, program: 'none' }] };
  expect(ask(plans, request).subsidy.isCoverageGap).toBe(true);
  expect(ask(plans, request, { state: 'OH' }).subsidy.isCoverageGap).toBeUndefined();
});

test('in a year without a limit, the credit ends where it shrinks to nothing, and nothing is repaid at once', () => {
  const { ranges, repayment } = traceSilver({}, { planYear: 2025 });
  // 8.5% of $93,883 is the first to reach the benchmark of $665 a month.
  expect(ranges.at(-1)).toMatchObject({ from: 93_883, status: 'estimated', hasCredit: false });
  expect(repayment).toBeUndefined();
});

test('the sum to repay is the credit that the plan got, for the months of coverage', () => {
  const repay = (request) =>
    trace({ income: 62_000, people: [55], ...request }).map((each) => each.repayment);
  // The credit is $633, of which the bronze plan can use 98% of $600.
  expect(repay({})).toEqual([12 * 588, 12 * 633]);
  expect(repay({ effectiveDate: '2027-07-01' })).toEqual([6 * 588, 6 * 633]);
  expect(repay({ effectiveDate: '2027-07-15' })).toEqual([5 * 588, 5 * 633]);
  expect(repay({ income: 63_841 })).toEqual([undefined, undefined]);
});

test('byIncome covers the first item, the picks and the cheapest silver plan, each once', () => {
  const names = (request) => ask(plans, request).byIncome?.map(({ planName }) => planName);
  const filter = { objectId: ['example.com:second-01:2027'] };
  expect(names({ include, filter })).toEqual(['second', 'first']);
  expect(names({ include, limit: 0 })).toEqual(['first']);
  expect(names({ include: [...include, 'picks'], filter })).toEqual(['second', 'bronze', 'first']);
  expect(names({ include, coverage: 'dental' })).toBeUndefined();
  expect(names({})).toBeUndefined();
});

test('byIncome works without an income in the request', () => {
  const plan = traceSilver({ income: undefined });
  expect(listStarts(plan)).toEqual(listStarts(traceSilver({})));
  expect(plan.ranges.some(({ isCurrent }) => isCurrent)).toBe(false);
});

test('an income with cents is on its own side of a limit', () => {
  // Medicaid ends at $22,024.80.
  const findCurrent = (income) =>
    traceSilver({ income }, { state: 'OH' }).ranges.flatMap(({ isCurrent, from }) => (isCurrent ? from : []));
  expect([22_024.8, 22_024.81].map(findCurrent)).toEqual([[0], [22_025]]);
});

test('a variant that is not stored has no deductible', () => {
  const lacking = plans.filter(({ attributes }) => attributes.variant !== '05');
  expect(traceSilver({}, {}, lacking).ranges.map(({ deductible }) => deductible)).toEqual([
    3500,
    50,
    undefined,
    2800,
    3500,
    3500,
  ]);
});

test('a given credit or benchmark is refused', () => {
  for (const given of [{ credit: 0 }, { benchmark: 500 }]) {
    const faults = findQuoteFaults({ people: [{ age: 40 }], income: 30_000, include, ...given });
    expect(faults.map(({ pointer }) => pointer)).toEqual(['/include']);
  }
});

const seldom = (value) => fc.constantFrom(undefined, undefined, undefined, undefined, value);
const person = fc.record({
  age: fc.constantFrom(0, 3, 12, 19, 20, 27, 40, 55, 64, 66),
  isPregnant: seldom(true),
  usesTobacco: seldom(true),
  needsCoverage: seldom(false),
  hasOtherPlan: fc.boolean(),
  isCreditEligible: seldom(false),
  program: seldom('none'),
});
const cases = fc.record({
  people: fc
    .array(person, { minLength: 1, maxLength: 6 })
    .filter((people) => people.some(({ needsCoverage }) => needsCoverage !== false)),
  isTribalMember: seldom(true),
  others: fc.constantFrom(0, 0, 2, 44),
  currentPlan: seldom('example.com:first:2026'),
  income: fc.integer({ min: 0, max: 200_000_00 }).map((cents) => cents / 100),
  state: fc.constantFrom('TX', 'FL', 'WI', 'OH', 'AK', 'HI', 'NY', 'MN', 'DC', 'PR'),
  planYear: fc.constantFrom(2025, 2026, 2027, 2027, 2027, 2031),
  isUndeclared: seldom(true),
});

test('every range agrees with ordinary quotes on both sides of each limit, and at every price', () => {
  fc.assert(
    fc.property(cases, ({ isTribalMember, others, state, planYear, isUndeclared, ...given }) => {
      const people = given.people.map((each) => ({
        ...each,
        isTribalMember,
        hasOtherPlan: each.hasOtherPlan && each.needsCoverage === false,
      }));
      const request = { ...given, people, householdSize: people.length + others };
      const market = { ...makeMarket(plans, planYear), ...(isUndeclared && { declared: undefined }) };
      const traced = trace(request, { state, market });
      const { ranges } = traced[0];
      expect(ranges.map(({ from }) => from)).toEqual([0, ...ranges.slice(0, -1).map(({ to }) => to + 1)]);
      expect(ranges.filter(({ isCurrent }) => isCurrent)).toHaveLength(1);
      expect(ranges.flatMap(({ prices }) => prices).length).toBeLessThanOrEqual(102 + 2 * ranges.length);
      const helps = ranges.map(({ status, hasCredit, programs, silverVariant, isCoverageGap }) => ({
        status,
        hasCredit,
        programs,
        silverVariant,
        isCoverageGap,
      }));
      for (const [at, { from, to, prices }] of ranges.entries()) {
        expect(helps[at]).not.toEqual(helps[at + 1]);
        expect(prices.map(({ income }) => income)).toEqual(expect.arrayContaining([from, to ?? from]));
        for (const [step, { income }] of prices.entries()) {
          const { subsidy, items, people } = ask(plans, { ...request, income }, { state, market });
          const { status, credit, silverVariant, isCoverageGap } = subsidy;
          const hasCredit = credit === undefined ? undefined : credit > 0;
          const programs = people.map(({ program }) => program);
          expect(helps[at]).toEqual({ status, hasCredit, programs, silverVariant, isCoverageGap });
          for (const plan of traced) {
            const item = items.find(
              (each) => withoutVariant(each.objectId) === withoutVariant(plan.objectId),
            );
            const { deductible, prices } = plan.ranges[at];
            const paid = status === 'other-program' || credit === undefined ? undefined : item;
            expect(prices[step]).toEqual({ income, credit: paid?.credit, netPremium: paid?.netPremium });
            expect(deductible).toBe(status === 'other-program' ? undefined : item.deductible);
          }
        }
      }
    }),
    { seed: 79, numRuns: 100 },
  );
});

test("a range says where a job's offer is affordable, and has no credit there", () => {
  const request = { include: ['byIncome'], jobOffer: { employee: 0, employeePremium: 300 } };
  const { ranges } = ask(plans, request).byIncome[0];
  const at = (income) => ranges.findLast(({ from }) => from <= income);
  expect(at(30_000)).toMatchObject({ hasCredit: true, hasAffordableOffer: undefined });
  expect(at(40_000)).toMatchObject({ hasCredit: false, hasAffordableOffer: true });
});
