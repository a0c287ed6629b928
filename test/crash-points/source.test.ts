// First: the type checker blocks this process for seconds, in which no connection to the instance may be pending.
import './source.ts';
import { expect, test } from 'bun:test';
import { actionNames } from '../../workshop/model/names.ts';
import { cases } from './cases.ts';
import { source } from './source.ts';

/** Steps of the model that happen outside of Planbase's code, such as crashes and lost data. */
const external = /^(message|process|elasticsearch|redis)\./;

test('every engine call in a loop has a failpoint', () => {
  expect(source.unnamed).toEqual([]);
});

test('every case belongs to a failpoint in the source', () => {
  const steps = new Set(source.steps.map(({ name }) => name));
  expect(cases.map(({ step }) => step).filter((step) => !steps.has(step))).toEqual([]);
});

test('every process step of the model has a failpoint of the same name', () => {
  const steps = new Set(source.steps.map(({ name }) => name));
  const missing = actionNames.filter((name) => !external.test(name) && !steps.has(name));
  expect(missing).toEqual([]);
});
