import { expect, test } from 'bun:test';
import { announceEdition } from '../../../../web/edition.ts';
import { createQuoteMemory } from './remember-quotes.ts';

test('a quote is used again only until newer plans are published, and for at most ten minutes', async () => {
  const remember = createQuoteMemory();
  const quote = (premium: number, minute: number, age = 40) =>
    remember(async () => premium, minute * 60_000)({ people: [{ age }] });
  expect([await quote(300, 0), await quote(310, 1), await quote(320, 1, 41)]).toEqual([300, 300, 320]);
  announceEdition();
  expect([await quote(330, 2), await quote(340, 12), await quote(350, 13)]).toEqual([330, 330, 350]);
});
