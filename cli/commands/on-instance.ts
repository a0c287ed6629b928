import { startCompose, stopCompose } from '../../local/compose/lifecycle.ts';
import { spawnCompose } from '../../local/compose/project.ts';
import { readComposeParts } from '../../local/compose/status.ts';
import { tryConnect } from '../../local/control.ts';
import { chooseAddresses, endpointVariables, toEndpoints } from '../../local/endpoints.ts';
import { choosesCompose } from '../../local/engines/engine-kind.ts';
import { redisParts } from '../../local/engines/redis.ts';
import { chooseInstance, type Environment, type Instance, openToEngines } from '../../local/instance.ts';
import type { Command, Commands } from '../../src/commands/command.ts';
import { userPath } from '../user-path.ts';

/** Gives commands that read the addresses of the engines from the environment those of the instance. */
export function onInstance(commands: Commands): Commands {
  const entries = Object.entries(commands).map(([name, load]) => [
    name,
    async () => withAddresses(await load()),
  ]);
  return Object.fromEntries(entries);
}

function withAddresses(command: Command): Command {
  return {
    ...command,
    async run(args, env) {
      // These commands resolve paths against the working directory.
      process.chdir(userPath('.'));
      const run = (addresses: Environment) => command.run(args, { ...env, ...addresses });
      const instance = chooseInstance(env);
      const control = await tryConnect(instance.name);
      control?.close();
      const isInCompose = (await readComposeParts(instance)) !== undefined;
      // It must see the issuer and the kernel as the API does.
      if (isInCompose && command.name === 'doctor')
        return spawnCompose(instance, env, ['run', '--rm', '--no-TTY', 'cli', 'doctor', ...args]).exited;
      const needsEngines = command.name === 'restore' && !args.includes('--check');
      return control === undefined && !isInCompose && needsEngines
        ? withStore(instance, env, run)
        : run(chooseAddresses(instance, env, control?.env));
    },
  };
}

/** Runs a command on the engines of an instance that is not running: `up` would write examples first. */
async function withStore(
  instance: Instance,
  env: Environment,
  run: (variables: Environment) => Promise<number>,
): Promise<number> {
  const parts = [...redisParts(instance).map(({ name }) => name), ...instance.nodes];
  const endpoints = toEndpoints(instance, env);
  if (await choosesCompose(instance, endpoints.external, undefined)) {
    await startCompose({ instance, env, services: parts, print: console.error });
    return run(endpointVariables(endpoints)).finally(() => stopCompose(instance, false));
  }
  openToEngines();
  const { startInstance } = await import('../../local/start.ts');
  const { control } = await startInstance({ instance, env, parts, print: console.error });
  try {
    return await run(control.env);
  } finally {
    await control.down();
  }
}
