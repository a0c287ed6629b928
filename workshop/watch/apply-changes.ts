import { runCompose } from '../../local/compose/project.ts';
import { readComposeParts, roleServices } from '../../local/compose/status.ts';
import { tryConnect } from '../../local/control.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { runCommand } from '../../local/run-command.ts';

/** Returns Bun's arguments to regenerate what comes from these files; undefined if the roles read them as they are. */
export function chooseGenerator(paths: readonly string[]): readonly string[] | undefined {
  const sources = paths.filter((path) => !path.split('/').includes('generated'));
  if (sources.some((path) => path.endsWith('.yaml') || path.startsWith('generator/')))
    return ['run', 'generate'];
  return sources.some((path) => path.endsWith('.po')) ? ['quotes/web/messages/write-types.ts'] : undefined;
}

/** Brings the running roles up to date. Throws an ExplainedError if the API doesn't start. */
export async function applyChanges(
  instance: Instance,
  env: Environment,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const generator = chooseGenerator(paths);
  if (generator === undefined) return restart(instance, env, signal);
  console.log('Generating …');
  try {
    // The files that it writes are the next change.
    const failure = 'Generating failed:';
    await runCommand([process.execPath, ...generator], { cwd: instance.root, failure, signal });
  } catch (error) {
    if (signal.aborted) return;
    console.error(error instanceof Error ? error.message : error);
    // Other files may have been saved with the faulty one.
    await restart(instance, env, signal);
  }
}

/** The API builds the page when it starts. */
async function restart(instance: Instance, env: Environment, signal: AbortSignal): Promise<void> {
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
  const restartRole = ({ name }: { readonly name: string }) =>
    control.stop(name).then(() => control.start(name));
  try {
    if (api !== undefined) await restartRole(api);
  } finally {
    // The next change may interrupt these, and their logs show a crash.
    void Promise.allSettled(others.map(restartRole)).then(control.close);
  }
}
