import { expect, test } from 'bun:test';
import { StallReporter } from '../../src/consumers/stall-reporter.ts';
import { Metrics } from '../../src/metrics/metrics.ts';
import { measurePauses } from '../../src/metrics/pauses.ts';
import { forgetPauses, notePause, pauseLastsMs, readPauses } from '../../src/store/indexing/pauses.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store } = await startStore();

test('reports a pause until it ends', async () => {
  const parts = { store, logger: store.logger, pauses: measurePauses(new Metrics()) };
  const reporter = new StallReporter(parts, 'part');
  const sinceMs = Date.now();
  reporter.begin('one');
  const begunByMs = Date.now();
  reporter.begin('two');
  await until('the pause is reported', 20_000, async () => (await readPauses(store)).length === 1);
  const [pause] = await readPauses(store);
  expect(pause).toMatchObject({ part: 'part', process: expect.stringMatching(/:[0-9]+$/) });
  // It is converted to the clock of Redis, whose offset is an estimate.
  expect(pause?.sinceMs).toBeWithin(sinceMs - 1_000, begunByMs + 1_000);
  await reporter.end();
  expect(await readPauses(store)).toEqual([]);
});

test('removes the pause of a dead process', async () => {
  const pause = { part: 'relay', reason: 'away', sinceMs: Date.now() };
  const earlier = { ...store, clockOffsetMs: -2 * pauseLastsMs };
  await notePause(earlier, { ...pause, process: 'dead' });
  await notePause(store, { ...pause, process: 'alive' });
  expect((await readPauses(store)).map(({ process }) => process)).toEqual(['alive']);
  await forgetPauses(store);
  expect(await store.redis.hkeys('{planbase}:pauses')).toEqual(['alive relay']);
});
