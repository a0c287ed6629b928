import { expect, test } from 'bun:test';
import { SharedLimit } from '../../limits/shared-limit.ts';
import { ResponseBudget } from './response-budget.ts';

const mebibyte = 2 ** 20;

test('a repeated search counts only once, beside the earlier searches of its response', () => {
  const bodies = new SharedLimit({ maxPerCaller: 64 * mebibyte, maxTotal: 256 * mebibyte });
  const budget = new ResponseBudget(bodies, 'example.com');
  budget.add('plans', 5 * mebibyte);
  const reset = budget.mark();
  budget.add('plans', 15 * mebibyte);
  reset();
  budget.add('plans', 15 * mebibyte);
  expect(() => budget.add('plans', 1)).toThrow('exceed 20 MiB');
});
