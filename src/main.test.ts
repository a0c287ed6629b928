import { expect, test } from 'bun:test';

const run = (...args: readonly string[]) => Bun.spawnSync([process.execPath, 'src/main.ts', ...args]);

test('--help names the roles and the commands', () => {
  const { exitCode, stdout } = run('--help');
  expect(exitCode).toBe(0);
  for (const name of ['api', 'search-consumer', 'audit', 'units'])
    expect(`${stdout}`).toContain(`\n  ${name}  `);
});

test.each([
  [['relays'], 'Unknown command: relays.'],
  [['constructor'], 'Unknown command: constructor.'],
  [['backup'], 'Specify one folder.\n\nbun src/main.ts backup DIR'],
])('%j is a usage error', (args, message) => {
  const { exitCode, stderr } = run(...args);
  expect([exitCode, `${stderr}`]).toEqual([2, expect.stringContaining(message)]);
});
