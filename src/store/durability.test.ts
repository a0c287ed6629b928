import { expect, test } from 'bun:test';
import { describeReliance, listRisks, listWarnings, unknownDurability } from './durability.ts';
import { toService } from './managed-service.ts';

const replicas = { required: 1, known: 1, backlogBytes: 2 ** 28, hasMinimum: false };

test.each([
  ['Amazon MemoryDB', true, undefined, 'transaction log', []],
  ['Amazon ElastiCache', true, undefined, 'EffectiveDurability', []],
  ['Amazon ElastiCache', true, replicas, undefined, [unknownDurability]],
  ['Amazon ElastiCache', false, undefined, undefined, [unknownDurability]],
  ['Linux 6.1.0 x86_64', true, replicas, undefined, []],
])(
  'without an append-only file, says what keeps the writes of %s (%#)',
  (os, isCluster, waited, reliance, warnings) => {
    const durability = {
      service: toService(os),
      isCluster,
      isAppendOnly: false,
      hasMemoryLimit: true,
      replicas: waited,
    };
    expect(describeReliance(durability)).toEqual(reliance && expect.stringContaining(reliance));
    expect(listWarnings(durability)).toEqual(warnings);
  },
);

test('each risk has the settings that end it, even if its text does not spell them out', () => {
  const durability = {
    isAppendOnly: true,
    fsync: undefined,
    hasMemoryLimit: false,
    replicas: { ...replicas, backlogBytes: 1, hasMinimum: true },
  };
  expect(listRisks(durability).flatMap(({ settings }) => settings)).toEqual([
    ['appendfsync', 'always'],
    ['maxmemory'],
    ['repl-backlog-size', '256mb'],
    ['min-replicas-to-write', '0'],
  ]);
});
