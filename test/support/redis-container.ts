import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { freePort } from './ports.ts';
import { until } from './until.ts';

export const host = '127.0.0.1';
/** Replaces `sleep` in the scripts, so that they wait a twentieth of a second. */
const quickSleep = `#!/bin/sh\nexec ${Bun.which('sleep')} 0.05`;
/** Begins a command that has a process group of its own, which an interrupted test would otherwise leave running. */
export const endsWithTest = ['setpriv', '--pdeathsig', 'KILL', '--'];
const busyBoxPrograms = ['sh', 'sed', 'grep', 'tr', 'tail', 'timeout', 'sync', 'printf'];

/**
 * Prepares a Redis server or a Sentinel that compose/redis/start.sh starts. A folder stands for the container and
 * its volume, and a port for its name.
 *
 * @param options.isTimed whether the Sentinels replace a silent primary, and restarts take their real time
 * @param options.path the PATH with its `redis-server`
 * @param options.isAlpine whether the script gets BusyBox's programs, as in an Alpine image
 */
export function createRedisContainer(role: string, options = {}) {
  const {
    primary,
    port = freePort(),
    path = process.env['PATH'],
    isTimed = false,
    isAlpine = false,
  } = options;
  const folder = mkdtempSync(join(tmpdir(), 'planbase-test-'));
  const [file, errors, log] = [`data/${role}.conf`, 'errors', 'log'].map((name) => join(folder, name));
  mkdirSync(join(folder, 'data'));
  const install = (name: string, text: string) => writeFileSync(join(folder, name), text, { mode: 0o755 });
  install(
    'start.sh',
    readFileSync('compose/redis/start.sh', 'utf8')
      .replaceAll('/data', `${folder}/data`)
      .replaceAll('/run/secrets', folder)
      .replaceAll('$primary 6379', `${host} $primary`)
      .replace("echo 'dir ", `echo 'port ${port}'; $&`)
      // Otherwise, a slow start must not cause a failover.
      .replace(/down-after-milliseconds planbase 1500/, isTimed ? '$&' : '$&000'),
  );
  install('docker-entrypoint.sh', `#!/bin/sh\nexec "$@" --bind ${host}`);
  install('hostname', `#!/bin/sh\necho ${host}`);
  install('chown', '#!/bin/sh');
  install('sleep', quickSleep);
  if (isAlpine) for (const name of busyBoxPrograms) symlinkSync(Bun.which('busybox'), join(folder, name));

  let child: Bun.Subprocess | undefined;
  let password = 'first';
  let starts = 0;

  /** Sends a command over a connection of its own. Returns the answer, or the message of an error. */
  async function ask(...words: (string | number)[]) {
    const client = {
      protocol: 2,
      enableReadyCheck: false,
      retryStrategy: () => null,
      commandTimeout: 10_000,
    };
    const redis = new Redis({ host, port, password, ...client }).on('error', () => {});
    try {
      return await redis.call(...words);
    } catch (error) {
      return error.message;
    } finally {
      redis.disconnect();
    }
  }

  /** Sends a signal to all processes of the container. */
  function signal(name: NodeJS.Signals) {
    if (child?.exitCode === null && child.signalCode === null) process.kill(-child.pid, name);
  }

  async function stop() {
    signal('SIGKILL');
    await child?.exited;
  }

  /** Starts it anew, and returns at once. */
  async function launch({ memory = '1gb', password: newPassword = 'first' } = {}) {
    await stop();
    password = newPassword;
    writeFileSync(join(folder, 'redis_password'), `${password}\n`);
    for (const each of [errors, log]) writeFileSync(each, '');
    if (isTimed && starts++ > 0) rmSync(join(folder, 'sleep'), { force: true });
    const words = [
      isAlpine ? join(folder, 'sh') : 'sh',
      join(folder, 'start.sh'),
      role,
      `${primary?.port ?? ''}`,
    ];
    child = Bun.spawn([...endsWithTest, ...words], {
      env: { PATH: `${folder}:${path}`, REDIS_MEMORY: memory },
      stdio: ['ignore', Bun.file(log), Bun.file(errors)],
      detached: true,
    });
  }

  return {
    port,
    folder,
    file,
    ask,
    signal,
    stop,
    launch,
    get: async (setting: string) => (await ask('config', 'get', setting))[1],
    set: (setting: string, value: string | number) => ask('config', 'set', setting, value),
    has: async (pattern: RegExp) => pattern.test(await ask('info')),
    readLog: () => readFileSync(log, 'utf8'),
    /** Starts it anew, and waits for Redis. Returns the script's errors, and its exit code if Redis does not run. */
    async start(settings = {}) {
      await launch(settings);
      const hasAnswered = async () => /^(PONG|WRONGPASS)/.test(await ask('ping'));
      await until('Redis answers', 30_000, async () => child.exitCode !== null || hasAnswered());
      return { said: readFileSync(errors, 'utf8'), exitCode: child.exitCode };
    },
    /** Stops it, and takes its data away. */
    async loseDisk() {
      await stop();
      rmSync(join(folder, 'data'), { recursive: true, maxRetries: 5 });
      mkdirSync(join(folder, 'data'));
    },
    async remove() {
      await stop();
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
