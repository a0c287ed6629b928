import { expect, test } from 'bun:test';
import { listStatesByFips } from '../../../src/plan/places/counties.ts';
import { readCountyList, writeCountyList } from './county-list.ts';

test('counties are read by name or code, wholly or in part', () => {
  const places = { counties: ['01001', '01115', '01003'], zipCodes: { '01049': ['359', '35967'] } };
  expect(readCountyList('autauga, Saint Clair County, AL\n1003\nDe Kalb: 359, 35967', 'AL')).toEqual(places);
  expect(readCountyList(writeCountyList(places, 'AL'), 'AL')).toEqual(places);
});

test('every county is read as it is written', () => {
  for (const state of Object.values(listStatesByFips())) {
    const all = readCountyList('all', state);
    expect(readCountyList(writeCountyList(all, state), state)).toEqual(all);
  }
});

test.each([
  ['Baltimore', 'could be Baltimore County or Baltimore city'],
  ['48201', 'MD has no county “48201”'],
  ['Kent: north', 'only ZIP codes'],
  [' , ', 'at least one'],
])('the list of counties "%s" is refused: %s', (text, error) => {
  expect(() => readCountyList(text, 'MD')).toThrow(error);
});
