import { table } from '../local/print.ts';
import { toDocument } from '../src/handlers/plan-document.ts';
import { createLogger } from '../src/lib/log.ts';
import { type CommitRequest, commit } from '../src/store/commit.ts';
import {
  type Blocking,
  closeStore,
  openBlocking,
  openStore,
  type Store,
  untilReady,
} from '../src/store/connection.ts';
import { Feed } from '../src/store/feed/feed.ts';
import { acknowledge, ensureGroup, readNew, trim } from '../src/store/indexing/changes.ts';
import { claimRevisions, markHistory } from '../src/store/indexing/history.ts';
import { replaceLive } from '../src/store/indexing/index-loss.ts';
import { mark, readPresent } from '../src/store/indexing/projection.ts';
import { readIndexing, readPlan } from '../src/store/reads.ts';
import { largePlan, planNumber } from '../test/support/plans.ts';
import type { Bench } from './bench.ts';
import { median } from './harness/statistics.ts';

type Plan = Parameters<typeof toDocument>[0];

/** Plans of one size, which pass through all steps in batches. */
interface Size {
  readonly name: string;
  readonly plansInBatch: number;
  readonly batches: number;
  /** Different versions have the same objectId, but no other object in common. */
  make(number: number, version: number): Plan;
}

const sizes: readonly Size[] = [
  {
    name: 'plan of 8 objects',
    plansInBatch: 250,
    batches: 20,
    make: (number, version) =>
      ({ ...planNumber(`${number}-${version}`), objectId: `small-${number}` }) as Plan,
  },
  {
    // 1 000 services, 3 002 objects and nearly 1 MB.
    name: 'largest plan',
    plansInBatch: 1,
    batches: 20,
    make(number, generation) {
      const size = { services: 1_000, bytes: 1_040_000 };
      return largePlan({ objectId: `large-${number}`, generation, ...size }) as Plan;
    },
  },
];

const caller = { org: undefined, all: true };
const deadlineMs = 10_000;
const maxBytes = Number.MAX_SAFE_INTEGER;
const feedPage = { changes: 128, bytes: 262_144 };

/** Measures the Redis functions that run for every write, read or batch, through the code that calls them. */
export const functionsBench: Bench = {
  name: 'functions',
  about: 'CPU of Redis for each step that a write takes there, for small plans and the largest one',
  parts: ['redis'],
  async run({ redisUrl, started }) {
    const logger = createLogger('bench', 'warn');
    const [store, blocking] = [openStore(redisUrl, logger), openBlocking(redisUrl, logger)];
    started.defer(async () => {
      closeStore(store);
      blocking.disconnect();
    });
    await Promise.all([untilReady(store.redis, deadlineMs), untilReady(blocking, deadlineMs)]);
    await ensureGroup(store);
    await replaceLive(store, {}, []);
    const columns: Map<string, number[]>[] = [];
    for (const size of sizes) {
      const column = new Map<string, number[]>();
      columns.push(column);
      const measure: Measure = async (step, work) => {
        const beforeUs = await readCpuUs(store);
        const result = await work();
        const us = ((await readCpuUs(store)) - beforeUs) / size.plansInBatch;
        column.set(step, [...(column.get(step) ?? []), us]);
        return result;
      };
      for (let batch = 0; batch < size.batches; batch++) {
        await runBatch(store, blocking, size, batch, measure);
      }
    }
    const names = [...(columns[0]?.keys() ?? [])];
    return table([
      ['CPU of Redis in µs for each', ...sizes.map(({ name }) => name)],
      ...names.map((name) => [name, ...columns.map((column) => median(column.get(name) ?? []).toFixed(0))]),
    ]);
  },
};

/** Returns the CPU time of Redis' main thread in microseconds: meanwhile, Redis serves nobody else. */
async function readCpuUs({ redis }: Store): Promise<number> {
  const seconds = (await redis.info('cpu')).matchAll(/^used_cpu_(?:sys|user)_main_thread:([0-9.]+)/gm);
  return Array.from(seconds).reduce((sum, [, value]) => sum + Number(value) * 1_000_000, 0);
}

/** Calls `work`, and measures it as this step. */
type Measure = <Result>(step: string, work: () => Promise<Result>) => Promise<Result>;

/**
 * Takes all steps for a batch, in the order in which API, relay and consumers take them. Every other batch is deleted,
 * so that the store grows.
 */
async function runBatch(
  store: Store,
  blocking: Blocking,
  { make, plansInBatch }: Size,
  batch: number,
  measure: Measure,
): Promise<void> {
  const numbers = Array.from({ length: plansInBatch }, (_, i) => batch * plansInBatch + i);
  const plans = numbers.map((number) => make(number, 0).objectId);
  const commitAll = (toRequest: (plan: string, number: number) => CommitRequest) => async () => {
    const outcomes = await Promise.all(
      plans.map((plan, i) => commit(store, toRequest(plan, numbers[i] ?? 0), deadlineMs)),
    );
    const failed = outcomes.find(({ outcome }) => outcome !== 'committed');
    if (failed !== undefined) throw new Error(`a commit failed: ${failed.outcome}`);
  };
  const toWrite = (plan: string, number: number, version: number) => {
    const { org, objects, body } = toDocument(make(number, version));
    return { plan, org, objects, body, caller, actor: 'bench', trace: '' };
  };
  await measure(
    'commit: create',
    commitAll((plan, number) => ({ ...toWrite(plan, number, 1), operation: 'create' })),
  );
  await measure(
    'commit: replace all objects',
    commitAll((plan, number) => ({ ...toWrite(plan, number, 2), operation: 'replace', upsert: true })),
  );
  await measure('read_plan', () => Promise.all(plans.map((plan) => readPlan(store, caller, plan))));
  await measure('indexing', () => Promise.all(plans.map((plan) => readIndexing(store, caller, plan))));

  const project = async (measure: Measure) => {
    const changes = await measure('relay: XREADGROUP', () =>
      readNew(store, blocking, 'bench', 2 * plans.length, 1_000),
    );
    await measure('announced', () => acknowledge(store, changes, performance.now()));
    const position = Number(changes[0]?.revision);
    await measure('feed_page', () => new Feed(store, 0).read(caller, position, feedPage));
    const requests = plans.map((plan) => ({ plan, redelivered: false }));
    const present = await measure('present', () => readPresent(store, requests, maxBytes));
    const read = present.filter((snapshot) => snapshot !== undefined);
    await measure('mark', () => mark(store, read));
    const bounds = { revisions: changes.length, bytes: maxBytes, claimMs: 60_000 };
    const { found, epoch, claim } = await measure('claim_history', () => claimRevisions(store, bounds));
    const kept = found.map(({ revision, org }) => ({ revision: `${revision}`, org }));
    await measure('mark_history', () => markHistory(store, kept, epoch, claim));
    await measure('trim', () => trim(store, 0));
  };
  await project(measure);
  if (batch % 2 === 0) return;
  await measure(
    'commit_freeing: delete',
    commitAll((plan) => ({ plan, operation: 'delete', ifMatch: '*', caller, actor: 'bench', trace: '' })),
  );
  await project((_step, work) => work());
}
