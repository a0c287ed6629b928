import { expect, test } from 'bun:test';
import { compareHistory } from '../journal/history.ts';
import { withoutLost } from './loss.ts';

test('after Redis lost its data, lost writes must be gone and later ones present', () => {
  const text = '{"planType":"1"}';
  const create = { plan: 'p', operation: 'create', text, base: null, revision: 10 } as const;
  const writes = withoutLost([create, { ...create, revision: 50 }], '40');
  const [lost, repeated] = [10, 50].map((revision) => ({ revision, operation: 'create', text }));
  if (lost === undefined || repeated === undefined) throw new Error('there are two revisions');
  expect(compareHistory([repeated], writes)).toMatchObject({ lost: [], unexplained: [], last: { text } });
  expect(compareHistory([], writes).lost).toHaveLength(1);
  expect(compareHistory([lost, repeated], writes).unexplained).not.toEqual([]);
});
