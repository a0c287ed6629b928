import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Print, timed } from '../../src/lib/terminal/print.ts';
import type { Service } from '../endpoints.ts';
import type { Instance } from '../instance.ts';
import type { Part } from '../part.ts';
import { docker, removeContainers } from './docker.ts';
import { nodePart, nodeSettings } from './elasticsearch.ts';
import { rabbitmqConfiguration, rabbitmqParts, rabbitmqPlugins, rabbitmqVariables } from './rabbitmq.ts';
import { redisCommand, redisParts } from './redis.ts';

/*
 * The engines as Docker containers. Each is a part whose process is `docker run` in the foreground, with the network of
 * this machine, so that ports, settings and probes are the same as with packages. Each container has a volume for data.
 */

export type Engine = Exclude<Service, 'issuer'>;

/** Images are large, and some connections slow. */
const pullsWithinMs = 7_200_000;

/** Writes the settings to files, because the image reads only some of them from variables. */
const startRabbitmq = `printf %s "$PLANBASE_CONFIGURATION" > /etc/rabbitmq/conf.d/90-planbase.conf
printf %s "$PLANBASE_PLUGINS" > /etc/rabbitmq/enabled_plugins
exec docker-entrypoint.sh rabbitmq-server`;

/** Makes the parts of each engine, with the same names and ports as with packages. */
export const containerParts: Readonly<Record<Engine, (instance: Instance) => Part[]>> = {
  redis: (instance) =>
    redisParts(instance).map((part) =>
      inContainer(instance, part, {
        image: listImages(instance).redis,
        folder: '/data',
        command: redisCommand(instance, '/data'),
      }),
    ),
  rabbitmq: (instance) =>
    rabbitmqParts(instance).map((part) =>
      inContainer(instance, part, {
        image: listImages(instance).rabbitmq,
        folder: '/var/lib/rabbitmq',
        env: {
          ...rabbitmqVariables(instance),
          PLANBASE_CONFIGURATION: rabbitmqConfiguration(instance),
          PLANBASE_PLUGINS: rabbitmqPlugins,
        },
        options: ['--entrypoint=bash'],
        command: ['-c', startRabbitmq],
      }),
    ),
  elasticsearch(instance) {
    const { ES_HEAP, ES_MEMORY } = readVariables(instance);
    return instance.nodes.map((node) => {
      const settings = { ...nodeSettings(instance, node), 'xpack.security.enabled': false };
      const env = Object.entries(settings).map(([name, value]) => [name, String(value)]);
      return inContainer(instance, nodePart(instance, node), {
        image: listImages(instance).elasticsearch,
        folder: '/usr/share/elasticsearch/data',
        env: { ...Object.fromEntries(env), ES_JAVA_OPTS: `-Xms${ES_HEAP} -Xmx${ES_HEAP}` },
        // On a busy machine, Redis and the API go first, because clients wait for them.
        options: [`--memory=${ES_MEMORY}`, '--cpu-shares=512'],
      });
    });
  },
};

/** Pulls missing images of engines that are not external. Throws an ExplainedError if that fails. */
export async function pullImages(
  instance: Instance,
  external: ReadonlySet<Service>,
  print: Print,
  signal?: AbortSignal,
): Promise<void> {
  // Object.entries loses the type of the keys.
  for (const [engine, image] of Object.entries(listImages(instance)) as [Engine, string][]) {
    if (external.has(engine) || (await docker(['images', '--quiet', image])) !== '') continue;
    const pull = () => docker(['pull', image], { signal, showsOutput: true, timeoutMs: pullsWithinMs });
    await timed(print, `Pulling ${image}`, pull);
  }
}

/**
 * Removes the containers of an instance, and with `data` their volumes. If Docker does not respond, prints that they
 * may remain.
 */
export async function removeContainersOf(instance: Instance, data: boolean, print: Print): Promise<void> {
  const names = ['redis', 'rabbitmq', ...instance.nodes].map((part) => containerName(instance, part));
  try {
    await removeContainers(names);
    if (data) await docker(['volume', 'rm', '--force', ...names]);
  } catch (error) {
    if (!(error instanceof ExplainedError)) throw error;
    print(`${error.message}\nThese containers and their volumes may remain: ${names.join(', ')}`);
  }
}

interface ContainerSettings {
  readonly image: string;
  /** Path of the data in the container. */
  readonly folder: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly options?: readonly string[];
  readonly command?: readonly string[];
}

function inContainer(instance: Instance, part: Part, settings: ContainerSettings): Part {
  const { image, folder, env = {}, options = [], command = [] } = settings;
  const name = containerName(instance, part.name);
  return {
    ...part,
    container: name,
    command: [
      'docker',
      'run',
      '--rm',
      '--pull=never',
      '--network=host',
      `--name=${name}`,
      // The supervisor logs the output.
      '--log-driver=none',
      `--volume=${name}:${folder}`,
      // Pass only names here: other users can read the command line.
      ...Object.keys(env).map((variable) => `--env=${variable}`),
      ...options,
      image,
      ...command,
    ],
    env,
    // If its client was killed, an earlier container still runs.
    prepare: () => removeContainers([name]),
  };
}

/** Returns a name that is unique on this machine, for the container and its volume. */
export function containerName(instance: Instance, part: string): string {
  const hash = createHash('sha256').update(instance.folder).digest('hex').slice(0, 8);
  return `planbase-${instance.name}-${hash}-${part}`;
}

function listImages(instance: Instance): Readonly<Record<Engine, string>> {
  const { REDIS_VERSION, RABBITMQ_VERSION, ELASTIC_VERSION } = readVariables(instance);
  return {
    redis: `redis:${REDIS_VERSION}`,
    rabbitmq: `rabbitmq:${RABBITMQ_VERSION}-management`,
    elasticsearch: `docker.elastic.co/elasticsearch/elasticsearch:${ELASTIC_VERSION}`,
  };
}

/** Returns the variables of compose/.env. Those of the environment take precedence, as with `docker compose`. */
function readVariables({ root }: Instance): Readonly<Record<string, string | undefined>> {
  return { ...parseEnv(readFileSync(join(root, 'compose', '.env'), 'utf8')), ...process.env };
}
