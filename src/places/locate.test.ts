import { expect, test } from 'bun:test';
import { locate } from './locate.ts';

const harris = { kind: 'found', county: '48201', name: 'Harris County, TX', state: 'TX' } as const;

test('a ZIP code alone gives its main county as an assumption, unless the Census Bureau confirms it', async () => {
  expect(await locate({ zipCode: '77004' })).toEqual({ ...harris, isAssumed: true });
  expect(await locate({ zipCode: '77004' }, ['48201'])).toEqual({ ...harris, isAssumed: false });
});

test('a ZIP code in several counties gets a question, which a county answers', async () => {
  const census = ['48339', '48201'];
  expect(await locate({ zipCode: '77380' }, census)).toMatchObject({
    kind: 'ambiguous',
    counties: [{ county: '48339' }, { county: '48201' }],
  });
  expect(await locate({ zipCode: '77380', county: '48201' }, census)).toMatchObject(harris);
});

test('a planning region of Connecticut gets a question, and a renamed county its new code', async () => {
  expect(await locate({ zipCode: '06101' })).toMatchObject({ kind: 'ambiguous' });
  expect(await locate({ county: '09110' })).toMatchObject({ kind: 'ambiguous' });
  expect(await locate({ zipCode: '06101', county: '09003' })).toMatchObject({ kind: 'found' });
  expect(await locate({ county: '46113' })).toMatchObject({ county: '46102', state: 'SD' });
});

test.each([
  ['a neighbor of the main county', '77380', '48201'],
  ['a neighbor in another state', '42223', '47125'],
  ['a ZIP code that is newer than the table', '77000', '48201'],
  ['a territory', '00901', '72127'],
])('a county with a ZIP code is accepted for %s', async (_, zipCode, county) => {
  expect(await locate({ zipCode, county })).toMatchObject({ kind: 'found', county, isAssumed: false });
});

test.each([
  [{}, [], 'zipCode', 'Add a ZIP code or a county'],
  [{ county: '48999' }, [], 'county', 'No county has this FIPS code'],
  [{ zipCode: '00000' }, [], 'zipCode', 'unknown'],
  [{ zipCode: '00000', county: '48201' }, [], 'zipCode', 'unknown'],
  [{ zipCode: '77004', county: '48225' }, [], 'zipCode', 'Harris County, TX (48201), not in Houston County'],
  [{ zipCode: '77004', county: '48339' }, ['48201'], 'zipCode', 'not in Montgomery County'],
])('%j is refused', async (address, census, property, words) => {
  const detail = expect.stringContaining(words);
  expect<object>(await locate(address, census)).toEqual({ kind: 'refused', property, detail });
});
