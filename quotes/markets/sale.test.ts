import { expect, test } from 'bun:test';
import { Sales } from './sale.ts';

const listOf = (count) => async () => new Set(Array.from({ length: count }, (_, index) => `plan-${index}`));

test('reads a short list of unindexed plans again each time', async () => {
  const sales = new Sales();
  await sales.listIds(listOf(999), new Set());
  expect((await sales.listIds(listOf(2), new Set())).size).toBe(2);
});

test('a long list of unindexed plans is cached, and gains each plan that changes during or after the read', async () => {
  const sales = new Sales();
  await sales.listIds(listOf(1_000), new Set(['meanwhile']));
  // The reader of the change stream skips caches whose size is 0, so the list must count toward the size.
  expect(sales.bytes).toBeGreaterThan(0);
  sales.set('plan-0', { planYear: 2026, counties: '48201' });
  sales.noteChange('plan-0');
  sales.noteChange('later');
  const ids = await sales.listIds(listOf(0), new Set());
  expect(ids).toEqual((await listOf(1_000)()).union(new Set(['meanwhile', 'later'])));
  expect(sales.has('plan-0')).toBe(false);
});
