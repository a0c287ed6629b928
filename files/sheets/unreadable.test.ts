import { expect, test } from 'bun:test';
import { describe } from './unreadable.ts';

test.each([
  ['1.250', 'may be 1250 or 1.25'],
  ['1,250%', 'may be 1250 or 1.25'],
  ['$2,0000', 'has a misplaced comma'],
  ['$2,500 max per calendar year', 'is not in a recognized format'],
])('without a given problem, the message about %s says that it %s', (value, advice) => {
  expect(describe({ file: 'plans.csv', row: 2, column: 'deductible', value })).toContain(advice);
});
