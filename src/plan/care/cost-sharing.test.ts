import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { readPrice, toPrice, writePrice } from './cost-sharing.ts';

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
])('reads a price from the copay %p and the coinsurance %p', (copay, coinsurance, price) => {
  const text = [...new Set([copay, coinsurance])].filter((cell) => cell !== '' && cell !== none).join('; ');
  const unreadable: string[] = [];
  expect(readPrice(copay, coinsurance, (cell) => unreadable.push(cell))).toEqual({ ...price, text } as never);
  expect(unreadable).toEqual([]);
});

test.each([
  [{ copay: 30, deductibleApplies: 'first' }, '$30.00 Copay after deductible', ''],
  // The stored text, "$9", no longer matches the price.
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

test('an unclear price is kept as text instead of being guessed', () => {
  const unreadable: string[] = [];
  const read = (copay: string, coinsurance: string) =>
    readPrice(copay, coinsurance, (cell) => unreadable.push(cell));
  expect(read(none, '')).toBeUndefined();
  expect(read('$35 for the first 3 visits', '20.00%')).toEqual({
    text: '$35 for the first 3 visits; 20.00%',
  });
  expect(read(none, '120.00%')).toEqual({ text: '120.00%' });
  expect(read('$20', '$30')).toEqual({ text: '$20; $30' });
  expect(unreadable).toEqual(['copay', 'coinsurance', 'coinsurance']);
});

test.each([
  ['No Charge', { copay: 0 }],
  ['Member Pays Nothing', { copay: 0 }],
  ['Member Pays All Charges', { coinsurance: 1 }],
  ['$30 copay', { copay: 30 }],
  ['$25 Copayment', { copay: 25 }],
  ['$30/visit', { copay: 30, per: 'visit' }],
  ['$2 per script', { copay: 2, per: 'prescription' }],
  ['$1,500.50 per stay', { copay: 1500.5, per: 'stay' }],
  ['7 %', { coinsurance: 0.07 }],
  ['$5 and 50%', { copay: 5, coinsurance: 0.5 }],
  ['$0 and 50%', { coinsurance: 0.5 }],
  ['$30 copay; deductible does not apply', { copay: 30, deductibleApplies: 'no' }],
  ['$250 plus 10% after deductible', { copay: 250, coinsurance: 0.1, deductibleApplies: 'first' }],
  [
    '$30 Copay and 35% Coinsurance after deductible',
    { copay: 30, coinsurance: 0.35, deductibleApplies: 'first' },
  ],
] as const)('%p is read with all its terms', (text, price) => {
  expect(readPrice(text, '', () => {})).toEqual({ deductibleApplies: 'no', ...price, text });
});

test.each(['Covered', '120%', '$25 or 20%', '$5 and $10', '5 and 50%', '$20%', '$20 coinsurance', '$5 and'])(
  '%p is not a price',
  (text) => {
    const unreadable: string[] = [];
    expect(readPrice(text, '', (cell) => unreadable.push(cell))).toEqual({ text });
    expect(unreadable).toEqual(['copay']);
  },
);

test.each([
  [{ covered: false, copay: 0 }, 'Not covered'],
  [{ copay: 0 }, 'No charge'],
  [{ copay: 0, deductibleApplies: 'first' }, 'No charge after deductible'],
  [{ copay: 1250.5, per: 'day', deductibleApplies: 'also' }, '$1,250.50 copay per day, then deductible'],
  [
    { copay: 5, coinsurance: 0.4, deductibleApplies: 'first' },
    '$5 copay and 40% coinsurance after deductible',
  ],
  [{ tier: 'out-of-network', coinsurance: 1 }, 'Not covered (you pay 100%)'],
  [{ text: '35 USD' }, '“35 USD” (as text)'],
  [{}, 'No price given'],
] as const)('displays the price %j as %p', (price, text) => {
  expect(toPrice(price)).toBe(text);
});

test('any price that is written or displayed is parsed back to the same price', () => {
  const copay = fc.integer({ min: 1, max: 999_999 }).map((cents) => cents / 100);
  const coinsurance = fc.integer({ min: 1, max: 10_000 }).map((points) => points / 10_000);
  const per = fc.constantFrom('visit', 'day', 'stay', 'prescription');
  const deductibleApplies = fc.constantFrom('no', 'first', 'also');
  const prices = fc.oneof(
    fc.record(
      { copay, coinsurance, per, deductibleApplies },
      { requiredKeys: ['copay', 'deductibleApplies'] },
    ),
    fc.record({ coinsurance, deductibleApplies }),
    fc.record({ copay: fc.constant(0), deductibleApplies }),
  );
  const readsBack = fc.property(prices, (price) => {
    expect(readPrice(...writePrice(price), () => {})).toEqual({ ...price, text: expect.any(String) });
  });
  fc.assert(readsBack, { seed: 1, numRuns: 300 });
});
