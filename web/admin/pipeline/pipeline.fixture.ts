import type { Pipeline } from './reading.ts';

/** Returns the time so many seconds after the fixture's noon. */
export const at = (seconds: number): string =>
  new Date(Date.UTC(2026, 11, 1, 12) + seconds * 1_000).toISOString();

export const toNodes = (...areUp: boolean[]) =>
  areUp.map((isUp, index) => ({
    address: `10.0.0.${index + 1}:9200`,
    name: `es0${index + 1}`,
    isUp,
    ...(!isUp && { reason: 'Unable to connect' }),
  }));

export const toBroker = (seconds: number, queues: Record<string, number> = {}) => ({
  observedAt: at(seconds),
  queues: Object.entries({ search: 0, 'search.bulk': 0, ...queues }).map(([name, messages]) => ({
    name,
    messages,
  })),
  deadLetters: 0,
});

/** A pipeline at noon, in which all is well. */
export const well: Pipeline = {
  observedAt: at(0),
  store: { id: 'store' },
  elasticsearch: { nodes: toNodes(true, true, true), health: 'green' },
  search: { pending: 0, failed: 0 },
  history: { pending: 0, failed: 0 },
  stream: { entries: 3_866, bytes: 1_000, limitBytes: 1_000_000, newestAt: at(-3) },
  memory: { usedBytes: 1_000, warnings: [] },
  durability: { evictionPolicy: 'noeviction', appendOnly: true, warnings: [] },
  clock: { offsetSeconds: 0, warnings: [] },
  settings: { warnings: [] },
  relay: { waiting: 0 },
  broker: toBroker(-4),
  deadLetters: { stored: 0, bytes: 0, redriving: 0 },
  pauses: [],
};
