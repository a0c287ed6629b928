import { expect, test } from 'bun:test';
import { BatchBudget } from './batch-budget.ts';

const max = { plans: 250, bytes: 8_388_608 };

const quickMs = 100;

/** A budget that has grown to the maximum. */
function grown(): BatchBudget {
  const budget = new BatchBudget(max);
  for (let i = 0; i < 30; i++) budget.grow(budget.limits, quickMs);
  return budget;
}

test('the batch size begins small, and grows with full batches up to the maximum', () => {
  expect(new BatchBudget(max).limits).toEqual({ plans: 250, bytes: 65_536 });
  expect(grown().limits).toEqual(max);
});

test('halves the limits after a batch that was too large, down to one plan', () => {
  const budget = grown();
  budget.shrink({ plans: 8, bytes: 8_000_000 });
  expect(budget.limits).toEqual({ plans: 4, bytes: 4_000_000 });
  for (let i = 0; i < 10; i++) budget.shrink({ plans: 1, bytes: 1_000_000 });
  expect(budget.limits).toEqual({ plans: 1, bytes: 65_536 });
});

test('halves the bytes after a slow batch', () => {
  const budget = grown();
  budget.grow({ plans: 250, bytes: 4_000_000 }, 5_000);
  expect(budget.limits).toEqual({ plans: 250, bytes: 2_000_000 });
});

test('the batch size does not grow after a small batch', () => {
  const budget = grown();
  budget.shrink({ plans: 100, bytes: 4_000_000 });
  budget.grow({ plans: 1, bytes: 1_000 }, quickMs);
  expect(budget.limits).toEqual({ plans: 50, bytes: 2_000_000 });
});

test('a batch is small below a quarter of the configured size, whatever the current limits are', () => {
  const budget = new BatchBudget({ plans: 100, bytes: 400_000 });
  budget.shrink({ plans: 50, bytes: 200_000 });
  expect(budget.isSmall({ plans: 24, bytes: 99_999 })).toBe(true);
  expect(budget.isSmall({ plans: 25, bytes: 99_999 })).toBe(false);
  expect(budget.isSmall({ plans: 24, bytes: 100_000 })).toBe(false);
});
