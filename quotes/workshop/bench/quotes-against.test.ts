import { expect, test } from 'bun:test';
import { join } from 'node:path';

test.each([
  [['quotes', '--against', 'no-such-commit'], 'Unknown commit: no-such-commit.'],
  [['quotes', 'day', '--against', 'no-such-commit'], '--against does not work with day. Choose from cached,'],
])('bench %p says what is wrong, and runs nothing', (args, message) => {
  const { exitCode, stdout, stderr } = Bun.spawnSync([
    join(import.meta.dir, '../../../dev'),
    'bench',
    ...args,
  ]);
  expect([exitCode, `${stdout}`, `${stderr}`]).toEqual([1, '', expect.stringContaining(message)]);
});
