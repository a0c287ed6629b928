/** Quotes families of different ages and incomes in one county, at a constant rate. */
import { check } from 'k6';
import exec from 'k6/execution';
import type { Options } from 'k6/options';
import { createBase, timeouts } from '../../../load/lib/lifecycle.ts';
import { makePlan } from '../../../load/lib/plans.ts';
import { readJson, send } from '../../../load/lib/request.ts';
import { atRate } from '../../../load/lib/settings.ts';
import type { components } from '../../../src/routes/generated/types.ts';

export { removePlans as teardown } from '../../../load/lib/lifecycle.ts';

type Schemas = components['schemas'];

const county = '48201';
const planYear = 2026;

export const options: Options = {
  ...timeouts,
  scenarios: { quotes: atRate(200, '1m') },
  thresholds: {
    checks: ['rate>0.999'],
    dropped_iterations: ['count==0'],
    'http_req_duration{name:quote}': ['p(99)<500'],
  },
};

export const setup = () =>
  createBase(150, (run, number) => ({
    ...makePlan(run, number),
    planYear,
    metalLevel: number % 2 === 0 ? 'Silver' : 'Bronze',
    ehbShare: 1,
    premiums: [
      { ratingArea: 10, counties: [county], prices: { 0: 250 + number, 21: 350 + number, 50: 700 + number } },
    ],
  }));

/** Returns undefined if the request failed. */
function createQuote(body: Schemas['QuoteRequest']): Schemas['Quote'] | undefined {
  return readJson(send('POST', '/v1/quotes', { name: 'quote', expected: [200], body }));
}

export default function (): void {
  const turn = exec.scenario.iterationInTest;
  const people = [{ age: 25 + (turn % 40) }, { age: 25 + (turn % 37) }, { age: turn % 18 }];
  // With its own benchmark, the script leaves no declared market behind.
  const quote = createQuote({
    planYear,
    county,
    people,
    income: 60_000 + (turn % 40_000),
    benchmark: 1_200,
  });
  check(quote, { 'quote: has a credit': (answer) => answer?.subsidy?.status === 'estimated' });
}
