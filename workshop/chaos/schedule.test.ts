import { expect, test } from 'bun:test';
import { failureNames } from '../../local/failover.ts';
import { nodes } from '../../local/instance.ts';
import { roleNames } from '../../local/parts.ts';
import {
  listAffectedParts,
  makeSchedule,
  withEmptyRedis,
  withFailovers,
  withSlowEngines,
} from './schedule.ts';

const minuteMs = 60_000;
const seeds = Array.from({ length: 50 }, (_, seed) => seed);

test('the same seed gives the same schedule', () => {
  expect(makeSchedule(7, 3 * minuteMs)).toEqual(makeSchedule(7, 3 * minuteMs));
  expect(makeSchedule(7, 3 * minuteMs)).not.toEqual(makeSchedule(8, 3 * minuteMs));
});

test('faults last until the end, and those of the same part never overlap', () => {
  for (const seed of seeds) {
    const schedule = makeSchedule(seed, 3 * minuteMs);
    expect(schedule.length).toBeGreaterThanOrEqual(15);
    const ends = schedule.map(({ atMs, forMs }) => atMs + forMs);
    expect([ends.at(-1), Math.max(...ends)]).toEqual([3 * minuteMs, 3 * minuteMs]);
    const lastUntilMs = new Map<string, number>();
    for (const planned of makeSchedule(seed, 30 * minuteMs)) {
      for (const part of listAffectedParts(planned)) {
        expect(planned.atMs).toBeGreaterThan(lastUntilMs.get(part) ?? 0);
        lastUntilMs.set(part, planned.atMs + planned.forMs);
      }
    }
  }
});

test('half an hour covers every kind of fault and every part', () => {
  const schedule = makeSchedule(1, 30 * minuteMs);
  const kinds = new Set(schedule.map(({ kind }) => kind));
  expect([...kinds].toSorted()).toEqual(['cut', 'freeze', 'hang', 'kill', 'mute', 'restart', 'wipe']);
  const parts = new Set(schedule.flatMap(listAffectedParts));
  for (const part of [...roleNames, ...nodes, 'rabbitmq', 'redis', 'issuer']) {
    expect(parts).toContain(part);
  }
  const atOnce = schedule.map((planned) => planned.parts.filter((part) => part.startsWith('es')).length);
  expect(new Set(atOnce)).toEqual(new Set([0, 1, 2, 3]));
});

test('wipes Redis once, early, in addition to the other faults', () => {
  const schedule = makeSchedule(7, 3 * minuteMs);
  const wipe = { kind: 'wipe', parts: ['redis'], atMs: 45_000, forMs: 1_000 } as const;
  expect(withEmptyRedis(schedule, 3 * minuteMs)).toEqual(
    [...schedule, wipe].toSorted((a, b) => a.atMs - b.atMs),
  );
});

test('with replicas, Redis has only failovers, each once before any is repeated', () => {
  const lengthMs = failureNames.length * 20_000;
  const schedule = withFailovers(makeSchedule(7, lengthMs), 7, lengthMs);
  const ofRedis = schedule.filter((planned) => listAffectedParts(planned).includes('redis'));
  expect(ofRedis.map(({ from }) => from).toSorted()).toEqual(failureNames.toSorted());
  expect(schedule.length).toBeGreaterThan(ofRedis.length);
});

test('even a short run makes each engine slow before it ends', () => {
  const schedule = withSlowEngines([], minuteMs);
  expect(schedule.flatMap(({ parts }) => parts)).toEqual([...nodes, 'redis', 'rabbitmq']);
  for (const { atMs, forMs } of schedule) expect(atMs + forMs).toBeLessThan(minuteMs);
});
