import { existsSync, mkdtempSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { until } from '../support/until.ts';

/** A separate Docker Engine without access to other networks. */
export interface Engine {
  /** Path of its root file system on this machine. */
  readonly root: string;
  /**
   * Runs a command in its namespaces, and returns the output.
   * @throws {Error} with the output if the command fails
   */
  run(command: readonly string[], options?: RunOptions): Promise<string>;
  /** Runs a program of this machine in its network, where published ports are on 127.0.0.1. Returns the output. */
  runOutside(command: readonly string[]): Promise<string>;
  /** Stops all its processes and deletes its files. */
  stop(): Promise<void>;
}

interface RunOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Path of a file on this machine. */
  readonly input?: string;
}

/** @param tar archive with the root file system */
export async function startEngine(tar: string): Promise<Engine> {
  // Images need gigabytes, and /tmp may be in memory.
  const folder = mkdtempSync('/var/tmp/planbase-containers-');
  const [root, group] = [join(folder, 'root'), basename(folder)];
  await run(['mkdir', root]);
  await run(['tar', '--extract', '--file', tar, '--directory', root]);
  const namespaces = ['--net', '--mount', '--cgroup', '--pid', '--fork', '--kill-child'];
  const child = Bun.spawn(
    [
      'setpriv',
      '--pdeathsig',
      'KILL',
      '--',
      'unshare',
      ...namespaces,
      join(import.meta.dir, 'engine.sh'),
      root,
      `/${group}`,
    ],
    { stdio: ['ignore', Bun.file(join(folder, 'log')), Bun.file(join(folder, 'log'))] },
  );
  const enter = (...which: string[]) => {
    const [pid] = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').split(' ');
    if (!pid) throw new Error(`the Docker Engine ended: ${readFileSync(join(folder, 'log'), 'utf8')}`);
    return ['nsenter', '--target', pid, ...which, '--'];
  };
  const engine: Engine = {
    root,
    run: (command, { env = {}, input } = {}) =>
      run([...enter('--mount', '--net', '--pid'), ...command], {
        env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root', ...env },
        input,
      }),
    runOutside: (command) => run([...enter('--net'), ...command]),
    async stop() {
      child.kill('SIGKILL');
      await child.exited;
      await until('the control groups are removed', 10_000, async () => removeControlGroups(group));
      rmSync(folder, { recursive: true, force: true });
    },
  };
  try {
    await until('the Docker Engine responds', 60_000, async () => {
      await engine.run(['docker', 'info']);
      return true;
    });
  } catch (error) {
    await engine.stop();
    throw error;
  }
  return engine;
}

async function run(
  command: readonly string[],
  { env, input }: { readonly env?: Record<string, string>; readonly input?: string | undefined } = {},
): Promise<string> {
  const child = Bun.spawn([...command], {
    env: env ?? process.env,
    stdio: [input === undefined ? 'ignore' : Bun.file(input), 'pipe', 'pipe'],
  });
  const [output, errors] = await Promise.all([child.stdout.text(), child.stderr.text(), child.exited]);
  if (child.exitCode !== 0) throw new Error(`${command.join(' ')} failed: ${output}${errors}`);
  return output;
}

/** Deletes the empty control groups that a killed engine leaves behind. */
function removeControlGroups(group: string): true {
  const ours = readFileSync('/proc/self/cgroup', 'utf8').trim().split('\n');
  for (const line of ours) {
    const [, controllers = '', path = ''] = line.split(':');
    const mount = controllers.replace('name=', '').split(',', 1)[0] ?? '';
    removeGroup(join('/sys/fs/cgroup', mount, path, group));
  }
  return true;
}

/** Deletes a control group after those in it. Throws while it still has processes. */
function removeGroup(folder: string): void {
  if (!existsSync(folder)) return;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) removeGroup(join(folder, entry.name));
  }
  rmdirSync(folder);
}
