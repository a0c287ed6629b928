import { expect, test } from 'bun:test';
import { pino } from 'pino';
import { openSearch } from '../../src/es/client.ts';
import { Mappings } from '../../src/es/mappings.ts';
import { WorkGate } from '../../src/lib/work-gate.ts';
import { runRebuildController } from '../../src/maintenance/rebuild/rebuild-controller.ts';
import { Names } from '../../src/names.ts';
import { unique } from '../support/plans.ts';
import { freePort, startRedis } from '../support/redis.ts';

test('nobody is told to rebuild an index that is about to be created', async () => {
  const names = new Names(`test-${unique()}`);
  const { store, stop } = await startRedis(freePort(), names);
  const search = openSearch((process.env['ELASTICSEARCH_URLS'] ?? '').split(','), 30_000, names);
  const lines: string[] = [];
  const versionGate = new WorkGate();
  versionGate.set(true);
  const stopping = new AbortController();
  await store.redis.hset(names.state, 'live', `${names.plans}-1`);
  const running = runRebuildController(
    {
      store,
      search,
      versionGate,
      name: 'test',
      leaseMs: 1_000,
      indexShards: 1,
      mappings: new Mappings(search),
      outdatedIndex: 'wait',
      sweepEveryMs: 100,
      logger: pino({}, { write: (line: string) => void lines.push(line) }),
    },
    stopping.signal,
  );
  await Bun.sleep(2_500);
  expect(versionGate.isOpen).toBe(false);
  expect(lines).toEqual([]);
  stopping.abort();
  await running;
  await search.close();
  await stop();
});
