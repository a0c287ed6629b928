import { expect, test } from 'bun:test';
import { describeSource, mergeSources, noteDifferences, warnIfYearIsOver } from './source.ts';

const cms = { publisher: 'CMS', date: '2024-12-03', landscape: 'agrees' };

test.each([
  [[undefined], undefined],
  [[cms, undefined], cms],
  [[{ ...cms, date: '2025-02-01' }, cms], cms],
  [[cms, { ...cms, date: undefined }], { publisher: 'CMS', landscape: 'agrees' }],
  [[cms, { ...cms, publisher: 'Georgia Access' }], { date: cms.date, landscape: 'agrees' }],
  [[cms, { landscape: 'unchecked' }], { landscape: 'unchecked' }],
  [[{ landscape: 'unchecked' }, { ...cms, landscape: 'differs' }], { landscape: 'differs' }],
])('the data sources %j merge into %j', (sources, merged) => {
  expect(mergeSources(sources)).toEqual(merged);
});

test('names the first counties that differ, and counts the rest', () => {
  const differing = [...'BCDEFGH'].map((name) => [name, { landscape: 'differs' }]);
  expect(noteDifferences(new Map([['A', cms]]))).toEqual([]);
  expect(noteDifferences(new Map([['A', cms], ...differing]))[0].text).toEndWith(
    'for B; C; D; E; F; and 2 more.',
  );
});

test('a source is described by its publisher and date, and not at all if both are unknown', () => {
  expect(describeSource(cms)).toContain('(CMS), as of December 3, 2024.');
  expect(describeSource({ ...cms, date: undefined })).toContain('(CMS), in files without a date.');
  expect(describeSource({ ...cms, publisher: undefined })).toContain('as of December 3, 2024.');
  expect(describeSource({ landscape: 'unchecked' })).toBeUndefined();
});

test('a plan year is over after December 31', () => {
  expect(warnIfYearIsOver(2025, new Date(2025, 11, 31, 23, 59))).toBeUndefined();
  expect(warnIfYearIsOver(2025, new Date(2026, 0, 1))).toStartWith('Plan year 2025 is over.');
});
