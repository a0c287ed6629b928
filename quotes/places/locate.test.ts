import { expect, test } from 'bun:test';
import { loadZipCodes } from './load-zip-codes.ts';
import { locate } from './locate.ts';

/** @param census by state: the counties that are declared for the ZIP code */
const find = (address, census = {}) =>
  locate(address, { zipCodes: loadZipCodes, countiesOf: async (state) => census[state] ?? [] });

const harris = { kind: 'found', county: '48201', name: 'Harris County, TX', state: 'TX' };

test('a ZIP code alone gives its main county as an assumption, unless the Census Bureau confirms it', async () => {
  expect(await find({ zipCode: '77004' })).toEqual({ ...harris, isAssumed: true });
  expect(await find({ zipCode: '77004' }, { TX: ['48201'] })).toEqual({ ...harris, isAssumed: false });
});

test.each([
  ['GeoNames has another county', '28271', { NC: ['37119'] }, '37119'],
  ['GeoNames has a planning region', '06103', { CT: ['09003'] }, '09003'],
  ['GeoNames lacks the ZIP code', '77000', { TX: ['48201'] }, '48201'],
])('the Census Bureau decides where %s', async (_, zipCode, census, county) => {
  expect(await find({ zipCode }, census)).toMatchObject({ county, isAssumed: false });
  expect(await find({ zipCode, county }, census)).toEqual(await find({ zipCode }, census));
});

test('a ZIP code in several counties gets a question, which a county answers', async () => {
  const census = { TX: ['48339', '48201'] };
  expect(await find({ zipCode: '77380' }, census)).toMatchObject({
    kind: 'ambiguous',
    counties: [{ county: '48339' }, { county: '48201' }],
  });
  expect(await find({ zipCode: '77380', county: '48201' }, census)).toEqual({ ...harris, isAssumed: false });
});

test.each([
  [{ OK: ['40139', '48421'] }],
  [{ TX: ['40139', '48421'] }],
  // Stored declarations may list only the counties of their own state.
  [{ OK: ['40139'], TX: ['48421'] }],
])('a ZIP code in two states gets a question with %j', async (census) => {
  expect(await find({ zipCode: '73949' }, census)).toMatchObject({
    kind: 'ambiguous',
    counties: [{ county: '40139' }, { county: '48421' }],
  });
});

test('a planning region of Connecticut gets a question, and a renamed county its new code', async () => {
  expect(await find({ zipCode: '06101' })).toMatchObject({ kind: 'ambiguous' });
  expect(await find({ county: '09110' })).toMatchObject({ kind: 'ambiguous' });
  expect(await find({ zipCode: '06101', county: '09110' }, { CT: ['09003'] })).toMatchObject({
    county: '09003',
  });
  expect(await find({ county: '46113' })).toMatchObject({ county: '46102', state: 'SD' });
});

test.each([
  ['77004', '48201', undefined],
  ['06101', '09003', undefined],
  ['00901', '72127', undefined],
  ['28271', '37119', ['Robeson County, NC']],
  ['77000', '48201', []],
])(
  "with only GeoNames, %s is in the caller's county %s; doubt: %j",
  async (zipCode, county, otherCounties) => {
    const found = await find({ zipCode, county });
    expect([found.county, found.isAssumed, found.otherCounties]).toEqual([county, false, otherCounties]);
  },
);

test.each([
  [{}, {}, 'zipCode', 'Add a ZIP code or a county'],
  [{ county: '48999' }, {}, 'county', 'No county has this FIPS code'],
  [{ zipCode: '00000' }, {}, 'zipCode', 'unknown'],
  [
    { zipCode: '77004', county: '48339' },
    { TX: ['48201'] },
    'zipCode',
    'Harris County, TX (48201), not in Montgomery County',
  ],
])('the address %j is refused with its reason', async (address, census, property, words) => {
  const detail = expect.stringContaining(words);
  expect(await find(address, census)).toEqual({ kind: 'refused', property, detail });
});
