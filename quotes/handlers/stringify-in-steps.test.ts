import { expect, test } from 'bun:test';
import { stringifyInSteps } from './stringify-in-steps.ts';

test('writes what JSON.stringify writes, with a step for each item', () => {
  const value = { 'a"': 1, gone: undefined, items: [{ b: undefined, c: [1] }, {}], empty: [], d: { e: 'f' } };
  const steps = stringifyInSteps(value);
  expect([steps.next().done, steps.next().done]).toEqual([false, false]);
  expect(steps.next()).toEqual({ done: true, value: JSON.stringify(value) });
});
