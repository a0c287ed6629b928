import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Checks out a released commit in a worktree of its own. Returns a function that runs its `./dev` and returns the output. */
export function checkOut(commit: string, env = process.env): (...args: string[]) => string {
  const folder = resolve('.planbase/released', commit);
  function run(command: string[], cwd: string): string {
    const { exitCode, stdout } = Bun.spawnSync(command, { cwd, env, stderr: 'inherit' });
    if (exitCode !== 0) throw new Error(`${command.join(' ')} exited with ${exitCode}\n${stdout}`);
    return stdout.toString().trim();
  }
  if (!existsSync(folder)) {
    run(['git', 'worktree', 'add', '--detach', folder, commit], '.');
    mkdirSync(join(folder, '.planbase'));
    // Saves the download of Elasticsearch.
    run(['cp', '-r', resolve('.planbase/cache'), join(folder, '.planbase/cache')], '.');
  }
  return (...args) => run(['./dev', ...args], folder);
}
