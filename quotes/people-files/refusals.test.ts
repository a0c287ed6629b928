import { expect, test } from 'bun:test';
import { describeRefusal } from './refusals.ts';

test.each([
  [
    '/currentPlan',
    'is not among the stored 2026 plans; include previousPlans',
    'The current plan was not sold',
  ],
  ['/householdSize', 'must be at least the number of people', 'The household size must be at least'],
  ['/allowance', 'must be <= 100000', 'The monthly allowance must be at most 100,000.'],
  ['/contribution/employee/amount', 'must be >= 0', 'What the employer pays must be at least 0.'],
  ['/zipCode', 'This ZIP code is unknown.', 'This ZIP code is unknown.'],
  ['/sort', 'is unknown', 'sort is unknown.'],
])('a refusal of %s is put into a broker’s words, if there are any', (pointer, detail, start) => {
  expect(describeRefusal({ errors: [{ pointer, detail }] }, 422)).toStartWith(start);
});
