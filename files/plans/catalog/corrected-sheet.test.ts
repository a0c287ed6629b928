import { expect, test } from 'bun:test';
import { toTable } from '../../sheets/table.ts';
import { CorrectedSheet } from './corrected-sheet.ts';
import { parseMeaning, writeMeaning } from './meanings.ts';
import { readSheet } from './sheet.ts';

/** Returns what each row gives, with the values in the order of their names. */
async function read(meanings: string[], rows: string[][], corrections = []) {
  const columns = meanings.map((meaning, at) => ({ header: `Title ${at}`, meaning }));
  const table = await toTable('a.xlsx', 'Plans', () => [[columns.map(({ header }) => header), ...rows]]);
  const sheet = new CorrectedSheet(await readSheet(table, 1), [...columns, ...corrections]);
  return sheet.sheet.rows.map((row) => {
    const results = [...sheet.columns].map(([name, { describe = String }]) => {
      const { kind, value } = sheet.read(row, name);
      return kind === 'value' ? describe(value) : kind;
    });
    return results.join(' | ');
  });
}

const networks = 'In-Network: $20 / Out-of-Network: 40%';

test.each([
  [
    'benefit a',
    {
      'Covered in full': 'No charge',
      '20% co-ins': '20% coinsurance',
      '20% AD': '20% coinsurance after deductible',
      '$500 per admit, then covered in full': '$500 copay per stay',
      'Covered at 100%': 'No charge',
      'Covered 80%': 'unreadable',
      'Ded only': 'No charge after deductible',
      '$400/admit': '$400 copay per stay',
      '12 CPY': '$12 copay',
      '$90 and then 10% once the deductible is met': '$90 copay and 10% coinsurance after deductible',
      No: 'unreadable',
      uncovered: 'Not covered',
      '50 then 10%': '$50 copay and 10% coinsurance',
    },
  ],
  [
    'benefit a (plan pays)',
    {
      '80%': '20% coinsurance',
      '100%': 'No charge',
      '0%': '100% coinsurance',
      'No charge': 'No charge',
      $20: 'unreadable',
      20: 'unreadable',
    },
  ],
  ['benefit a (plan pays)', { 0.8: '20% coinsurance', 1: 'No charge' }],
  ['benefit a (coinsurance)', { 20: '20% coinsurance', 0.5: 'unreadable' }],
  ['benefit a (coinsurance)', { '80%': '80% coinsurance', $20: '$20 copay', 20: 'unreadable' }],
  ['benefit a (fractions)', { 0.25: '25% coinsurance', 25: '$25 copay', 0: 'No charge' }],
  [
    'benefit a (no deductible)',
    { $5: '$5 copay, no deductible', '$5 after deductible': '$5 copay after deductible' },
  ],
  ['benefit a (plan pays) (after deductible)', { '80%': '20% coinsurance after deductible' }],
  [
    'deductible / familyDeductible',
    {
      '$500/$1,000': '$500 | $1,000',
      $500: '$500 | blank',
      'N/A/$9': 'placeholder | $9',
      '$1/$2/$3': 'unreadable | unreadable',
      '$9 family / $4 individual': 'unreadable | unreadable',
    },
  ],
  [
    'benefit a / out-of-network benefit a',
    {
      [networks]: '$20 copay | 40% coinsurance',
      '$9/day / $8/day': '$9 copay per day | $8 copay per day',
      '20/40%': 'unreadable | 40% coinsurance',
    },
  ],
  ['benefit a / benefit b', { [networks]: '$20 copay | unreadable' }],
  ['validFrom, planYear', { '7/1/2027': '2027 | 2027-07-01' }],
  ['planYear', { 20260101: '2026', PY2026: '2026', '2026-27': '2026', '2026-28': 'unreadable' }],
  ['attribute hsaEligible', { Y: 'Yes', f: 'No', maybe: 'unreadable' }],
  ['custom x (yes/no) / ignore', { 'Y/N': 'yes' }],
])('reads the cells of a column with the meaning %s', async (meaning, results) => {
  expect(
    await read(
      [meaning],
      Object.keys(results).map((text) => [text]),
    ),
  ).toEqual(Object.values(results));
  expect(writeMeaning(parseMeaning(meaning))).toBe(meaning);
});

test.each([
  ['benefit a', ['20', '10% after deductible'], '$20 copay and 10% coinsurance after deductible'],
  ['benefit a', ['$20', '$30'], 'unreadable'],
  ['benefit a', ['Covered', 'Not covered'], 'unreadable'],
  ['deductible', ['N/A', '500'], '$500'],
  ['deductible', ['$500.00', '500'], '$500'],
  ['deductible', ['400', '500'], 'unreadable'],
])('two columns for %s with %j give %s', async (meaning, cells, result) => {
  expect(await read([meaning, meaning], [cells])).toEqual([result]);
});

test('only dates decide whether the day or the month comes first', async () => {
  expect(await read(['benefit a', 'validFrom'], [['15/10/30', '3/1/26']])).toEqual([
    'unreadable | 2026-03-01',
  ]);
});

test('a corrected value applies to a whole cell, and to one side of a pair', async () => {
  const none = { header: 'title 0', value: 'none', meaning: '0' };
  expect(await read(['deductible / familyDeductible'], [['None'], ['None/$50']], [none])).toEqual([
    '$0 | blank',
    '$0 | $50',
  ]);
});

test.each([
  'deductable',
  'deductible (plan pays)',
  'benefit a (plan pays) (fractions)',
  'plan / plan / plan',
])('%s is refused as the meaning of a column', (meaning) => {
  expect(parseMeaning(meaning)).toBeUndefined();
});
