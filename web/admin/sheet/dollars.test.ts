import { expect, test } from 'bun:test';
import { readDollars } from './cost-fields.ts';
import { readRate } from './rate-slots.ts';

test('only a rate may be typed with fractions of a cent, and no amount with a misplaced comma', () => {
  expect([readDollars('1500.556'), readRate('1500.556')]).toEqual([undefined, 1500.56]);
  expect([readRate('412.346'), readRate('1.250')]).toEqual([412.35, undefined]);
  expect([readDollars('$2,0000'), readRate('$2,0000')]).toEqual([undefined, undefined]);
});
