/** What a plan costs Elasticsearch to index and to keep. Each side fills an index of its own, without a replica. */
import { inGroups } from '../../src/lib/groups.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Bench, Place } from './bench.ts';
import { federal } from './federal-market.ts';
import { compilersCpuUs, cpuUsOfProcesses, listPidsOf } from './harness/cpu.ts';
import { openOwnIndex, untilMerged } from './harness/own-index.ts';
import { openPlainIndex } from './harness/plain-index.ts';
import { ownRoot } from './harness/processes.ts';
import { describeMeasures, type Measure, mapPair, type Pair, takeTurns, toMeasure } from './harness/turns.ts';
import { listNamedPlans } from './named-plans.ts';

const syntheticPlans = 500;
const plansPerBulk = 100;
/** Each side first indexes this many plans, while Java compiles Elasticsearch's code. */
const warmUpPlans = 7_000;
/** Each fill creates an index, so a file of a few plans would otherwise take hours. */
const maxWarmUps = 30;

type OpenIndex = () => ReturnType<typeof openPlainIndex>;

export const indexingBench: Bench = {
  name: 'indexing',
  about:
    "Elasticsearch's CPU, disk space, and documents for a plan, beside a plain index. PLANBASE_BENCH_PLANS can name an NDJSON file of your own plans",
  minutes: 5,
  parts: ['redis', 'es01', 'es02', 'es03'],
  async run(place) {
    const plans = await readPlans(place);
    const sides = [
      () => openOwnIndex(place, ownRoot, 'indexing'),
      () => openPlainIndex(place, plans),
    ] as const;
    return describeMeasures(await measure(place, sides, plans), ['Planbase', 'plain index']);
  },
  async compare(place, roots) {
    const sides = mapPair(roots, (root) => () => openOwnIndex(place, root, 'indexing'));
    return { measures: await measure(place, sides, await readPlans(place)), answers: new Map() };
  },
};

async function measure(place: Place, sides: Pair<OpenIndex>, plans: readonly Plan[]): Promise<Measure[]> {
  const warmUps = Math.min(Math.ceil(warmUpPlans / plans.length), maxWarmUps);
  const turns = await takeTurns(sides, warmUps + place.slices, (open) => fill(place, open, plans));
  const counted = turns.slice(warmUps);
  return [
    toMeasure('indexing a plan, µs', counted, ({ cpuUs }) => cpuUs),
    toMeasure("  of that, Java's compilers", counted, ({ compilersUs }) => compilersUs),
    toMeasure('a plan in the index, bytes', counted, ({ bytes }) => bytes),
    toMeasure('its documents', counted, ({ documents }) => documents),
    toMeasure('its documents, including nested ones', counted, ({ allDocuments }) => allDocuments),
  ];
}

async function readPlans({ devEnv }: Place): Promise<Plan[]> {
  const path = devEnv['PLANBASE_BENCH_PLANS'];
  if (path === undefined)
    return listNamedPlans()
      .slice(0, syntheticPlans)
      .map((make) => make(federal.benefits));
  const lines = (await Bun.file(path).text()).split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => JSON.parse(line));
}

/** Returns the figures for one plan. The index is deleted afterward, so that the next one gets the same node. */
async function fill(place: Place, open: OpenIndex, plans: readonly Plan[]) {
  const { search, index, write } = await open();
  const pids = listPidsOf(place, /^es\d/);
  const beforeUs = cpuUsOfProcesses(pids);
  const compilersBeforeUs = compilersCpuUs(place);
  for (const bulk of inGroups(plans, plansPerBulk)) await write(bulk);
  await untilMerged(search, index);
  const cpuUs = (cpuUsOfProcesses(pids) - beforeUs) / plans.length;
  const compilersUs = (compilersCpuUs(place) - compilersBeforeUs) / plans.length;
  // The size in the index's statistics may be ten seconds old.
  const segments = await search.cat.segments({ index, bytes: 'b', format: 'json' });
  const { count } = await search.count({ index });
  await search.indices.delete({ index });
  console.log(`Indexed ${plans.length} plans in ${index}.`);
  const perPlan = (column: 'size' | 'docs.count') =>
    segments.reduce((sum, segment) => sum + Number(segment[column]), 0) / plans.length;
  return {
    cpuUs,
    compilersUs,
    bytes: perPlan('size'),
    documents: count / plans.length,
    allDocuments: perPlan('docs.count'),
  };
}
