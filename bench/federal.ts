import { join } from 'node:path';
import { call, read } from '../local/api.ts';
import { table } from '../local/print.ts';
import { residentMiB } from '../test/support/memory.ts';
import type { Bench, Place } from './bench.ts';
import { writeFederalFiles } from './federal-files.ts';
import { federal } from './federal-market.ts';
import { quantile } from './harness/statistics.ts';
import { type Fact, makeFolder, measureImport, toTable, untilCopied } from './imports.ts';
import { openRedis, searchableAfterMs } from './plans.ts';

const repetitions = 40;

const covers = (...clauses: object[]) => ({
  has_child: { type: 'benefit', query: { bool: { filter: [{ term: { covered: true } }, ...clauses] } } },
});
const primaryCare = { term: { code: 'primary-care' } };
const ofTexas = { term: { state: 'TX' } };

/** Typical searches, which Elasticsearch accepts as they are. */
const searches: readonly (readonly [string, object])[] = [
  ['plans of a state', { query: { bool: { filter: [ofTexas, { term: { planYear: 2026 } }] } } }],
  [
    'primary care for at most $30, in one state',
    { query: { bool: { filter: [ofTexas, covers(primaryCare, { range: { copay: { lte: 30 } } })] } } },
  ],
  [
    'primary care for at most $30, anywhere',
    { query: covers(primaryCare, { range: { copay: { lte: 30 } } }) },
  ],
  [
    'words in the name of a service',
    { query: covers({ match: { name: { query: 'hearing aid', operator: 'and' } } }) },
  ],
  [
    'a low deductible, by metal level',
    {
      query: { has_child: { type: 'planCostShare', query: { range: { deductible: { lte: 1_000 } } } } },
      aggs: { metals: { terms: { field: 'metalLevel' } } },
    },
  ],
  [
    'words in the name of a plan, sorted',
    { query: { match: { planName: 'gold' } }, sort: [{ 'planName.keyword': 'asc' }] },
  ],
];

/** Loads as many plans as the federal exchange has, and searches them. */
export const federalBench: Bench = {
  name: 'plans',
  about: `searches, changes and a rebuild with ${federal.plans} plans of ${federal.benefits} benefits each`,
  async run(place) {
    const redis = openRedis(place);
    await measureImport(place, redis, await writeFederalFiles(await makeFolder(place)));
    await untilCopied(place);
    const used = /^used_memory:(\d+)/m.exec(await redis.info('memory'))?.[1];
    const facts: Fact[] = [
      ['data in Redis', Number(used) / 1_048_576, 'MiB'],
      ['search index, without copies', (await indexBytes(place)) / 1_048_576, 'MiB'],
      ...place.processes.map(({ name, pid }): Fact => [`${name}, memory`, residentMiB(pid), 'MiB']),
    ];
    const rows: string[][] = [];
    for (const [name, body] of searches) rows.push([name, ...(await timeSearch(place, body))]);
    rows.push(['silver plans of one county by premium, a list', ...(await timeList(place))]);
    const changes = await changePrices(place, (done) => done.length === repetitions);
    const rebuildBeganMs = performance.now();
    const rebuild = run(place, 'rebuild');
    const changesDuring = await changePrices(place, () => rebuild.exitCode !== null);
    if ((await rebuild.exited) !== 0) throw new Error('the rebuild has failed');
    const rebuildS = (performance.now() - rebuildBeganMs) / 1_000;
    facts.push(['rebuild, with searches and writes', rebuildS, 's']);
    facts.push(['price changed → searchable, p50', quantile(changes, 0.5), 'ms']);
    facts.push(['the same during the rebuild, p50', quantile(changesDuring, 0.5), 'ms']);
    return [toTable(facts), table([['search, ms', 'p50', 'p99', 'direct p50', 'direct p99'], ...rows])].join(
      '\n\n',
    );
  },
};

/** Runs a command of Planbase. */
function run({ env, started }: Place, command: string) {
  const main = join(import.meta.dir, '..', 'src', 'main.ts');
  const process = Bun.spawn([globalThis.process.execPath, main, command], {
    env: { ...globalThis.process.env, ...env },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  started.defer(async () => process.kill());
  return process;
}

/** Changes a price of a plan and searches, in turns. Returns how long each change took to be searchable. */
async function changePrices(
  { apiUrl, token }: Place,
  isDone: (tookMs: readonly number[]) => boolean,
): Promise<number[]> {
  const api = { url: apiUrl, token };
  const { text = '' } = (await read(api, '/v1/plans?limit=1')) ?? {};
  const [plan] = (JSON.parse(text) as { items: { objectId: string }[] }).items;
  const path = `/v1/plans/${plan?.objectId}`;
  const headers = { 'if-match': '*', 'content-type': 'application/json-patch+json' };
  const tookMs: number[] = [];
  for (let copay = 1; !isDone(tookMs); copay++) {
    const body = [{ op: 'add', path: '/benefits/0/copay', value: copay }];
    const { status, revision } = await call(api, 'PATCH', path, { headers, body });
    if (status !== 200) throw new Error(`a change was answered ${status}`);
    const answeredMs = Date.now();
    const found = await call(api, 'POST', '/v1/search', {
      headers: { 'change-token': String(revision) },
      body: { query: covers(primaryCare) },
    });
    if (found.status !== 200) throw new Error(`a search was answered ${found.status}`);
    const ms = await searchableAfterMs(api, path, answeredMs);
    if (ms !== undefined) tookMs.push(ms);
    await Bun.sleep(Math.random() * 1_000);
  }
  return tookMs;
}

/** Returns p50 and p99 of a search through the API, and of the same one sent directly, in turns. */
function timeSearch({ apiUrl, elasticsearchUrl, token }: Place, body: object): Promise<string[]> {
  const urls = [`${apiUrl}/v1/search`, `${elasticsearchUrl}/planbase-plans/_search`];
  return time(urls, { method: 'POST', body: JSON.stringify(body) }, token);
}

/** Returns p50 and p99 of a list by premium, for a county of the files. */
function timeList({ apiUrl, token }: Place): Promise<string[]> {
  const query = 'county=48001&age=40&metalLevel=Silver&sort=premium';
  return time([`${apiUrl}/v1/plans?${query}`], { method: 'GET' }, token);
}

async function time(urls: readonly string[], request: RequestInit, token: string): Promise<string[]> {
  const sides = urls.map((url) => ({ url, tookMs: [] as number[] }));
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  for (let turn = -5; turn < repetitions; turn++) {
    for (const { url, tookMs } of sides) {
      const beganMs = performance.now();
      const response = await fetch(url, { ...request, headers });
      await response.arrayBuffer();
      if (response.status !== 200) throw new Error(`a search was answered ${response.status}`);
      // The first ones only warm up.
      if (turn >= 0) tookMs.push(performance.now() - beganMs);
    }
  }
  return sides.flatMap(({ tookMs }) => [0.5, 0.99].map((share) => quantile(tookMs, share).toFixed(0)));
}

async function indexBytes({ elasticsearchUrl }: Place): Promise<number> {
  const response = await fetch(`${elasticsearchUrl}/planbase-plans/_stats/store`);
  // Elasticsearch's index statistics.
  const { _all: all } = (await response.json()) as {
    _all: { primaries: { store: { size_in_bytes: number } } };
  };
  return all.primaries.store.size_in_bytes;
}
