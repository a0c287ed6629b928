import { expect, test } from 'bun:test';
import { runCommand } from '../test/support/command.ts';
import { freePort } from '../test/support/redis.ts';
import { launchRole } from '../test/support/role.ts';
import { until } from '../test/support/until.ts';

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

const settings = {
  REDIS_URL: `redis://127.0.0.1:${freePort()}`,
  RABBITMQ_URL: `amqp://127.0.0.1:${freePort()}`,
  ELASTICSEARCH_URLS: `http://127.0.0.1:${freePort()}`,
  AUTH_ISSUER: `http://127.0.0.1:${freePort()}`,
};

test('a command says once that PLANBASE_TEST_DAY replaces today', async () => {
  const { errors } = await runCommand(['restore', 'none', '--check'], {
    ...settings,
    PLANBASE_TEST_DAY: '2027-03-04',
  });
  expect(errors.match(/PLANBASE_TEST_DAY is set.+2027-03-04/g)).toHaveLength(1);
});

test('a process logs that PLANBASE_TEST_DAY replaces today', async () => {
  const relay = launchRole('relay', { ...settings, PLANBASE_TEST_DAY: '2027-03-04' });
  try {
    await until('it warns', 60_000, async () =>
      relay.log().some(({ warning }) => /2027-03-04/.test(warning)),
    );
  } finally {
    relay.signal('SIGKILL');
    await relay.exited;
  }
});

test.each([
  ['audit', 'tomorrow', 2],
  ['audit', '2027-02-30', 2],
  ['relay', '2027-03', 1],
])('%s refuses the test day %s in one line', async (command, day, code) => {
  expect(await runCommand([command], { ...settings, PLANBASE_TEST_DAY: day })).toMatchObject({
    code,
    errors: expect.stringMatching(/^PLANBASE_TEST_DAY must be a date.+\n$/),
  });
});
