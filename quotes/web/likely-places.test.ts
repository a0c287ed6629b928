import { expect, test } from 'bun:test';
import { keepLikely } from './likely-places.ts';

test('a county without years is left out only if it is known to have no plans', () => {
  const items = [
    { county: '17167', planYears: [] },
    { county: '29077', planYears: [2027] },
  ];
  expect(keepLikely({ items })).toEqual([items[1]]);
  expect(keepLikely({ items, mayLackYears: true })).toEqual(items);
  expect(keepLikely({ items: [items[0]] })).toEqual([items[0]]);
});
