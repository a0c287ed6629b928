import { expect, test } from 'bun:test';
import { at, toBroker, well } from './pipeline.fixture.ts';
import type { Pipeline } from './reading.ts';
import { listRetries, listStages } from './stages.ts';

const show = (pipeline: Pipeline | undefined) =>
  listStages(pipeline).map(({ value = 'unknown', unit }) => `${value} ${unit}`);

test('the pipeline page shows a figure for each stage', () => {
  const broker = toBroker(-4, {
    search: 1,
    'search.bulk': 2,
    'search.retry.60000': 5,
    'search.retry.1000': 4,
  });
  const pipeline = { ...well, relay: { waiting: 1 }, broker };
  expect(show(pipeline)).toEqual([
    '3 s ago latest write',
    '3,866 recent changes kept',
    '1 change waiting',
    '3 messages waiting',
    '0 variants waiting',
  ]);
  expect(listRetries(pipeline)).toEqual([
    { delay: '1 s', messages: 4 },
    { delay: '1 min', messages: 5 },
  ]);
});

test('an unknown figure is never 0', () => {
  expect(listStages(undefined).map(({ value }) => value)).toEqual(Array(5).fill(undefined));
  const { broker: _, ...beforeAnyRelay } = { ...well, relay: {} };
  expect(show(beforeAnyRelay).slice(2, 4)).toEqual(['unknown changes waiting', 'unknown messages waiting']);
});

test('an old figure, and a pause, say how old they are', () => {
  const pauses = [{ process: 'host:1', part: 'relay', reason: '', since: at(-240), seenAt: at(0) }];
  expect(listStages({ ...well, pauses, broker: toBroker(-45) }).slice(2, 4)).toMatchObject([
    { job: 'Paused for 4 min' },
    { value: '0', unit: 'messages as of 45 s ago', isOld: true },
  ]);
});

test.each([
  [-4, 'Index it · 2 running'],
  [-45, 'Index it'],
])('shows only a recent count of consumers: %d s', (seconds, job) => {
  expect(listStages({ ...well, consumers: { search: 2, observedAt: at(seconds) } }).at(-1)?.job).toBe(job);
});
