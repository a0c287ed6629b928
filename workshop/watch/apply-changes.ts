import { runCompose } from '../../local/compose/project.ts';
import { readComposeParts, roleServices } from '../../local/compose/status.ts';
import { tryConnect } from '../../local/control.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { runCommand } from '../../local/run-command.ts';

/** Returns Bun's arguments to regenerate what comes from these files; undefined if the roles read them as they are. */
export function chooseGenerator(paths: readonly string[]): readonly string[] | undefined {
  const sources = paths.filter((path) => !path.includes('/generated/'));
  if (sources.some((path) => path.endsWith('.yaml'))) return ['run', 'generate'];
  return sources.some((path) => path.startsWith('src/web/')) ? ['src/web/build.ts'] : undefined;
}

/** Brings the running roles up to date. Throws an ExplainedError if generating fails, or the API doesn't start. */
export async function applyChanges(
  instance: Instance,
  env: Environment,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const generator = chooseGenerator(paths);
  if (generator !== undefined) {
    console.log('Generating …');
    const failure = 'Generating failed:';
    await runCommand([process.execPath, ...generator], { cwd: instance.root, failure, signal });
    // The files that it has written are the next change.
    return;
  }
  if ((await readComposeParts(instance)) === undefined) return restartRoles(instance);
  await runCompose(
    instance,
    env,
    ['up', '--detach', '--build', '--no-deps', '--wait', ...roleServices],
    signal,
  );
}

/** Restarts the API first, because the developer waits for it, and resolves when it is ready. */
async function restartRoles(instance: Instance): Promise<void> {
  const control = await tryConnect(instance.name);
  // Roles that have yet to start will read the new files.
  if (control === undefined) return;
  const { parts } = await control.status();
  const [api, ...others] = parts.filter(({ kind, state }) => kind === 'role' && state !== 'waiting');
  const restart = ({ name }: { readonly name: string }) => control.stop(name).then(() => control.start(name));
  try {
    if (api !== undefined) await restart(api);
  } finally {
    // The next change may interrupt these, and their logs show a crash.
    void Promise.allSettled(others.map(restart)).then(control.close);
  }
}
