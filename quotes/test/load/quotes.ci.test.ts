import { expect, test } from 'bun:test';
import { openLoad } from '../../../test/load/run-load.ts';

const { runLoad } = openLoad();

test('quotes: every household gets its credit', async () => {
  const { output } = await runLoad('quotes', '--rate', '5', '--duration', '1s', '--plans', '10');
  expect(output).toContain('met    checks');
  expect(output).toContain('Deleted 10 plans');
});
