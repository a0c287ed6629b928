import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { identify } from '../../local/proc/identity.ts';
import { until } from '../../test/support/until.ts';
import type { Suite } from '../suites.ts';
import { runSuite } from './run-suite.ts';

const folder = mkdtempSync(join(tmpdir(), 'planbase-suite-'));
afterAll(() => rmSync(folder, { recursive: true }));

const never = new AbortController().signal;

interface Some extends Partial<Omit<Suite, 'runs'>> {
  readonly command: readonly string[];
}

function run({ command, ...suite }: Some, signal = never) {
  const whole = { name: 'some', runs: { command }, budgetS: 20, needsEngines: false, ...suite };
  return runSuite(
    { suite: whole, files: [], isExtra: false },
    { root: folder, folder, env: { PATH: process.env['PATH'] }, signal },
  );
}

function runTests(file: string, content: string, name?: string) {
  writeFileSync(join(folder, file), `import { expect, test } from 'bun:test';\n${content}`);
  const suite = { name: 'some', runs: { tests: ['.'] }, budgetS: 20, needsEngines: false };
  const surroundings = {
    root: folder,
    folder,
    env: process.env,
    signal: never,
    name,
  };
  return runSuite({ suite, files: [file], isExtra: false }, surroundings);
}

test('a suite that is a command counts as one passed or failed check', async () => {
  expect(await run({ command: ['true'] })).toMatchObject({ passed: 1, failed: 0 });
  expect(await run({ command: ['false'] })).toMatchObject({ passed: 0, failed: 1, reason: 'exit code 1' });
});

test('the log has both outputs while the suite still runs', async () => {
  const controller = new AbortController();
  const running = run({ command: ['sh', '-c', 'echo out; echo error >&2; sleep 600'] }, controller.signal);
  const log = join(folder, 'some.log');
  await until('both are logged', 60_000, async () => (await Bun.file(log).text()) === 'out\nerror\n');
  controller.abort();
  expect(await running).toMatchObject({ log });
});

test("a suite's result counts passed, failed, and skipped tests", async () => {
  const result = await runTests(
    'mixed.test.ts',
    `test('a', () => {}); test('b', () => expect(1).toBe(2)); test.skip('c', () => {});`,
  );
  expect(result).toMatchObject({ passed: 1, failed: 1, skipped: 1 });
  expect(result.failures).toMatchObject([{ place: 'mixed.test.ts:2', name: 'b' }]);
});

test('runs only tests whose names contain the text', async () => {
  const content = `test('a (1)', () => {}); test('a 1', () => expect(1).toBe(2));`;
  expect(await runTests('named.test.ts', content, 'a (1')).toMatchObject({ passed: 1, failed: 0 });
});

test('a broken file or a suite without tests is a failure', async () => {
  expect(await runTests('broken.test.ts', 'throw new Error();')).toMatchObject({ failed: 1 });
  expect(await runTests('skips.test.ts', `test.skip('a', () => {});`)).toMatchObject({
    passed: 0,
    failed: 1,
  });
  const halfBroken = await runTests(
    'half.test.ts',
    `test('a', () => {}); setTimeout(() => { throw new Error(); });
    test('b', () => Bun.sleep(20));`,
  );
  expect(halfBroken.failed).toBe(1);
});

test('ignores the report of an earlier run', async () => {
  await runTests('fine.test.ts', `test('a', () => {});`);
  const result = await runTests('exits.test.ts', 'process.exit(7);');
  expect(result).toMatchObject({ passed: 0, failed: 1, reason: 'no report, exit code 7' });
});

test('a suite that hangs fails and is stopped with its child processes', async () => {
  const pidFile = join(folder, 'pid');
  // Both the shell and its child process ignore SIGTERM.
  const command = ['sh', '-c', `trap '' TERM; sh -c 'echo $$ > ${pidFile}; sleep 60; true' & wait; sleep 60`];
  const result = await run({ command, budgetS: 0.2 });
  expect(result).toMatchObject({ passed: 0, failed: 1, reason: 'no end after 2.0 s' });
  expect(identify(Number(await Bun.file(pidFile).text()))).toBeUndefined();
});

test('an interrupted suite fails', async () => {
  const controller = new AbortController();
  const result = run({ command: ['sleep', '60'] }, controller.signal);
  controller.abort();
  expect(await result).toMatchObject({ failed: 1, reason: 'interrupted' });
});
