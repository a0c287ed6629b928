import { expect, test } from 'bun:test';
import { indexCardsBy } from './card-index.ts';

test('finds all cards with a key, and none whose key only has the same hash', () => {
  const cards = ['Aa', 'BB', 'other', 'Aa'].map((issuer, objectId) => ({ plan: { issuer, objectId } }));
  const find = indexCardsBy(({ issuer }) => issuer);
  expect(find({ cards }, 'Aa')).toEqual([cards[0], cards[3]]);
  expect(find({ cards }, 'C#')).toEqual([]);
});
