import { expect, test } from 'bun:test';
import sample from '../../../examples/plan.json' with { type: 'json' };
import { ProblemError } from '../../problem.ts';
import { edit, silver, type } from './sheet.fixture.ts';
import { isRefusal, previewUndo, toSaveWrites } from './writes.ts';

const store = (plans) => plans.map((plan, at) => ({ plan, revision: 10 + at }));
const { edits } = type(silver, { Deductible: '1' });

test('a save keeps what others have changed, and names the revisions that it read', () => {
  const both = edit(silver, { Name: 'Theirs', Deductible: '1' });
  expect(toSaveWrites(store(edit(silver, { Name: 'Theirs' })), edits)).toEqual(
    [0, 1, 3].map((at) => ({
      action: 'put',
      objectId: both[at].objectId,
      revision: 10 + at,
      plan: both[at],
    })),
  );
});

test('a conflict in one variant, or its deletion, stops the whole save', () => {
  expect(toSaveWrites(store(silver.with(3, edit(silver, { Deductible: '2' })[3])), edits)).toBeUndefined();
  expect(() => toSaveWrites(store(silver.slice(1)), edits)).toThrow('(00) has been deleted');
});

test('a copay that is kept for a service that somebody removed fails, rather than vanishes', () => {
  const [kept] = type([sample], { 'Yearly physical, copay': '5' }).edits;
  const stored = store([{ ...sample, linkedPlanServices: [] }]);
  expect(() => toSaveWrites(stored, [{ ...kept, from: undefined }])).toThrow('no longer has');
});

test('an undo keeps later changes, and names one that contradicts it, with its author', async () => {
  const saved = edit(silver, { 'Specialist visit': '1' });
  const change = { before: silver[1], after: saved[1] };
  expect((await previewUndo(change, edit(saved, { Name: 'Later' }))).after).toEqual(
    edit(silver, { Name: 'Later' })[1],
  );
  const later = edit(saved, { 'Specialist visit': '2' });
  const saves = [
    { author: 'Alice', before: later[1], after: edit(later, { Name: 'Later' })[1] },
    { author: 'Bob', before: saved[1], after: later[1] },
  ];
  const findWhoChanged = async (_, isSought) => saves.find(isSought).author;
  await expect(previewUndo(change, later, findWhoChanged)).rejects.toThrow(
    'Bob has since changed Specialist Visit from $1 copay to $2 copay. Undo that first',
  );
});

test('an undo does not offer to delete a new plan that has been edited', async () => {
  const later = edit(silver, { Name: 'Later' });
  await expect(previewUndo({ after: silver[1] }, later)).rejects.toThrow('edited since it was created');
});

const problem = (status, code, errors = []) =>
  new ProblemError('', { status, type: `urn:planbase:problem:${code}`, errors });

test.each([
  ['no answer', false, false, new TypeError('Failed to fetch')],
  ['a proxy’s timeout', false, false, new ProblemError('', { status: 504 })],
  ['an unknown outcome', false, false, problem(503, 'outcome-unknown')],
  ['an outage', true, false, problem(503, 'unavailable')],
  ['an expired token', true, false, problem(401, 'unauthenticated')],
  ['a server without transactions', true, false, problem(404, 'not-found')],
  ['an old revision', true, true, problem(412, 'precondition-failed', [{ pointer: '/writes/0/revision' }])],
])('%s proves that nothing is stored: %p at first, %p after a lost answer', (_, first, later, error) => {
  expect([isRefusal(error, false), isRefusal(error, true)]).toEqual([first, later]);
});
