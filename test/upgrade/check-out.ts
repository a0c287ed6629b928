import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';

const root = join(import.meta.dir, '..', '..');

function run(command: string[], cwd: string, env = process.env): string {
  const { exitCode, stdout } = Bun.spawnSync(command, { cwd, env, stderr: 'inherit' });
  if (exitCode !== 0) throw new Error(`${command.join(' ')} exited with ${exitCode}\n${stdout}`);
  return stdout.toString().trim();
}

/**
 * Checks out a commit in a worktree of its own, with its own packages and Bun, and keeps that for later calls. Returns the
 * folder, and a function that runs its `./dev` and returns the output.
 */
export function checkOut(commit: string, env = process.env) {
  if (Bun.which('git') === null) throw new ExplainedError('This needs git. Install it, and try again.');
  // A branch or a tag can move, so the folder has the name of the hash.
  const parse = ['git', 'rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`];
  const { success, stdout } = Bun.spawnSync(parse, { cwd: root });
  if (!success)
    throw new ExplainedError(
      `Unknown commit: ${commit}. Name a hash, tag, or branch, or run git fetch first.`,
    );
  const hash = stdout.toString().trim();
  const folder = join(root, '.planbase/released', hash);
  if (!existsSync(folder)) {
    // Git still lists a worktree whose folder was deleted, and replaces it only with --force.
    run(['git', 'worktree', 'add', '--quiet', '--force', '--detach', folder, hash], root);
    mkdirSync(join(folder, '.planbase'));
    // Hard links save the download of Elasticsearch.
    if (existsSync(join(root, '.planbase/cache')))
      run(['cp', '-RPl', '.planbase/cache', join(folder, '.planbase/cache')], root);
  }
  if (!existsSync(join(folder, 'dev')))
    throw new ExplainedError(`${commit} has no ./dev. Name a later commit.`);
  const dev = (...args: string[]) => run(['./dev', ...args], folder, env);
  // Installs what is missing.
  dev('help');
  return { folder, dev };
}
