import { expect, test } from 'bun:test';
import type { TreeNode } from '../../../src/plan/document/tree.ts';
import { type Branch, countHits, groupHits, placeHits, type SearchResult } from './hits.ts';

// The contract has no riders.
const rider: TreeNode = { relation: 'rider', id: 'objectId', fields: [], constants: {}, children: [] };
const tree: TreeNode = {
  ...rider,
  relation: 'plan',
  children: [{ property: 'riders', list: true, node: rider }],
};
const withRiders = (...ids: string[]) => ({ objectId: 'p', riders: ids.map((objectId) => ({ objectId })) });

const hit = (objectId: string, planId = 'p') =>
  ({ objectId, planId, relation: 'plan', revision: 1, etag: '"1"', score: 1 }) as const;
const answer = (own: Partial<SearchResult>): SearchResult => ({
  tookMs: 1,
  partial: false,
  hits: [],
  ...own,
});

const draw = ({ id, mark, children, folded }: Branch): string[] => [
  [id, mark].filter(Boolean).join(': '),
  ...children.flatMap(draw),
  ...[...folded].map(([relation, group]) => `${group.length} × ${relation}`),
];

test.each([
  [
    ['a', 'b', 'c'],
    ['p', 'a', 'b: Hit', 'c'],
  ],
  [
    ['a', 'b', 'c', 'd'],
    ['p', 'b: Hit', '3 × rider'],
  ],
])(
  'the tree of hits shows a new type of child, and collapses many children without hits: %j',
  (ids, lines) => {
    expect(placeHits(tree, withRiders(...ids), new Map([['b', 'Hit']])).roots.flatMap(draw)).toEqual(lines);
  },
);

test('names the hits that the plan has lost since it was indexed', () => {
  expect(placeHits(tree, withRiders('a'), new Map([['b', 'Hit']])).gone).toEqual(['b']);
});

test('groups hits by plan, and marks inner hits unless they are also top-level hits', () => {
  const innerHits = { rider: { total: { value: 2, relation: 'eq' as const }, hits: [hit('a'), hit('b')] } };
  const plans = groupHits(answer({ hits: [hit('b'), hit('z', 'other'), { ...hit('p'), innerHits }] }));
  expect(plans.map(({ planId, marks }) => [planId, Object.fromEntries(marks)])).toEqual([
    ['p', { p: 'Hit', a: 'Inner hit', b: 'Hit' }],
    ['other', { z: 'Hit' }],
  ]);
});

test.each([
  [0, 0, 'eq', 'No hits'],
  [2, 2, 'eq', '2 hits in 1 plan'],
  [2, 4_200, 'eq', '2 of 4,200 hits, in 1 plan'],
  [0, 10_000, 'gte', '0 of at least 10,000 hits'],
] as const)('%d shown hits of a total of %d (%s) are described as "%s"', (shown, value, relation, text) => {
  expect(countHits(answer({ hits: [hit('a'), hit('b')].slice(0, shown), total: { value, relation } }))).toBe(
    text,
  );
});
