import { expect, test } from 'bun:test';
import { brief } from '../../test/support/brief.ts';
import { acceptLine, readPlanLine } from './read-plan-line.ts';

const bytes = Buffer.from(JSON.stringify(brief('gold')));

test('a brief plan that is published belongs to the organization of the folder', () => {
  expect(acceptLine(bytes, false, 'a.example').document).toMatchObject({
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
