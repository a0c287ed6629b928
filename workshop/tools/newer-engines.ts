import { delimiter, join } from 'node:path';
import { CliError } from '../../local/cli-error.ts';
import { rabbitmqFolderVariable } from '../../local/engines/rabbitmq.ts';
import { runCommand } from '../../local/run-command.ts';
import { cachedTool, type Tool } from './tool.ts';

/** Each is a Redis or Valkey with RabbitMQ 4.2, in the versions of its file in `conda/`. */
export const engineSets = ['redis-8', 'valkey-9'] as const;
export type EngineSet = (typeof engineSets)[number];

/**
 * Engines from conda-forge, which are newer than Debian's. Its variables make the instance and the tests start these:
 * Valkey's package has a `redis-server`, too.
 */
export function newerEngines(name: EngineSet, path = ''): Tool {
  const file = join(import.meta.dir, 'conda', `${name}.yml`);
  const packages = cachedTool({
    name,
    lockFiles: [file],
    variable: 'prefix',
    path: 'packages',
    async fill(folder, { signal }) {
      if (Bun.which('micromamba') === null) {
        throw new CliError(`The engines ${name} come from conda-forge. Put micromamba on the PATH.`);
      }
      const prefix = join(folder, 'packages');
      await runCommand(['micromamba', 'create', '--yes', '--quiet', '--prefix', prefix, '--file', file], {
        signal,
        failure: `micromamba could not install ${name}:`,
      });
    },
  });
  return {
    async provide(surroundings) {
      const { prefix = '' } = await packages.provide(surroundings);
      return {
        PATH: join(prefix, 'bin') + delimiter + path,
        [rabbitmqFolderVariable]: join(prefix, 'lib', 'rabbitmq', 'sbin'),
      };
    },
  };
}
