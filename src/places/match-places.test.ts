import { expect, test } from 'bun:test';
import { toCounties } from './counties.ts';
import { matchPlaces } from './match-places.ts';
import { loadZipCodes } from './zip-codes.ts';

const zipCodes = await loadZipCodes();
const find = (text: string, census?: string[]) => matchPlaces(zipCodes, text, census).map(({ name }) => name);

test.each([
  ['Houston', 'Harris County, TX'],
  ['houston tx', 'Harris County, TX'],
  ['Houston, Tex', 'Harris County, TX'],
  ['Hous', 'Harris County, TX'],
  ['Houston County, TX', 'Houston County, TX'],
  ['Houston, Georgia', 'Houston County, GA'],
  ['Harris County, Texas', 'Harris County, TX'],
  ['Harris Co., TX, USA', 'Harris County, TX'],
  ['St. Louis city', 'St. Louis city, MO'],
  ['Ft Worth', 'Tarrant County, TX'],
  ['Doña Ana', 'Doña Ana County, NM'],
  ['prince georges', "Prince George's County, MD"],
  ['de kalb ga', 'DeKalb County, GA'],
  ['Washington, D.C.', 'District of Columbia, DC'],
  ['New York, New York', 'New York County, NY'],
  ['Helena MT', 'Lewis and Clark County, MT'],
  ['Orleans Parish', 'Orleans Parish, LA'],
  ['77004', 'Harris County, TX'],
  ['77004-1234', 'Harris County, TX'],
  ['770041234', 'Harris County, TX'],
  ['Houston, TX 77004', 'Harris County, TX'],
  ['3101', 'Hillsborough County, NH'],
])('%s is first of all %s', (text, name) => {
  expect(find(text)[0]).toBe(name);
});

test('a name finds every county that it may mean, once', () => {
  expect(find('St. Louis').slice(0, 3).toSorted()).toEqual([
    'St. Louis County, MN',
    'St. Louis County, MO',
    'St. Louis city, MO',
  ]);
});

test('five digits are a ZIP code or a FIPS code, also a former one', () => {
  expect(matchPlaces(zipCodes, '48201')).toEqual([
    { county: '26163', name: 'Wayne County, MI', state: 'MI', city: 'Detroit', zipCode: '48201' },
    { county: '48201', name: 'Harris County, TX', state: 'TX' },
  ]);
  expect(find('46113')).toContain('Oglala Lakota County, SD');
});

test("the Census Bureau's list adds the other counties of a ZIP code after the main one", () => {
  expect(find('77380', ['48201', '48339'].flatMap(toCounties))).toEqual([
    'Montgomery County, TX',
    'Harris County, TX',
  ]);
});

test('Connecticut has the counties of its rating areas, not planning regions', () => {
  expect(find('06106')).toEqual(['Hartford County, CT', 'Tolland County, CT']);
});

test.each(['', ' ,. ', '00000', 'Xyzzy', 'constructor', '休斯顿'])('"%s" finds nothing', (text) => {
  expect(find(text)).toEqual([]);
});
