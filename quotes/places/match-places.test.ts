import { expect, test } from 'bun:test';
import { loadZipCodes } from './load-zip-codes.ts';
import { matchPlaces } from './match-places.ts';

const match = (text, census = []) =>
  matchPlaces({ zipCodes: loadZipCodes, countiesOf: async () => census }, text);
const find = async (text, census) => (await match(text, census)).map(({ name }) => name);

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
])('the best match for the place %s is %s', async (text, name) => {
  expect((await find(text))[0]).toBe(name);
});

test('a name finds every county that it may mean, once', async () => {
  expect((await find('St. Louis')).slice(0, 3).toSorted()).toEqual([
    'St. Louis County, MN',
    'St. Louis County, MO',
    'St. Louis city, MO',
  ]);
});

test('five digits are a ZIP code or a FIPS code, also a former one', async () => {
  expect(await match('48201')).toEqual([
    { county: '26163', name: 'Wayne County, MI', state: 'MI', city: 'Detroit', zipCode: '48201' },
    { county: '48201', name: 'Harris County, TX', state: 'TX' },
  ]);
  expect(await find('46113')).toContain('Oglala Lakota County, SD');
});

test("the Census Bureau's list adds the other counties of a ZIP code after the main one", async () => {
  expect(await find('77380', ['48201', '48339'])).toEqual(['Montgomery County, TX', 'Harris County, TX']);
});

test('Connecticut has the counties of its rating areas, not planning regions', async () => {
  expect(await find('06106')).toEqual(['Hartford County, CT', 'Tolland County, CT']);
});

test.each(['', ' ,. ', '00000', 'Xyzzy', 'constructor', '休斯顿'])(
  'a search for the place "%s" finds nothing',
  async (text) => {
    expect(await find(text)).toEqual([]);
  },
);
