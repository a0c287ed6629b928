/** What a new user does: `./dev up`, then `./dev import` with the whole country's files. */
import type { Redis } from 'ioredis';
import { quantile } from '../../../load/runner/statistics.ts';
import { type Api, call, read } from '../../../local/api.ts';
import { defaultTokenRequest } from '../../../local/token.ts';
import { delay } from '../../../src/lib/delay.ts';
import { table } from '../../../src/lib/terminal/print.ts';
import { largePlan, unique } from '../../../test/support/plans.ts';
import type { Bench, Place } from '../../../workshop/bench/bench.ts';
import { federal, listPlans } from '../../../workshop/bench/federal-market.ts';
import { cpuUsOfTrees, machineCpuUs } from '../../../workshop/bench/harness/cpu.ts';
import {
  type Measurement,
  makeFolder,
  runImport,
  startClock,
  toTable,
  waitForReplicas,
} from '../../../workshop/bench/imports.ts';
import { createPlan, openRedis, searchableAfterMs, untilProjected } from '../../../workshop/bench/plans.ts';
import { writeFederalFiles } from './federal-files.ts';
import { type CountyMarket, listAreas, untilRight } from './federal-quotes.ts';
import { compareRepeatedImport } from './import-against.ts';

const progressEveryMs = 5_000;
const neighborEveryMs = 5_000;
const neighborSearch = { query: { has_child: { type: 'planCostShare', query: { match_all: {} } } } };

export const countryBench: Bench = {
  name: 'import',
  about: `./dev up, then ./dev import of ${federal.plans} plans in the CMS layout, twice, while others use the API`,
  minutes: 10,
  usesDevUp: true,
  async run(place) {
    const plans = listPlans();
    const files = await writeFederalFiles(await makeFolder(place), plans);
    const areas = listAreas(plans);
    await waitForReplicas(place);
    const ending = new AbortController();
    place.started.defer(async () => ending.abort());
    const [first, neighbor] = await Promise.all([
      importFirst(place, files, areas).finally(() => ending.abort()),
      useAsNeighbor(place, ending.signal),
      askForProgress(place, ending.signal),
    ]);

    const readCpu = startCpu(place);
    const since = startClock();
    const { cpuS } = await runImport(place, files);
    const facts = [...first.facts, since('the same files again (aim: 45)'), ...neighbor];
    const phases = [...first.cpu, readCpu(cpuS)];
    const names = ['importer', ...place.processes.map(({ name }) => name), 'rest of the machine'];
    const rows = names.map((name, row) => [name, ...phases.map((phase) => (phase[row] ?? 0).toFixed(0))]);
    return `${toTable(facts)}\n\n${table([['CPU, s', 'until stored', 'in all', 'again'], ...rows])}`;
  },
  compare: compareRepeatedImport,
};

async function importFirst(place: Place, files: readonly string[], areas: readonly CountyMarket[][]) {
  const api = { url: place.apiUrl, token: place.token };
  const redis = openRedis(place);
  const readCpu = startCpu(place);
  const since = startClock();
  const { cpuS, peakMiB } = await runImport(place, files);
  const stored = since('stored (aim: 100)');
  const untilStored = readCpu(cpuS);
  const [quotes, searchable, inHistory] = await Promise.all([
    // Loading every county now would take as much CPU as storing the plans did.
    measureQuotes(
      api,
      areas.flatMap((counties) => counties.slice(0, 1)),
      since,
    ),
    untilProjected(redis, ['pending']).then(() => since('searchable (aim: 300)')),
    untilProjected(redis, ['pending:history']).then(() => since('in the history')),
  ]);
  await waitForReplicas(place);
  const copied = since('the index has its replica');
  const cpu = [untilStored, readCpu(cpuS)];
  for (const market of areas.flat()) await untilRight(api, market);
  const facts: Measurement[] = [
    stored,
    ...quotes,
    ['  checked after indexing', areas.flat().length, 'counties'],
    searchable,
    inHistory,
    copied,
    ['importer, peak memory', peakMiB, 'MiB'],
    ...(await measureSizes(place, redis)),
  ];
  return { facts, cpu };
}

async function measureSizes({ elasticsearchUrl }: Place, redis: Redis): Promise<Measurement[]> {
  const redisBytes = Number(/^used_memory:(\d+)/m.exec(await redis.info('memory'))?.[1]);
  const response = await fetch(`${elasticsearchUrl}/planbase-plans/_stats/store`);
  // Elasticsearch's index statistics.
  const { _all: all } = (await response.json()) as {
    _all: { primaries: { store: { size_in_bytes: number } } };
  };
  return [
    ['data in Redis', redisBytes / 1_048_576, 'MiB'],
    ['search index, without replicas', all.primaries.store.size_in_bytes / 1_048_576, 'MiB'],
  ];
}

/** Returns a function that lists the CPU seconds since now: of the importer, of each process, and of all others. */
function startCpu({ processes }: Place): (importerS: number) => number[] {
  const readAll = () => [machineCpuUs(), ...cpuUsOfTrees(processes.map(({ pid }) => pid))];
  const before = readAll();
  return (importerS) => {
    const [machine = 0, ...own] = readAll().map((us, index) => (us - (before[index] ?? 0)) / 1e6);
    return [importerS, ...own, own.reduce((rest, seconds) => rest - seconds, machine - importerS)];
  };
}

/** Quotes one county after the other. A single wrong answer ends the benchmark. */
async function measureQuotes(
  api: Api,
  markets: readonly CountyMarket[],
  since: (name: string) => Measurement,
): Promise<Measurement[]> {
  let first: Measurement | undefined;
  let refusals = 0;
  const tookMs: number[] = [];
  for (const market of markets) {
    const beganMs = performance.now();
    refusals += await untilRight(api, market);
    tookMs.push(performance.now() - beganMs);
    first ??= since('quotes are right (aim: 120)');
  }
  return [
    ...(first === undefined ? [] : [first]),
    since(`  checked in all ${markets.length} rating areas, one after the other`),
    ['  first quote for a county, p50', quantile(tookMs, 0.5), 'ms'],
    ['  slowest', quantile(tookMs, 1), 'ms'],
    ['  told to retry', refusals, 'times'],
  ];
}

/** Counts the searchable plans and reads the pipeline status, like someone who waits for the import. */
async function askForProgress(place: Place, signal: AbortSignal): Promise<void> {
  const token = await place.fetchToken({ ...defaultTokenRequest, scope: 'plans:admin' });
  while (!signal.aborted) {
    await read({ url: place.apiUrl, token }, '/v1/pipeline');
    await read({ url: place.apiUrl, token: place.token }, '/v1/plans?limit=1&include=total');
    await delay(progressEveryMs, signal);
  }
}

/** Writes and searches as another organization. Throws if a request fails, or a search lacks one of its plans. */
async function useAsNeighbor(place: Place, signal: AbortSignal): Promise<Measurement[]> {
  const org = 'neighbor.example';
  const api = { url: place.apiUrl, token: await place.fetchToken({ ...defaultTokenRequest, org }) };
  const writes: number[] = [];
  const searchable: number[] = [];
  const searches: number[] = [];
  while (!signal.aborted) {
    const sentMs = Date.now();
    const path = await createPlan(api.url, api.token, largePlan({ objectId: unique(), services: 2, org }));
    const answeredMs = Date.now();
    writes.push(answeredMs - sentMs);
    let afterMs: number | undefined;
    do {
      await Bun.sleep(neighborEveryMs);
      afterMs = await searchableAfterMs(api, path, answeredMs);
    } while (afterMs === undefined);
    searchable.push(afterMs);
    const beganMs = performance.now();
    const { text } = await call(api, 'POST', '/v1/search', { body: neighborSearch });
    searches.push(performance.now() - beganMs);
    if (JSON.parse(text).total?.value !== writes.length)
      throw new Error(`A search should find ${writes.length} plans: ${text.slice(0, 1_000)}`);
  }
  const summarize = (name: string, values: readonly number[]): Measurement[] => [
    [`another organization: ${name}, p50`, quantile(values, 0.5), 'ms'],
    ['  p90', quantile(values, 0.9), 'ms'],
    ['  slowest', quantile(values, 1), 'ms'],
  ];
  return [
    ...summarize('write', writes),
    ...summarize('searchable after', searchable),
    ...summarize('search', searches),
  ];
}
