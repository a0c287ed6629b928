import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { runOneShot } from './one-shot.ts';

const env = { REDIS_URL: 'redis://127.0.0.1', ELASTICSEARCH_URLS: 'http://127.0.0.1' };

test('commands need neither RabbitMQ nor an issuer', async () => {
  const urls: string[] = [];
  const command = {
    usage: '',
    async run({ redisUrl }: { readonly redisUrl: string }) {
      urls.push(redisUrl);
      return 0;
    },
  };
  expect(await runOneShot(command, [], env)).toBe(0);
  expect(urls).toEqual([env.REDIS_URL]);
});

test('a second Ctrl-C ends a command that waits for an engine', async () => {
  const script = `
    const { runOneShot } = await import('${import.meta.dir}/one-shot.ts');
    const run = async () => {
      process.stdout.write('waiting');
      await Bun.sleep(60_000);
    };
    await runOneShot({ usage: '', run }, [], ${JSON.stringify(env)});`;
  const command = Bun.spawn([process.execPath, '-e', script], { stdout: 'pipe' });
  await command.stdout.getReader().read();
  command.kill('SIGINT');
  await Bun.sleep(200);
  expect(command.exitCode).toBeNull();
  command.kill('SIGINT');
  await command.exited;
}, 10_000);

test('--help names every command, and an unknown one is an error', () => {
  const run = (...args: readonly string[]) => Bun.spawnSync([process.execPath, 'src/main.ts', ...args]);
  const source = readFileSync('src/main.ts', 'utf8');
  const names = [...source.matchAll(/^ {2}'?([a-z-]+)'?: async/gm)].map(([, name]) => name);
  expect(names).toContain('relay');
  const { exitCode, stdout } = run('--help');
  expect([...`${stdout}`.matchAll(/^ {2}([a-z-]+) {2}/gm)].map(([, name]) => name).sort()).toEqual(
    names.sort(),
  );
  expect(exitCode).toBe(0);
  const unknown = run('relays');
  expect([unknown.exitCode, `${unknown.stderr}`]).toEqual([2, expect.stringContaining('no command relays')]);
});
