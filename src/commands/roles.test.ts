import { expect, test } from 'bun:test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { readEnd } from '../../test/support/command.ts';

const folder = makeFolder();

test.each([
  ['uncaughtException', "throw new Error('broken at redis://:secret@host')"],
  ['unhandledRejection', "Promise.reject(new Error('broken at redis://:secret@host'))"],
])('a role logs an %s and exits', async (event, fault) => {
  const preload = join(folder, `${event}.ts`);
  // Triggers the fault once the role has started, which its SIGTERM listener shows.
  writeFileSync(preload, `setInterval(() => { if (process.listenerCount('SIGTERM') > 0) ${fault} }, 50);`);
  await using role = Bun.spawn([process.execPath, '--preload', preload, 'src/main.ts', 'relay'], {
    env: {
      REDIS_URL: 'redis://127.0.0.1:1',
      RABBITMQ_URL: 'amqp://127.0.0.1:1',
      ELASTICSEARCH_URLS: 'http://127.0.0.1:1',
      AUTH_ISSUER: 'http://127.0.0.1:1',
      HEALTH_PORT: '0',
    },
    stderr: 'pipe',
  });
  const { code, output } = await readEnd(role);
  expect(code).toBe(1);
  expect(JSON.parse(output.trim().split('\n').at(-1))).toMatchObject({
    level: 'fatal',
    event,
    stack: expect.stringContaining(preload),
  });
  expect(output).not.toContain('secret');
});
