import { expect, test } from 'bun:test';
import { openSearch } from './search.ts';

const product = (rxcui, strength, more) => ({ rxcui, strength, ...more });
const search = openSearch({
  items: [
    { name: 'Ezamide/Velostatin (Oral Pill)', products: [product('1', '10-20 mg Tab')] },
    { name: 'LIPREX (Oral Pill)', genericName: 'velostatin', products: [product('2', '20 mg Tab')] },
    {
      name: 'Velostatin (Oral Pill)',
      products: [product('3', '2.5 mg Tab'), product('4', '20 mg Tab'), product('5', '1,000 mg Cap')],
    },
    { name: 'Hydrozide (Oral Pill)', synonym: 'HZD', products: [product('6', '25 mg Tab')] },
    { name: 'Hydrazide (Injectable)', products: [product('7', '5 mg/ml')] },
    { name: 'Oldamine', products: [product('8', '1 mg', { isRetired: true })] },
  ],
});
const find = (query) => search(query, 10).map(({ products }) => products.map(({ rxcui }) => rxcui).join());

test.each([
  ['liprex', ['2']],
  [' LÍP', ['2']],
  ['velostatin', ['3,4,5', '1', '2']],
  ['hzd', ['6']],
  ['velostatin 20mg', ['4', '1', '2']],
  ['velostatin 2.5', ['3']],
  ['velostatin 1000 cap', ['5']],
  ['hydrozide', ['6', '7']],
  ['oldamine', []],
  ['', []],
  ['(.*)', []],
])('"%s" finds %j', (query, found) => expect(find(query)).toEqual(found));

test.each(['lirpex', 'lyprex', 'lipex', 'lipprex', 'kiprex'])('"%s" is a typo for a brand', (query) => {
  expect(search(query, 10)).toMatchObject([{ name: 'LIPREX (Oral Pill)', hasTypo: true }]);
});

test('a long word may have two typos, a short one none, and a strength none', () => {
  expect(find('velastaten')[0]).toBe('3,4,5');
  expect(find('lyp')).toEqual([]);
  expect(find('liprex 2')).toEqual([]);
});
