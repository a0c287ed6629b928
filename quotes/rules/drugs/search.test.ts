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
  ['velostatin', ['3,4,5', '2', '1']],
  ['hzd', ['6']],
  ['velostatin 20mg', ['4', '2', '1']],
  ['velostatin 2.5', ['3']],
  ['velostatin 1000 cap', ['5']],
  ['hydrozide', ['6', '7']],
  ['oldamine', []],
  ['', []],
  ['(.*)', []],
])('"%s" finds %j', (query, found) => expect(find(query)).toEqual(found));

test.each(['lirpex', 'lyprex', 'lipex', 'lipprex', 'kiprex'])('"%s" is a typo for a brand', (query) => {
  expect(search(query, 10)).toMatchObject([{ name: 'LIPREX (Oral Pill)', isInexact: true }]);
});

test('a long word may have two typos, and a short one none', () => {
  expect(find('velastaten')[0]).toBe('3,4,5');
  expect(find('lyp')).toEqual([]);
});

const item = (name, strengths, more) => ({
  name,
  products: Object.entries(strengths).map(([rxcui, each]) =>
    typeof each === 'string' ? product(rxcui, each) : product(rxcui, ...each),
  ),
  ...more,
});
const pharmacy = openSearch({
  items: [
    item(
      'Glumin (Oral Pill)',
      { 10: '500 mg Tab', 11: ['850 mg Tab', { isSuppressed: true }] },
      { synonym: 'hydrochloride' },
    ),
    item(
      'Glumin XR (Oral Pill)',
      { 12: '500 mg 24 HR XR Tab', 13: '750 mg 24 HR XR Tab' },
      { synonym: 'hydrochloride' },
    ),
    item('Glumin (Oral Liquid)', { 14: '500 mg/5ml Sol' }),
    item('Betolol (Oral Pill)', { 20: '25 mg Tab', 21: '37.5 mg Tab' }, { synonym: 'tartrate' }),
    item('Betolol XR (Oral Pill)', { 22: '25 mg 24 HR XR Tab' }, { synonym: 'succinate' }),
    item('Moodion XR (Oral Pill)', {
      30: '150 mg 12 HR XR Tab',
      31: '150 mg 24 HR XR Tab',
      32: '300 mg 24 HR XR Tab',
    }),
    item('Hydrochlorothiazide/Tensopril (Oral Pill)', { 40: '12.5-20 mg Tab', 41: '25-20 mg Tab' }),
    item('Thyrox (Oral Pill)', { 50: '0.05 mg Tab' }),
    item('Ergocalciferol (Oral Pill)', { 51: '50,000 unt Cap' }),
    item('Seizate EC (Oral Pill)', {
      52: '250 mg EC Cap (seizic acid)',
      53: '250 mg EC Tab (diseizex sodium)',
    }),
    item('Airol (Inhalant)', {
      60: ['90 mcg/puff MDI 60 puff', { medicine: '61' }],
      61: '90 mcg/puff MDI 200 puff',
      62: '90 mcg/puff DPI 200 puff',
    }),
    item('Oldairol (Inhalant)', { 63: '90 mcg/puff MDI 60 puff', 64: '90 mcg/puff MDI 200 puff' }),
    item(
      'SLIMTIDE (Injectable)',
      {
        70: '5 mg/ml Auto-Injector 0.5 ml',
        71: '10 mg/ml Auto-Injector 0.5 ml',
        72: '10 mg/ml Auto-Injector 1 ml',
      },
      { genericName: 'slimatide' },
    ),
    item(
      'PENZIC',
      {
        73: ['1 MG Dose 1.5 ML penaglutide 1.34 MG/ML Pen Injector', { medicine: '74' }],
        74: '3 ML penaglutide 1.34 MG/ML Pen Injector',
      },
      { genericName: 'penaglutide' },
    ),
    item(
      'BASALIN (Injectable)',
      { 75: '100 unt/ml Sol', 76: '100 unt/ml Pen Injector 3 ml' },
      { genericName: 'insulin basal' },
    ),
    item(
      'FOCUSALL XR (Oral Pill)',
      { 80: '1.25-1.25-1.25-1.25 mg XR Cap', 81: '5-5-5-5 mg XR Cap' },
      { genericName: 'amphetamine' },
    ),
    item('SNEEZEX (Oral Pill)', { 90: '10 mg Tab' }, { genericName: 'sneezine' }),
    item('SNEEZEX-D (Oral Pill)', { 91: '5-120 mg Tab' }, { genericName: 'sneezine / drynose' }),
  ],
});

test.each([
  ['glumin HCl 500 mg tablet', '10'],
  ['glumin 500 mg', '10'],
  ['Glumin HCl ER 500mg tab', '12'],
  ['glumin extended-release 750', '13'],
  ['glumin 100 mg/mL solution', '14'],
  ['betolol tartrate 25 mg', '20'],
  ['betolol succ ER 25 mg', '22'],
  ['moodion XL 150 mg', '31'],
  ['moodion SR 150 mg', '30'],
  ['tensopril-HCTZ 20-12.5 mg', '40'],
  ['tensopril 20 mg/hydrochlorothiazide 25 mg', '41'],
  ['thyrox 50 mcg', '50'],
  ['vitamin D2 50,000 units', '51'],
  ['diseizex DR 250 mg', '53'],
  ['airol HFA 90 mcg/actuation', '61'],
  ['slimtide 5 mg pen', '71'],
  ['slimtide 10 mg/1 mL', '72'],
  ['penzic 1 mg', '74'],
  ['Basalin SoloStar U-100', '76'],
  ['focusall 5 mg', '80'],
  ['focusall XR 20 mg', '81'],
])('the label "%s" clearly means %s', (label, rxcui) => {
  const [best] = pharmacy(label, 3);
  expect([best.products[0].rxcui, best.isClear]).toEqual([rxcui, true]);
});

test.each([
  ['glumin 850 mg', 'is suppressed', '10'],
  ['glumin 750 mg', 'does not ask for an extended release', '13'],
  ['moodion 300 mg', 'does not ask for the only release of a generic', '32'],
  ['thyrox ER 50 mcg', 'has another release', '50'],
  ['thyrox 50 mg', 'has another unit', '50'],
  ['thyrox 50', 'has no unit', '50'],
  ['thyrox sodium 50 mcg', 'has a salt that the names lack', '50'],
  ['thyrox 50 mcg forte', 'has an unknown word', '50'],
  ['betolol 25 mg', 'may be either salt', '20'],
  ['betolol succinate 37.5 mg', 'has another salt', '21'],
  ['moodion SR 300 mg', 'may last other hours', '32'],
  ['tensopril 12.5 mg', 'lacks an ingredient', '40'],
  ['tensopril-HCTZ 12.5-20 mg', 'has its amounts the other way around', '40'],
  ['slimtide 20 mg/2 ml', 'has another volume', '71'],
  ['sneezex 120 mg', 'fits only a longer name', '91'],
  [`thyrox 50 mcg${' '.repeat(200)}ER`, 'is too long', '50'],
])('the drug label "%s" has no clear match, because it %s', (label, _, rxcui) => {
  const [best] = pharmacy(label, 3);
  expect([best.products[0].rxcui, best.isClear]).toEqual([rxcui, false]);
});

test.each([
  ['airol', ['90 mcg/puff MDI', '90 mcg/puff DPI']],
  ['oldairol', ['90 mcg/puff MDI 60 puff', '90 mcg/puff MDI 200 puff']],
  ['slimtide', ['2.5 mg/0.5 ml Auto-Injector', '5 mg/0.5 ml Auto-Injector', '10 mg/1 ml Auto-Injector']],
  ['penzic', ['1.34 MG/ML Pen Injector (1 mg/dose)']],
  ['focusall', ['5 mg XR Cap', '20 mg XR Cap']],
])('"%s" offers each medicine once, by its dose', (name, strengths) => {
  expect(pharmacy(name, 1)[0].products.map(({ strength }) => strength)).toEqual(strengths);
});

test('a strength that does not exist offers the others as inexact', () => {
  expect(search('liprex 2', 10)).toMatchObject([{ name: 'LIPREX (Oral Pill)', isInexact: true }]);
});

test('a first word is the beginning of a name, not a release form', () => {
  expect(pharmacy('er', 3).map(({ name }) => name)).toEqual(['Ergocalciferol (Oral Pill)']);
});
