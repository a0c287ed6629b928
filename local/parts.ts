import { join } from 'node:path';
import { toCollectorVariables } from '../src/config/collector.ts';
import { type Endpoints, endpointVariables } from './endpoints.ts';
import { containerParts } from './engines/containers.ts';
import { nodePart } from './engines/elasticsearch.ts';
import { readEngineKind } from './engines/engine-kind.ts';
import { rabbitmqParts } from './engines/rabbitmq.ts';
import { redisParts } from './engines/redis.ts';
import type { Instance } from './instance.ts';
import { answersOk, type Part } from './part.ts';
import type { PortName } from './ports.ts';
import { withPriorityOf } from './proc/priority.ts';
import { readRoleVariables } from './role-variables.ts';

/** A process of Planbase, named after its role. */
interface Role {
  readonly name: string;
  readonly port: PortName;
  readonly spare?: true;
}

const roles: readonly Role[] = [
  { name: 'api', port: 'api' },
  { name: 'api-2', port: 'api2', spare: true },
  { name: 'relay', port: 'relayHealth' },
  { name: 'search-consumer-1', port: 'searchConsumer1Health' },
  { name: 'search-consumer-2', port: 'searchConsumer2Health' },
  { name: 'history-consumer', port: 'historyConsumerHealth' },
];

export const roleNames = roles.map(({ name }) => name);

const packageParts: typeof containerParts = {
  redis: redisParts,
  rabbitmq: rabbitmqParts,
  elasticsearch: (instance) => instance.nodes.map((node) => nodePart(instance, node)),
};

/** Returns all parts of an instance, without external services, in the order of ./dev status. */
export function makeParts(instance: Instance, endpoints: Endpoints): Part[] {
  const { external } = endpoints;
  const make = readEngineKind(instance) === 'containers' ? containerParts : packageParts;
  const engines = [
    ...(external.has('redis') ? [] : make.redis(instance)),
    ...(external.has('rabbitmq') ? [] : make.rabbitmq(instance)),
    ...(external.has('elasticsearch') ? [] : make.elasticsearch(instance)),
    ...(external.has('issuer') ? [] : [issuerPart(instance)]),
  ];
  const needs = engines.map((part) => part.name);
  return [...engines, ...roles.map((role) => rolePart(instance, endpoints, needs, role))];
}

function issuerPart({ name, ports, root }: Instance): Part {
  const metadata = `http://127.0.0.1:${ports.issuer}/.well-known/openid-configuration`;
  return {
    name: 'issuer',
    kind: 'issuer',
    ports: ['issuer'],
    command: [process.execPath, join(root, 'local', 'issuer.ts'), name],
    readyWithinMs: 20_000,
    stopWithinMs: 5_000,
    probe: (signal) => answersOk(metadata, signal),
  };
}

function rolePart(
  instance: Instance,
  endpoints: Endpoints,
  needs: readonly string[],
  { name, port: portName, spare }: Role,
): Part {
  const port = instance.ports[portName];
  const role = name.replace(/-\d$/, '');
  const command = [process.execPath, join(instance.root, 'src', 'main.ts'), role];
  return {
    name,
    kind: 'role',
    needs,
    ports: [portName],
    ...(spare && { spare }),
    command: withPriorityOf(role, command),
    env: {
      ...endpointVariables(endpoints),
      ...(!endpoints.external.has('issuer') && { AUTH_AUDIENCE: 'planbase' }),
      API_HOST: '127.0.0.1',
      API_PORT: String(port),
      HEALTH_PORT: String(port),
      ...toCollectorVariables(role),
      // All processes of an instance have the same version.
      OUTDATED_INDEX: 'rebuild',
      // On one machine, replicas protect against little, and indexing takes the CPU from an import.
      ...(!endpoints.external.has('elasticsearch') && {
        DROP_REPLICAS_AT: process.env['DROP_REPLICAS_AT'] ?? '1000',
      }),
      LOG_LEVEL: process.env['LOG_LEVEL'] ?? 'info',
      NODE_ENV: process.env['NODE_ENV'] ?? 'production',
      ...readRoleVariables(name, process.env),
    },
    readyWithinMs: 60_000,
    // A role completes its work in flight within 10 s.
    stopWithinMs: 12_000,
    probe: (signal) => answersOk(`http://127.0.0.1:${port}/readyz`, signal),
  };
}
