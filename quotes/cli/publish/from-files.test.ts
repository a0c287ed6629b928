import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listen, named, summary, withRisingCost } from '../../../cli/import/plan-checks.fixture.ts';
import { Edition } from './edition.ts';
import { addFiles } from './from-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'planbase-checks-'));
afterAll(() => rmSync(folder, { recursive: true }));
const input = join(folder, 'plans.ndjson');
const { signal } = new AbortController();

test('publish reports a plan that fails a check, and still succeeds', async () => {
  await Bun.write(
    input,
    withRisingCost(1)
      .map((plan) => JSON.stringify(plan))
      .join('\n'),
  );
  const lines = await listen(async () => {
    expect(await addFiles(new Edition('example.com'), [input], { signal, markets: [] })).toBe(0);
  });
  expect(lines.slice(1)).toEqual([...named(1), summary('1 plan')]);
});
