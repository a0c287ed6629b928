import { sentinels } from '../src/config/fields.ts';
import { settings } from '../src/config/settings.ts';
import { isProduction } from '../src/lib/terminal/program.ts';
import type { RedisAddress } from '../src/store/connection.ts';
import type { Environment, Instance } from './instance.ts';
import { rabbitmqPassword } from './secrets.ts';

/** Services that an instance either starts itself or uses as external ones. */
export type Service = 'redis' | 'rabbitmq' | 'elasticsearch' | 'issuer';

/** The addresses of an instance. */
export interface Endpoints {
  readonly apiUrl: string;
  readonly redisUrl: string;
  /** Addresses of the Sentinels, if Redis has replicas. */
  readonly redisSentinels: string | undefined;
  readonly rabbitmqUrl: string;
  /** With user and password; undefined for an external RabbitMQ without a management URL. */
  readonly rabbitmqManagementUrl: string | undefined;
  readonly elasticsearchUrls: readonly string[];
  readonly authIssuer: string;
  /** ./dev never starts, stops or purges these. */
  readonly external: ReadonlySet<Service>;
}

/** The variable that makes each service external. */
export const variables: Readonly<Record<Service, string>> = {
  redis: 'REDIS_URL',
  rabbitmq: 'RABBITMQ_URL',
  elasticsearch: 'ELASTICSEARCH_URLS',
  issuer: 'AUTH_ISSUER',
};

/** `./dev test --elasticsearch` sets this to the only external service that the test instance may use. */
export const testElasticsearchVariable = 'PLANBASE_TEST_ELASTICSEARCH';

/** Returns the addresses of external services from the environment, and of all others on the instance's ports. */
export function toEndpoints(instance: Instance, env: Environment): Endpoints {
  // Tests stop, kill and wipe engines, so they must never use those that the usual variables name.
  const given: Environment =
    instance.name === 'test'
      ? { ELASTICSEARCH_URLS: env[testElasticsearchVariable] }
      : withoutOwnAddresses(instance, env);
  const { ports } = instance;
  const local = (port: number) => `127.0.0.1:${port}`;
  const rabbitmqUser = () => `planbase:${rabbitmqPassword(instance)}`;
  const services = Object.keys(variables) as Service[]; // keys widens to string
  return {
    apiUrl: isProduction ? configuredApiUrl(env) : `http://${local(ports.api)}`,
    redisUrl: given['REDIS_URL'] || `redis://${local(ports.redis)}`,
    redisSentinels:
      instance.hasReplicas && !given['REDIS_URL']
        ? [ports.sentinel1, ports.sentinel2, ports.sentinel3].map(local).join()
        : undefined,
    rabbitmqUrl: given['RABBITMQ_URL'] || `amqp://${rabbitmqUser()}@${local(ports.rabbitmq)}/`,
    rabbitmqManagementUrl: given['RABBITMQ_URL']
      ? given['RABBITMQ_MANAGEMENT_URL']
      : `http://${rabbitmqUser()}@${local(ports.rabbitmqManagement)}`,
    elasticsearchUrls: given['ELASTICSEARCH_URLS']
      ? given['ELASTICSEARCH_URLS'].split(',').filter(Boolean)
      : instance.nodes.map((node) => `http://${local(ports[`${node}Http` as const])}`),
    authIssuer: given['AUTH_ISSUER'] || `http://${local(ports.issuer)}`,
    external: new Set(services.filter((service) => Boolean(given[variables[service]]))),
  };
}

/** Returns API_URL, or the address at which the settings make an API on this machine listen. */
function configuredApiUrl(env: Environment): string {
  if (env['API_URL']) return env['API_URL'];
  const host = env['API_HOST'] || '127.0.0.1';
  const reachable = host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host;
  const port = env['API_PORT'] || settings.apiPort.fallback;
  return `http://${reachable.includes(':') ? `[${reachable}]` : reachable}:${port}`;
}

/** Removes the variables whose value is an address of the instance itself, as ./dev env prints it. */
function withoutOwnAddresses({ ports }: Instance, env: Environment): Environment {
  if (isProduction) return env;
  const own = new Set(Object.values(ports).map((port) => `127.0.0.1:${port}`));
  const isOwn = (urls = '') => urls.split(',').every((url) => own.has(URL.parse(url)?.host ?? ''));
  const names = Object.values(variables).filter((name) => isOwn(env[name]));
  return { ...env, ...Object.fromEntries(names.map((name) => [name, undefined])) };
}

/** Returns the address of Redis for `openStore`. */
export function toRedisAddress({
  redisUrl,
  redisSentinels,
}: Pick<Endpoints, 'redisUrl' | 'redisSentinels'>): RedisAddress {
  return {
    redisUrl,
    ...(redisSentinels && { redisSentinels: sentinels.parse(redisSentinels), redisSentinelName: 'planbase' }),
  };
}

/** The endpoints as environment variables, for ./dev env, the roles and the tests. */
export function endpointVariables(endpoints: Endpoints): Record<string, string> {
  return {
    API_URL: endpoints.apiUrl,
    REDIS_URL: endpoints.redisUrl,
    ...(endpoints.redisSentinels && { REDIS_SENTINELS: endpoints.redisSentinels }),
    RABBITMQ_URL: endpoints.rabbitmqUrl,
    ...(endpoints.rabbitmqManagementUrl && { RABBITMQ_MANAGEMENT_URL: endpoints.rabbitmqManagementUrl }),
    ELASTICSEARCH_URLS: endpoints.elasticsearchUrls.join(','),
    AUTH_ISSUER: endpoints.authIssuer,
  };
}

/** Returns the addresses of the running instance, unless the environment names other engines. */
export function chooseAddresses(
  instance: Instance,
  env: Environment,
  running: Environment | undefined,
): Environment {
  const endpoints = toEndpoints(instance, env);
  const namesEngines = [...endpoints.external].some((service) => service !== 'issuer');
  return running === undefined || namesEngines ? endpointVariables(endpoints) : running;
}
