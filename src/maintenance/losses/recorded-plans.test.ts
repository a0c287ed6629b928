import { expect, test } from 'bun:test';
import type { HistorySummary } from '../../es/history-index.ts';
import { qualify } from '../../keys.ts';
import { groupByPlan } from './recorded-plans.ts';

test('revisions belong together by ID and organization, and a repair without one goes by its key', () => {
  const history = [
    ['p', 'a'],
    [qualify('p', 'b'), 'b'],
    ['p', ''],
    ['p', 'c'],
    [qualify('p', 'a'), 'a'],
  ].map(([plan, org], revision) => ({ plan, org, revision }) as HistorySummary);
  const found = groupByPlan(history).map(({ revisions, ...plan }) => ({
    ...plan,
    numbers: revisions.map(({ revision }) => revision),
  }));
  expect(found).toEqual([
    { id: 'p', org: 'a', lastKey: qualify('p', 'a'), numbers: [4, 0, 2] },
    { id: 'p', org: 'b', lastKey: qualify('p', 'b'), numbers: [1] },
    { id: 'p', org: 'c', lastKey: 'p', numbers: [3, 2] },
  ]);
});
