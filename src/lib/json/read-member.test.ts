import { expect, test } from 'bun:test';
import { readMember } from './read-member.ts';

test.each([
  [{ a: 1, state: 'TX' }, 'TX'],
  [{ a: 1, state: 'TX', z: [{ a: 1, state: 'OK' }] }, 'TX'],
  [{ a: { a: 1, state: 'OK' } }, undefined],
  [{ a: 1, z: ',"state":"OK"}' }, undefined],
])('the top-level member "state" of %j is read as %p', (value, state) => {
  expect(readMember(JSON.stringify(value), 'state')).toBe(state);
});
