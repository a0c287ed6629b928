import { expect, test } from 'bun:test';

test('writes JSON lines with the name of their level', () => {
  const program = `(await import('./src/lib/log.ts')).createLogger('relay', 'info').warn({ reason: 'none' }, 'paused')`;
  const { stdout } = Bun.spawnSync([process.execPath, '-e', program]);
  expect(JSON.parse(stdout.toString())).toMatchObject({
    level: 'warn',
    role: 'relay',
    reason: 'none',
    msg: 'paused',
    time: expect.stringMatching(/^\d{4}-.*Z$/),
  });
});
