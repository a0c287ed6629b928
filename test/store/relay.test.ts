import { expect, test } from 'bun:test';
import { relay } from '../../src/consumers/relay/relay.ts';
import { Metrics } from '../../src/metrics/metrics.ts';
import { measurePauses } from '../../src/metrics/pauses.ts';
import { measureRelay } from '../../src/metrics/relay.ts';
import { openBlocking } from '../../src/store/connection.ts';
import { ensureGroup, group, readNew } from '../../src/store/indexing/changes.ts';
import { readPauses } from '../../src/store/indexing/pauses.ts';
import { atEnd } from '../support/at-end.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { redis, store, create } = await startStore();

const untilPaused = (beginning: string) =>
  until(`the reason of a pause begins with "${beginning}"`, 20_000, async () =>
    (await readPauses(store)).some(({ reason }) => reason.startsWith(beginning)),
  );

/** Runs a relay whose broker only publishes. It is stopped `atEnd`. */
function startRelay(publish: (plans: string[]) => Promise<void>, takeOverAfterMs = 600_000) {
  const blocking = openBlocking(redis.url, store.logger);
  const broker = {
    publish: (_publication, content) => publish((content.changes ?? [content]).map(({ plan }) => plan)),
  };
  const takenOver: number[] = [];
  const metrics = new Metrics();
  const relaying = {
    ...measureRelay(metrics, Date.now),
    recordTakeover: (changes: number) => void takenOver.push(changes),
  };
  const stop = new AbortController();
  const running = relay(
    {
      store,
      blocking,
      broker,
      relaying,
      name: 'relay',
      logger: store.logger,
      pauses: measurePauses(metrics),
      streamKeepMs: 60_000,
      streamBytes: 100_000_000,
      takeOverAfterMs,
    },
    stop.signal,
  );
  atEnd(() => {
    stop.abort();
    blocking.disconnect();
    return running;
  });
  return { blocking, takenOver };
}

/** Returns the revisions that a relay has read and not acknowledged. Another relay would announce them again. */
async function listHeld(): Promise<string[]> {
  const held = await store.redis.xpending(store.names.changes, group, '-', '+', 10);
  return held.map(([id]) => id.replace('-0', ''));
}

test('a relay names the engine that fails, and does not take over its own changes during an outage', async () => {
  let isReachable = false;
  const announced: string[] = [];
  const { blocking, takenOver } = startRelay(async (plans) => {
    if (!isReachable) throw new Error('unreachable');
    announced.push(...plans);
  }, 100);
  await create('p');
  await Bun.sleep(700);
  await untilPaused('RabbitMQ: unreachable');
  isReachable = true;
  await until('the plan is announced', 20_000, async () => announced.length > 0);
  const rounds = takenOver.length;
  await until('it looks for changes to take over', 20_000, async () => takenOver.length > rounds);
  blocking.disconnect();
  await untilPaused('Redis');
  expect(announced).toEqual(['p']);
  expect(takenOver.filter((changes) => changes > 0)).toEqual([]);
});

test('a relay holds on to the one message of three that the broker has not confirmed, and repeats only that', async () => {
  // Each of these plans is large enough for a message of its own.
  const body = JSON.stringify('x'.repeat(600_000));
  const [, middle] = [await create('a', { body }), await create('b', { body }), await create('c', { body })];
  let isRefusing = true;
  const confirmed: string[] = [];
  startRelay(async (plans) => {
    if (isRefusing && plans.includes('b')) throw new Error('not confirmed');
    confirmed.push(...plans);
  });
  await untilPaused('RabbitMQ: not confirmed');
  expect(await listHeld()).toEqual([middle]);
  isRefusing = false;
  await until('all changes are acknowledged', 20_000, async () => (await listHeld()).length === 0);
  expect(confirmed).toEqual(['a', 'c', 'b']);
});

test('a relay takes over the changes that a dead one has held for too long', async () => {
  const [abandoned, recent] = [await create('abandoned'), await create('recent')];
  await ensureGroup(store);
  await readNew(store, store.redis, 'dead', 10, 10);
  await store.redis.xclaim(store.names.changes, group, 'dead', 0, `${abandoned}-0`, 'IDLE', 600_001);
  await create('new');
  const confirmed: string[] = [];
  startRelay(async (plans) => void confirmed.push(...plans), 600_000);
  await until('the new plan is announced', 20_000, async () => confirmed.includes('new'));
  expect(confirmed).toEqual(['abandoned', 'new']);
  expect(await listHeld()).toContain(recent);
});
