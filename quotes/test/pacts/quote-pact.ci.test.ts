import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { comparePacts, expectCurrentPacts } from '../../../test/contract/pact-files.ts';
import { readEnd } from '../../../test/support/command.ts';

const committed = 'quotes/test/pacts/written';

test('the pact for a quote is up to date, and matches the contract', async () => {
  expectCurrentPacts(committed, './quotes/test/pacts/consumers/member-portal.pact.ts');
  expect(await comparePacts(committed, readFileSync('openapi.yaml', 'utf8'))).toEqual([]);
});

test('Planbase fulfills the pact for a quote', async () => {
  const child = Bun.spawn([process.execPath, 'workshop/main.ts', 'pact', committed], { stderr: 'pipe' });
  expect(await readEnd(child)).toMatchObject({
    code: 0,
    output: expect.stringContaining('1 of 1 interaction passed.'),
  });
});
