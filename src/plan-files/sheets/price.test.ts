import { expect, test } from 'bun:test';
import { readAmount, readDay, readLimit } from './cells.ts';
import { readPrice, writePrice } from './price.ts';

const none = 'Not Applicable';

test.each([
  ['$1,250.00', none, { copay: 1250, deductibleApplies: 'no' }],
  ['$4.70', '', { copay: 4.7, deductibleApplies: 'no' }],
  ['No Charge', 'No Charge', { copay: 0, deductibleApplies: 'no' }],
  ['No Charge after deductible', none, { copay: 0, deductibleApplies: 'first' }],
  ['$2000.00 Copay with deductible', none, { copay: 2000, deductibleApplies: 'also' }],
  ['$75.00 Copay before deductible', none, { copay: 75, deductibleApplies: 'also' }],
  ['$250.00 Copay per Day after deductible', none, { copay: 250, per: 'day', deductibleApplies: 'first' }],
  ['$950.00 Copay per Stay', none, { copay: 950, per: 'stay', deductibleApplies: 'no' }],
  [none, '7.00% Coinsurance after deductible', { coinsurance: 0.07, deductibleApplies: 'first' }],
  [none, '0.00%', { copay: 0, deductibleApplies: 'no' }],
  // A zero next to a real amount only fills the cell.
  ['$40.00', '0.00%', { copay: 40, deductibleApplies: 'no' }],
  ['$0.00', '40.00% Coinsurance after deductible', { coinsurance: 0.4, deductibleApplies: 'first' }],
  ['$950.00 Copay with deductible', '50.00%', { copay: 950, coinsurance: 0.5, deductibleApplies: 'also' }],
  [
    '$10 Copay with deductible',
    '20% after deductible',
    { copay: 10, coinsurance: 0.2, deductibleApplies: 'first' },
  ],
  [
    '$5 a prescription after the deductible',
    '',
    { copay: 5, per: 'prescription', deductibleApplies: 'first' },
  ],
  ['Included', '', { copay: 0, deductibleApplies: 'no' }],
  ['Not covered', 'Not covered', {}],
  ['30', '', { copay: 30, deductibleApplies: 'no' }],
  ['', '0,25', { coinsurance: 0.25, deductibleApplies: 'no' }],
])('reads the price of %p and %p', (copay, coinsurance, price) => {
  const text = [...new Set([copay, coinsurance])].filter((cell) => cell !== '' && cell !== none).join('; ');
  const unreadable: string[] = [];
  expect(readPrice(copay, coinsurance, (cell) => unreadable.push(cell))).toEqual({ ...price, text } as never);
  expect(unreadable).toEqual([]);
});

test.each([
  [{ copay: 30, deductibleApplies: 'first' }, '$30.00 Copay after deductible', ''],
  // Its text has become wrong.
  [
    { copay: 1.125, per: 'day', deductibleApplies: 'also', text: '$9' },
    '$1.1250 Copay per Day with deductible',
    '',
  ],
  [{ coinsurance: 0.07, deductibleApplies: 'no' }, '', '7.00%'],
  [
    { copay: 5, coinsurance: 0.2, deductibleApplies: 'first' },
    '$5.00 Copay after deductible',
    '20.00% Coinsurance after deductible',
  ],
  [
    { coinsurance: 0.2, per: 'stay', deductibleApplies: 'also' },
    '$0.00 Copay per Stay with deductible',
    '20.00%',
  ],
  [{ text: 'ask us; or them' }, 'ask us; or them', ''],
] as const)('writes the price %p', (price, copay, coinsurance) => {
  expect(writePrice(price)).toEqual([copay, coinsurance]);
  expect(readPrice(copay, coinsurance, () => {})).toMatchObject({ ...price, text: expect.any(String) });
});

test('guesses no price', () => {
  const unreadable: string[] = [];
  const read = (copay: string, coinsurance: string) =>
    readPrice(copay, coinsurance, (cell) => unreadable.push(cell));
  expect(read(none, '')).toBeUndefined();
  expect(read('$35 for the first 3 visits', '20.00%')).toEqual({
    text: '$35 for the first 3 visits; 20.00%',
  });
  expect(read(none, '120.00%')).toEqual({ text: '120.00%' });
  expect(read('20%', '')).toEqual({ text: '20%' });
  expect(unreadable).toEqual(['copay', 'coinsurance', 'copay']);
});

test.each([
  ['$2,000', 2000],
  ['$12000 per group', 12000],
  ['1.250,50', 1250.5],
  ['0,5', 0.5],
  ["1'250", 1250],
  ['1\u00a0000', 1000],
  // It could also be 1250.
  ['1.250', undefined],
  ['free', undefined],
  ['$', undefined],
])('reads the amount %p', (text, amount) => {
  expect(readAmount(text)).toBe(amount);
});

test.each([
  ['1/1/2026', '2026-01-01'],
  ['2026-12-31', '2026-12-31'],
  ['2/28/2023 1:02', '2023-02-28'],
  ['31.1.2026', '2026-01-31'],
  ['1-Jan-26', '2026-01-01'],
  ['Sept. 3, 2026', '2026-09-03'],
  ['3.4.2026', '2026-04-03'],
  ['13/4/2026', '2026-04-13'],
  ['12/4/2026', '2026-12-04'],
  ['2026/4/3', '2026-04-03'],
  ['3/4/26', '2026-03-04'],
  ['2/30/2027', undefined],
  ['26-01-04', undefined],
  ['soon', undefined],
])('reads the day %p', (text, day) => {
  expect(readDay(text)).toBe(day);
});

test('reads limits', () => {
  expect(readLimit('35.0', 'Visit(s) per Year')).toEqual({ quantity: 35, unit: 'visit', period: 'year' });
  const days = { unit: 'day', period: 'benefit period' };
  expect(readLimit('60.0', 'Days per Benefit Period')).toMatchObject(days);
  expect(readLimit('', 'Visit(s) per 6 Months')).toBeUndefined();
});
