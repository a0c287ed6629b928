import { expect, test } from 'bun:test';
import { Reversal } from './reversal.ts';

const rules = { toPlan: (objectId) => objectId, toTerms: () => ({}), onUndone: async () => {} };

test.each([
  ['a creation', { operation: 'create' }, ['false']],
  ['a replacement', { operation: 'replace', base: 1 }, ['true', 'false']],
  [
    'a recovered write, which may have replaced a plan',
    { operation: 'create', copyOf: 2 },
    ['true', 'false'],
  ],
])('the undo of %s has a dry run only if an object may have moved', async (_, how, expected) => {
  const write = { objectId: 'gold', _org: 'a', revision: 3, statedByClient: { changeSet: 'wrong' }, ...how };
  const dryRuns = [];
  const send = async (method, path) => {
    if (method === 'POST') dryRuns.push(new URLSearchParams(path.split('?')[1]).get('isDryRun'));
    const body = { items: method === 'POST' ? [] : [write] };
    return Response.json(body, { headers: { etag: '"3"' } });
  };
  await new Reversal(send, [write], rules).run();
  expect(dryRuns).toEqual(expected);
});
