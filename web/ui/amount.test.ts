import { expect, test } from 'bun:test';
import { readAmount, toAmountAttributes } from './amount.ts';

/** As a browser compiles the attribute. */
const field = new RegExp(`^(?:${toAmountAttributes().pattern})$`, 'v');

test.each([
  ['38000', 38_000],
  ['$38,000', 38_000],
  ['38.000', 38_000],
  ['38 000 $', 38_000],
  ['1.250.000', 1_250_000],
  ['38,000.50', 38_000.5],
  ['38.000,50', 38_000.5],
  ['3200,50', 3200.5],
  ['9.5', 9.5],
  ['0', 0],
])('the typed amount %s is read as %d', (text, amount) => {
  expect([field.test(text), readAmount(text)]).toEqual([true, amount]);
});

test.each(['38,00', '38,5', '38.0000', '3800.000', '0.125', '1,250.000', '38k', '-5', ' '])(
  'the typed amount "%s" is refused',
  (text) => expect([field.test(text), readAmount(text)]).toEqual([false, Number.NaN]),
);

test('an empty field has no amount', () => expect(readAmount('')).toBeUndefined());
