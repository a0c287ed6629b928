import { expect, test } from 'bun:test';
import { toCatalog } from '../../rules/drugs/catalog.ts';
import { readRxTerms } from './rxterms.ts';

const columns =
  'RXCUI GENERIC_RXCUI FULL_GENERIC_NAME BRAND_NAME DISPLAY_NAME STRENGTH SUPPRESS_FOR IS_RETIRED'.split(' ');

/** The rows get the codes 1, 2, and so on. */
function read(...rows) {
  const lines = rows.map((row, at) => {
    const cells = { RXCUI: at + 1, DISPLAY_NAME: 'Drug', ...row };
    return columns.map((column) => cells[column] ?? '').join('|');
  });
  const text = [columns.join('|'), ...lines].join('\n');
  return readRxTerms({ name: 'RxTerms.txt', read: () => new Blob([text]).stream() });
}

const long = 'velostatin 1 MG / '.repeat(20);

test.each([
  ['60 ACTUAT airol 0.09 MG/ACTUAT Inhaler', 'NDA012345 200 ACTUAT Airol 0.09 MG/ACTUAT Inhaler', true],
  ['0.25 MG, 0.5 MG Dose 1.5 ML tide 1 MG/ML Pen Injector', '3 ML tide 1 MG/ML Pen Injector', true],
  ['3 ML tide 1 MG/ML Pen Injector', '3 ML tide 2 MG/ML Pen Injector', false],
  ['3 ML tide 1 MG/ML Pen Injector', '3 ML tide 1 MG/ML Cartridge', false],
  ['0.4 ML tide 1 MG/ML Auto-Injector', '0.8 ML tide 1 MG/ML Auto-Injector', false],
  ['12 HR moodion 150 MG Oral Tablet', '24 HR moodion 150 MG Oral Tablet', false],
  [`${long}zinc 1 MG Oral Tablet`, `${long}zinc 2 MG Oral Tablet`, false],
  ['', '', false],
])('%#: packages are one medicine, and strengths and forms are not', async (first, second, isSame) => {
  const { byMedicine } = toCatalog(await read({ FULL_GENERIC_NAME: first }, { FULL_GENERIC_NAME: second }));
  expect(byMedicine.size).toBe(isSame ? 1 : 2);
});

test('a product has `medicine` only where the default is wrong, and says if it is suppressed', async () => {
  const inhaler = (puffs) => ({ FULL_GENERIC_NAME: `${puffs} ACTUAT airol 1 MG/ACTUAT Inhaler` });
  const { items } = await read({ ...inhaler(60), SUPPRESS_FOR: 'C' }, inhaler(200), { GENERIC_RXCUI: 2 });
  expect(items[0].products).toEqual([
    { rxcui: '1', medicine: '2', isSuppressed: true },
    { rxcui: '2' },
    { rxcui: '3', genericRxcui: '2' },
  ]);
});

test('a salt goes with the name if all its products have it, and otherwise with the strength', async () => {
  const row = (name, salt, more) => ({
    DISPLAY_NAME: name,
    FULL_GENERIC_NAME: `calmazine ${salt} 25 MG Oral Tablet`,
    STRENGTH: '25 mg',
    ...more,
  });
  const brand = { BRAND_NAME: 'CALMEX' };
  const { items } = await read(
    row('CALMEX', 'pamoate', brand),
    row('CALMEX', 'sulfate', brand),
    row('Calmazine', 'sulfate'),
  );
  expect(items).toMatchObject([
    {
      genericName: 'calmazine',
      products: [{ strength: '25 mg (pamoate)' }, { strength: '25 mg (sulfate)' }],
    },
    { synonym: 'sulfate', products: [{ strength: '25 mg' }] },
  ]);
});

test.each([
  ['3 ML insulin basal 100 UNT/ML Pen Injector', { isInsulin: true, isTargeted: false }],
  ['{4 (0.8 ML velomab-abcd 50 MG/ML Auto-Injector) } Pack', { isTargeted: true }],
  ['velotinib starter kit', { isTargeted: true }],
  ['', { isTargeted: false }],
])('a brand of "%s" is known as one without its generic', async (generic, facts) => {
  const names = await read({ FULL_GENERIC_NAME: generic, BRAND_NAME: 'VELO', DISPLAY_NAME: 'VELO (Pack)' });
  expect(toCatalog(names).drugs.get('1')).toMatchObject({ brand: 'VELO', ...facts });
});
