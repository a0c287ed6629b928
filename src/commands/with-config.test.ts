import { expect, test } from 'bun:test';
import { withStoreConfig } from './with-config.ts';

const env = { REDIS_URL: 'redis://127.0.0.1', ELASTICSEARCH_URLS: 'http://127.0.0.1' };

test('commands need neither RabbitMQ nor an issuer', async () => {
  const urls: string[] = [];
  const code = await withStoreConfig(env, async ({ redisUrl }) => {
    urls.push(redisUrl);
    return 0;
  });
  expect(code).toBe(0);
  expect(urls).toEqual([env.REDIS_URL]);
});

test('a second Ctrl-C ends a command that waits for an engine', async () => {
  const script = `
    const { withStoreConfig } = await import('${import.meta.dir}/with-config.ts');
    const run = async () => {
      process.stdout.write('waiting');
      await Bun.sleep(60_000);
    };
    await withStoreConfig(${JSON.stringify(env)}, run);`;
  const command = Bun.spawn([process.execPath, '-e', script], { stdout: 'pipe' });
  await command.stdout.getReader().read();
  command.kill('SIGINT');
  await Bun.sleep(200);
  expect(command.exitCode).toBeNull();
  command.kill('SIGINT');
  await command.exited;
}, 10_000);
