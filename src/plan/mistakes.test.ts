import { expect, test } from 'bun:test';
import { findMistakes } from './mistakes.ts';

const backward = { validFrom: '2027-02-01', validTo: '2027-01-31' };
const find = (plan, ...earlier) => findMistakes(plan, earlier).map(({ pointer }) => pointer);

test.each([
  [{}, []],
  [{ state: 'PR', validFrom: '2027-01-01', validTo: '2027-01-01' }, []],
  [{ validTo: '2027-01-01', premiums: [{ validFrom: '2027-01-01' }] }, []],
  [{ state: 'TZ' }, ['/state']],
  [backward, ['/validTo']],
  [{ premiums: [{}, backward] }, ['/premiums/1/validTo']],
])('the mistakes of %j are %j', (plan, expected) => {
  expect(find(plan)).toEqual(expected);
});

test('a plan may keep the mistakes of its earlier versions, also in rates that have moved', () => {
  const plan = { state: 'TZ', ...backward, premiums: [{}, backward] };
  expect(find(plan, { state: 'TZ' }, { ...backward, premiums: [backward] })).toEqual([]);
});

test('another wrong value is a new mistake', () => {
  const plan = { state: 'ZZ', ...backward, validTo: '2027-01-30', premiums: [backward] };
  expect(find(plan, { state: 'TZ', ...backward })).toEqual(['/state', '/validTo', '/premiums/0/validTo']);
});
