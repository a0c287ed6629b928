import { expect, test } from 'bun:test';
import sample from '../../examples/plan.json' with { type: 'json' };
import { qualify, toDocumentId, toId } from '../keys.ts';
import { planDocuments } from './documents.ts';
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

test("parent_id matches both keys that the organization's parent can have", () => {
  const filter = [{ term: { _org: 'a.example' } }, { parent_id: { type: 'benefit', id: 'gold' } }];
  const [, replaced] = withoutKeys({ query: { bool: { filter } } }).query.bool.filter;
  expect(replaced.constant_score.filter.bool.filter).toEqual([
    { terms: { 'relation#plan': ['gold', qualify('gold', 'a.example')] } },
    { term: { relation: 'benefit' } },
  ]);
});

test('a document has its key as _id, packed if that is too long', () => {
  const key = qualify('😀'.repeat(128), 'a.example');
  const body = JSON.stringify({ ...sample, objectId: toId(key) });
  const [own, child] = planDocuments({ plan: key, keys: key, body, revision: '1', bucket: 0, checksum: 0 });
  expect([own.id, child.source.relation.parent]).toEqual([toDocumentId(key), toDocumentId(key)]);
});
