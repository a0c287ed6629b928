/**
 * Calls `docker compose` for an instance that runs in `compose/` as a whole, Planbase included. Docker takes the place of
 * the supervisor. Nothing in this folder may use what only Linux has.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { Names } from '../../src/names.ts';
import { toEndpoints } from '../endpoints.ts';
import { containerName } from '../engines/containers.ts';
import { docker } from '../engines/docker.ts';
import type { Environment, Instance } from '../instance.ts';
import { composeSecretFolder } from './secrets.ts';

export const projectName = (instance: Instance): string => containerName(instance, 'compose');

/** Starts a command whose output goes to the user. */
export function spawnCompose(
  instance: Instance,
  env: Environment,
  args: readonly string[],
  signal?: AbortSignal,
) {
  return Bun.spawn(['docker', ...toArguments(instance), ...args], {
    env: toVariables(instance, env),
    stdio: ['ignore', 'inherit', 'inherit'],
    ...(signal && { signal }),
  });
}

/** Runs a command whose output goes to the user. Throws an ExplainedError if it fails. */
export async function runCompose(
  instance: Instance,
  env: Environment,
  args: readonly string[],
  signal?: AbortSignal,
): Promise<void> {
  const code = await spawnCompose(instance, env, args, signal).exited;
  signal?.throwIfAborted();
  if (code !== 0) throw new ExplainedError(`docker compose ${args[0]} failed, for the reason above.`);
}

/** Returns the IDs of the instance's containers, also of those that have ended. */
export async function listContainers(instance: Instance): Promise<string[]> {
  const labels = [`project=${projectName(instance)}`, 'oneoff=False'];
  const filters = labels.map((label) => `--filter=label=com.docker.compose.${label}`);
  return (await docker(['ps', '--all', '--quiet', ...filters])).split('\n').filter(Boolean);
}

function toArguments(instance: Instance): string[] {
  const files = ['es-cluster.yml', 'compose.yml', 'dev-issuer.yml', 'dev.yml', 'dev.override.yml']
    .map((name) => join(instance.root, 'compose', name))
    .filter((path) => existsSync(path));
  return ['compose', '--project-name', projectName(instance), ...files.flatMap((path) => ['--file', path])];
}

/** These take precedence over compose/.env, which may be set up for another installation. */
function toVariables(instance: Instance, env: Environment): Environment {
  const addresses = Object.entries(instance.ports).map(([name, port]) => [
    `DEV_${name}`,
    `127.0.0.1:${port}`,
  ]);
  return {
    ...env,
    ...Object.fromEntries(addresses),
    ...(!toEndpoints(instance, env).external.has('issuer') && {
      AUTH_ISSUER: 'http://issuer:9000',
      AUTH_HTTP_ISSUER: 'allow',
      AUTH_AUDIENCE: 'planbase',
    }),
    API_ADDRESS: `127.0.0.1:${instance.ports.api}`,
    DEV_SECRETS: composeSecretFolder(instance),
    NAME_PREFIX: new Names(env['NAME_PREFIX'] || undefined).scope,
    PLANBASE_VERSION: 'dev',
  };
}
