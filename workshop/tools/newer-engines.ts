import { delimiter, join } from 'node:path';
import { rabbitmqFolderVariable } from '../../local/engines/rabbitmq.ts';
import { describeUnfitRedis } from '../../local/engines/redis.ts';
import { condaPackages, hasMicromamba } from './conda.ts';
import type { Tool } from './tool.ts';

/** Each is a Redis or Valkey with RabbitMQ 4.2, in the versions of its file in `conda/`. */
export const engineSets = ['redis-8', 'valkey-9'] as const;
export type EngineSet = (typeof engineSets)[number];

/**
 * Engines from conda-forge, which are newer than Debian's. Its variables make the instance and the tests start these:
 * Valkey's package has a `redis-server`, too.
 */
export function newerEngines(name: EngineSet, path = ''): Tool {
  const packages = condaPackages(name, 'prefix');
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

/**
 * A Redis for the tests with Sentinels, if the installed one is too old for those. Without micromamba there is none, and
 * `test/support/group-path.ts` decides what becomes of these tests.
 */
export const groupRedis: Tool = {
  provide: async (surroundings) =>
    hasMicromamba() && describeUnfitRedis(process.env['PATH']) !== undefined
      ? condaPackages('group-redis', 'GROUP_REDIS_PREFIX').provide(surroundings)
      : {},
};
