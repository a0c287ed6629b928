import { expect, test } from 'bun:test';
import { listDrugSources, listFileSets } from './sources.ts';

const list = (year: number, states: string, values = {}) =>
  listFileSets(year, new Set(states.split(',')), values).map(
    (set) => `${[...set.states]} ${set.sources[0].name}`,
  );

test.each([
  [2026, 'TX,NJ,OK', ['NJ newjerseysbepuf2026.zip', 'TX,OK plan-attributes-puf.zip']],
  [2025, 'DC,IL', ['DC districtofcolumbiasbepuf2025.zip', 'IL plan-attributes-puf.zip']],
  [2026, 'DC,IL', ['DC districtofcolumbiapuf2026.zip', 'IL illinois-sbe-qhp-puf.zip']],
  [2026, 'OR', ['OR plan-attributes-puf.zip']],
])('in %d, the plans of %s are in %j', (year, states, expected) => {
  expect(list(year, states)).toEqual(expected);
});

test('a URL decides which files a state is in', () => {
  const url = 'https://mirror.example/file.zip';
  expect(list(2026, 'OR', { 'exchange-url': url })).toEqual(['OR oregonsbepuf2026.zip']);
  expect(list(2026, 'NJ', { 'plans-url': url })).toEqual(['NJ plan-attributes-puf.zip']);
  expect(() => list(2026, 'NJ,PA', { 'exchange-url': url })).toThrow('exactly one state');
});

test("RxTerms is last month's until the middle of a month, and the options for drugs need --drugs", () => {
  const name = (day: string) => listDrugSources(2027, { drugs: true }, Date.parse(day)).rxTerms.name;
  expect([name('2027-01-10'), name('2027-01-20')]).toEqual(['RxTerms202612.zip', 'RxTerms202701.zip']);
  expect(() => listDrugSources(2027, { 'allow-origin': 'https://mirror.example' })).toThrow('needs --drugs');
});

test('--keep-drug-files takes gigabytes', () => {
  const read = (text?: string) =>
    listDrugSources(2027, { drugs: true, 'keep-drug-files': text }).maxKeptBytes;
  expect([read(), read('0'), read('2.5')]).toEqual([undefined, 0, 2.5e9]);
  expect(() => read('3GB')).toThrow('a number of gigabytes');
});
