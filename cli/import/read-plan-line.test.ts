import { expect, test } from 'bun:test';
import { brief } from '../../test/support/brief.ts';
import { acceptLine, readPlanLine } from './read-plan-line.ts';

const bytes = Buffer.from(JSON.stringify(brief('gold')));

test('a brief plan that is published belongs to the organization of the folder', () => {
  expect(acceptLine(bytes, 'a.example').document).toMatchObject({
    org: 'a.example',
    objects: ['gold', 'gold:costs'],
  });
});

test.each([undefined, 'not\u0000valid'])(
  'a new plan needs an _org if the token has the organization %j',
  async (org) => {
    const { problem } = await readPlanLine(bytes, {
      readStored: async () => undefined,
      findOrg: async () => org,
    });
    expect(problem).toContain('/_org is required');
  },
);

test('a line that no server checks is refused for an unknown state', () => {
  const accept = (state) => acceptLine(Buffer.from(JSON.stringify({ ...brief('gold'), state })), 'a.example');
  expect(accept('TX')).toHaveProperty('document');
  expect(accept('TZ')).toMatchObject({ refused: { status: 422, body: { errors: [{ pointer: '/state' }] } } });
});
