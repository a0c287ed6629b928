import { expect, test } from 'bun:test';
import { explains, listDifferences } from './differences.ts';

const answer = (body, headers = {}) => [
  { request: 'POST /v1/search', sent: { size: 2 }, status: 200, headers, body },
];
const listPlaces = (before, after) => listDifferences(before, after).map(({ at }) => at);

test('a new property or header is no difference', () => {
  const after = answer({ hits: [{ id: 'a', score: 1 }], total: 1 }, { advice: 'none' });
  expect(listPlaces(answer({ hits: [{ id: 'a' }] }), after)).toEqual([]);
});

test('a lost property, a changed value, and a further item are differences', () => {
  const before = answer({ hits: [{ id: 'a', score: 1 }], total: 1 });
  const after = answer({ hits: [{ id: 'a' }, { id: 'b' }], total: 2 });
  expect(listPlaces(before, after)).toEqual(['/body/hits/0/score', '/body/hits/1', '/body/total']);
});

test('an exception explains a difference only if all its patterns match', () => {
  const [difference] = listDifferences(answer({ total: 1 }), answer({ total: 2 }));
  const exception = {
    request: '^POST /v1/search$',
    sent: '"size":2',
    at: '^/body/total$',
    before: '^1$',
    after: '^2$',
  };
  expect(explains(exception, difference)).toBe(true);
  for (const name of Object.keys(exception))
    expect(explains({ ...exception, [name]: 'other' }, difference)).toBe(false);
});
