import { expect, test } from 'bun:test';
import { chooseYears, findDueDay, listRetired } from './years.ts';

test('a site that was neglected for years skips those that are over', () => {
  expect(chooseYears([2025], 2025, 2028)).toEqual({ current: [], coming: [2028, 2029] });
});

test('a state keeps its latest year, however old', () => {
  expect(listRetired([2024, 2025], 2028)).toEqual([2024]);
});

test("the federal files are due at open enrollment, and a state-based exchange's in July", () => {
  expect([findDueDay('OR', 2026), findDueDay('OR', 2027)]).toEqual(['2025-11-01', '2027-07-01']);
});
