import { expect, test } from 'bun:test';
import { qualify } from '../keys.ts';
import { withIds, withoutKeys } from './hide-keys.ts';

test.each([
  [{ ids: { values: ['a', 'b'], boost: 2 } }, { terms: { objectId: ['a', 'b'], boost: 2 } }],
  [{ term: { _id: 'a' } }, { term: { objectId: 'a' } }],
  [{ terms: { _id: ['a'], boost: 2 } }, { terms: { objectId: ['a'], boost: 2 } }],
  [{ exists: { field: '_id' } }, { exists: { field: 'objectId' } }],
])('%j compares IDs instead of keys', (query, expected) => {
  expect(withoutKeys({ query }).query).toEqual(expected);
});

test('a hit and its inner hits have IDs wherever the index has keys', () => {
  const toHit = (child: string, parent: string) => ({
    _id: child,
    _source: { relation: { name: 'benefit', parent } },
    fields: { 'relation#plan': [parent] },
  });
  const toAnswer = (hit) => ({
    hits: { hits: [{ ...hit, inner_hits: { own: { hits: { hits: [hit] } } } }] },
  });
  const withKeys = toAnswer(toHit(qualify('care', 'a.example'), qualify('gold', 'a.example')));
  expect(withIds(withKeys)).toEqual(toAnswer(toHit('care', 'gold')));
});
