import { connect } from '../local/control.ts';
import { toRedisAddress } from '../local/endpoints.ts';
import { beginFailure, failureNames } from '../local/failover.ts';
import { openInstance } from '../local/instance.ts';
import { table } from '../local/print.ts';
import { redisServers, untilWhole } from '../local/replicas.ts';
import { createLogger } from '../src/lib/log.ts';
import { commit } from '../src/store/commit.ts';
import { closeStore, openStore, type Store, untilReady } from '../src/store/connection.ts';
import type { Bench } from './bench.ts';
import { median } from './harness/statistics.ts';

const writers = 8;
const writeEveryMs = 4;
const deadlineMs = 5_000;
const caller = { org: undefined, all: true };

/** Measures how long failovers interrupt writes, and looks for every confirmed write afterwards. */
export const failoverBench: Bench = {
  name: 'failover',
  about: 'failovers of Redis during writes: how long writes stop, and whether a confirmed one is lost',
  parts: [...redisServers, 'sentinel-1', 'sentinel-2', 'sentinel-3'],
  hasReplicas: true,
  async run({ redisUrl, env, turns, started }) {
    const instance = openInstance('test', process.env);
    const control = await connect('test');
    started.defer(async () => control.close());
    await untilWhole(instance);
    const address = toRedisAddress({ redisUrl, redisSentinels: env['REDIS_SENTINELS'] });
    const store = openStore(address, createLogger('bench', 'silent'));
    started.defer(async () => closeStore(store));
    await untilReady(store.redis, deadlineMs);

    const load = startLoad(store);
    const stopsMs = new Map<string, number[]>();
    for (let turn = 0; turn < turns; turn++) {
      for (const name of failureNames) {
        await load.longestPauseMs();
        const end = await beginFailure({ instance, control }, name);
        // A former primary that is back must not confirm writes either.
        await Bun.sleep(1_000);
        await end();
        stopsMs.set(name, [...(stopsMs.get(name) ?? []), await load.longestPauseMs()]);
      }
    }
    const confirmed = await load.finish();
    const stored = new Set(await store.redis.zrange(store.names.key('plans'), '0', '-1'));
    return [
      table([
        ['Writes stop for, in s', 'median', 'longest'],
        ...[...stopsMs].map(([name, values]) => [
          name,
          toSeconds(median(values)),
          toSeconds(Math.max(...values)),
        ]),
      ]),
      table([
        ['confirmed writes', confirmed.length],
        ['of these, lost', confirmed.filter((plan) => !stored.has(plan)).length],
      ]),
    ].join('\n\n');
  },
};

const toSeconds = (ms: number): string => (ms / 1_000).toFixed(1);

/** Creates plans until `finish`, which returns the confirmed ones. */
function startLoad(store: Store) {
  let isOver = false;
  const confirmed: string[] = [];
  let [lastMs, pauseMs] = [performance.now(), 0];
  const write = async (writer: number) => {
    for (let i = 0; !isOver; i++) {
      const plan = `plan-${writer}-${i}`;
      const document = { org: 'o', objects: [plan], body: '{}', caller, actor: 'bench', trace: '' };
      const outcome = await commit(store, { operation: 'create', plan, ...document }, deadlineMs).catch(
        () => undefined,
      );
      if (outcome?.outcome === 'committed') {
        confirmed.push(plan);
        pauseMs = Math.max(pauseMs, performance.now() - lastMs);
        lastMs = performance.now();
      }
      await Bun.sleep(writeEveryMs);
    }
  };
  const running = Promise.all(Array.from({ length: writers }, (_, i) => write(i)));
  return {
    /** Waits for the next confirmed write. Returns the longest time without one since the last call. */
    async longestPauseMs(): Promise<number> {
      for (const sinceMs = performance.now(); lastMs < sinceMs; ) await Bun.sleep(writeEveryMs);
      const longest = pauseMs;
      pauseMs = 0;
      return longest;
    },
    async finish(): Promise<readonly string[]> {
      isOver = true;
      await running;
      return confirmed;
    },
  };
}
