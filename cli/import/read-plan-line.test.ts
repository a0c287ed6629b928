import { expect, test } from 'bun:test';
import { planNumber } from '../../test/support/plans.ts';
import { acceptLine } from './read-plan-line.ts';

test('a line that no server checks is refused for an unknown state', () => {
  const accept = (state) => acceptLine(Buffer.from(JSON.stringify({ ...planNumber('1'), state })));
  expect(accept('TX')).toHaveProperty('document');
  expect(accept('TZ')).toMatchObject({ refused: { status: 422, body: { errors: [{ pointer: '/state' }] } } });
});
