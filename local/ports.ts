import { ExplainedError } from '../src/lib/explained-error.ts';

/**
 * The ports of an instance, as offsets from its base. The bases avoid the engines' default ports and the kernel's
 * ephemeral ports (from 32768).
 *
 * | instance | base |
 * |---|---|
 * | dev | 17480, or PLANBASE_PORT_BASE |
 * | test | 17580, or PLANBASE_PORT_BASE + 100 |
 */
const offsets = {
  api: 0,
  issuer: 1,
  redis: 2,
  rabbitmq: 3,
  rabbitmqManagement: 4,
  rabbitmqMetrics: 5,
  erlangDistribution: 6,
  epmd: 7,
  page: 8,
  es01Http: 10,
  es02Http: 11,
  es03Http: 12,
  es01Transport: 13,
  es02Transport: 14,
  es03Transport: 15,
  relayHealth: 20,
  searchConsumer1Health: 21,
  searchConsumer2Health: 22,
  historyConsumerHealth: 23,
  api2: 24,
  redis2: 30,
  redis3: 31,
  sentinel1: 32,
  sentinel2: 33,
  sentinel3: 34,
} as const;

const defaultBase = 17_480;
const instanceOffsets = { dev: 0, test: 100 } as const;

/** Instances have separate ports, data and logs, so that they can run at the same time. */
export type InstanceName = keyof typeof instanceOffsets;
export type PortName = keyof typeof offsets;
export type Ports = Readonly<Record<PortName, number>>;

export function isInstanceName(name: string): name is InstanceName {
  return Object.hasOwn(instanceOffsets, name);
}

/**
 * Throws an ExplainedError if the base is invalid.
 *
 * @param given PLANBASE_PORT_BASE
 */
export function choosePorts(instance: InstanceName, given: string | undefined): Ports {
  const base = Number(given ?? defaultBase);
  if (!Number.isInteger(base) || base < 1_024 || base > 65_300) {
    throw new ExplainedError('PLANBASE_PORT_BASE must be a whole number from 1024 to 65300.');
  }
  const entries = Object.entries(offsets).map(([name, offset]) => [
    name,
    base + instanceOffsets[instance] + offset,
  ]);
  // Object.fromEntries loses the type of the keys.
  return Object.fromEntries(entries) as Ports;
}
