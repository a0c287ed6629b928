import { expect, test } from 'bun:test';
import example from '../../examples/plan.json';
import { canonical } from '../lib/json/canonical.ts';
import { reverse } from './undo.ts';

const toBody = (changes) => changes && canonical({ ...example, ...changes });

/** Each version is given by its changes to the example. Undefined means that the plan is deleted. */
function undo(undone, current) {
  const revision = { plan: example.objectId, org: example._org, body: toBody(undone) };
  return reverse(revision, toBody({}), current && { body: toBody(current) }, 1_000_000);
}

test.each([
  ['an unedited plan', { planType: 'HMO' }, { planType: 'HMO' }, {}],
  [
    'a plan with a later edit',
    { planType: 'HMO' },
    { planType: 'HMO', planName: 'Elm' },
    { planName: 'Elm' },
  ],
  ['a deletion', undefined, undefined, {}],
])('the undo of %s reverses only its revision', (_, undone, current, kept) => {
  expect(undo(undone, current).body).toBe(toBody(kept));
});

test('the undo of a deletion does not replace a plan that was created again', () => {
  expect(undo(undefined, { planType: 'HMO' }).refused).toMatchObject({
    status: 409,
    body: { detail: expect.stringContaining('re-created') },
  });
});
