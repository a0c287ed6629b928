import { type Api, call } from '../local/api.ts';
import { table } from '../local/print.ts';
import { assignCodes } from '../src/plan/care/service-codes.ts';
import { toObjectId } from '../src/plan/id.ts';
import type { Quote } from '../src/plan/types.ts';
import { residentMiB } from '../test/support/memory.ts';
import type { Bench, Place } from './bench.ts';
import { measureCensus } from './census.ts';
import { services, writeFederalFiles } from './federal-files.ts';
import { federal, listPlans, type StandardPlan } from './federal-market.ts';
import type { RequestKind } from './harness/load.ts';
import { startLoad, startServer } from './harness/processes.ts';
import { quantile } from './harness/statistics.ts';
import { makeFolder, measureImport, toTable, untilCopied } from './imports.ts';
import { openRedis } from './plans.ts';
import { measurePositions } from './position.ts';

/** All three enroll, so the benchmark premium includes the child's dental care. */
const family = {
  planYear: federal.planYear,
  income: 75_000,
  people: [{ age: 40 }, { age: 38 }, { age: 10 }],
};
/** The last state has no dental plans, so only adults get a credit everywhere. */
const couple = { ...family, people: family.people.slice(0, 2) };
const care = [...assignCodes(services.slice(0, 20).map((name) => ({ name }))).keys()].map((service) => ({
  service,
  count: 3,
  price: 250,
}));
const withCare = { ...family, people: [{ age: 40, care }, ...family.people.slice(1)], sort: 'yearlyCost' };

const rounds = 3;
const requestsInRound = 3_000;
const changesPerSecond = 5;

export const quotesBench: Bench = {
  name: 'quotes',
  about: `quotes for a family of three in random counties of Texas, among ${federal.plans} plans`,
  async run(place) {
    const plans = listPlans();
    const files = await writeFederalFiles(await makeFolder(place), plans);
    const imported = await measureImport(place, openRedis(place), files);
    await untilCopied(place);
    const api = { url: place.apiUrl, token: place.token };
    const inTexas = plans.filter(({ insurer }) => insurer.state.code === 'TX');
    const census = await measureCensus(api);
    const first = await quoteEach(api, family, listCounties(inTexas));
    const rows = await measureRates(place, inTexas);
    const everywhere = await quoteEach(api, couple, listCounties(plans));
    const { pid = 0 } = place.processes.find(({ name }) => name === 'api') ?? {};
    const report = table([
      ['plans in a county, median', quantile(first.totals, 0.5).toFixed(0)],
      [
        'first quote for a county, p50; most',
        [0.5, 1].map((at) => quantile(first.tookMs, at).toFixed(0)).join('; '),
        'ms',
      ],
      ...rows,
      ...census,
      [`API after all ${everywhere.totals.length} counties, memory`, residentMiB(pid).toFixed(0), 'MiB'],
      ...(await measurePositions(api)),
    ]);
    return `${toTable(imported)}\n\n${report}`;
  },
};

function listCounties(plans: readonly StandardPlan[]): string[] {
  const insurers = new Set(plans.map(({ insurer }) => insurer));
  const counties = [...insurers].flatMap(({ state, areas }) =>
    areas.flatMap((area) => state.areas[area - 1] ?? []),
  );
  return [...new Set(counties)];
}

/** Quotes each county once. Throws unless every answer has a credit. */
async function quoteEach(api: Api, household: object, counties: readonly string[]) {
  const tookMs: number[] = [];
  const totals: number[] = [];
  for (const county of counties) {
    const beganMs = performance.now();
    const { status, text } = await call(api, 'POST', '/v1/quotes', { body: { ...household, county } });
    tookMs.push(performance.now() - beganMs);
    const { subsidy, total }: Quote = JSON.parse(text);
    if (subsidy?.status !== 'estimated')
      throw new Error(`County ${county} has no credit: ${status} ${text.slice(0, 1_000)}`);
    totals.push(total);
  }
  return { tookMs, totals };
}

/** Measures each kind of load in turns, and returns the medians. */
async function measureRates(place: Place, plans: readonly StandardPlan[]): Promise<string[][]> {
  const { apiUrl, token } = place;
  const bare = await startServer(place, 'sum-and-sort', ['bench/servers/sum-and-sort.ts'], '/');
  const load = startLoad(place);
  const choices = listCounties(plans);
  const send = (url: string, body: object, connections: number) => {
    const request: RequestKind = {
      method: 'POST',
      path: '/v1/quotes',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ ...body, county: '@CHOICE@' }),
      choices,
      status: 200,
    };
    return load({ url, request, requests: requestsInRound, connections, polls: false });
  };
  const rate = async (url: string, body: object) =>
    (1_000 * requestsInRound) / (await send(url, body, 8)).tookMs;
  const kinds: (readonly [name: string, unit: string, measure: () => Promise<number>])[] = [
    ['one client, p50', 'ms', async () => (await send(apiUrl, family, 1)).p50Ms],
    ['eight clients', 'a second', () => rate(apiUrl, family)],
    ['a bare Bun.serve that sums and sorts', 'a second', () => rate(bare.url, family)],
    [`sorted by a year of care of ${care.length} services`, 'a second', () => rate(apiUrl, withCare)],
    [
      `with ${changesPerSecond} changed plans a second`,
      'a second',
      () => whileChanging({ url: apiUrl, token }, plans, rate(apiUrl, family)),
    ],
  ];
  const results = kinds.map((): number[] => []);
  for (let round = 0; round < rounds; round++) {
    for (const [index, [, , measure]] of kinds.entries()) results[index]?.push(await measure());
  }
  return kinds.map(([name, unit], index) => [
    name,
    quantile(results[index] ?? [], 0.5).toFixed(unit === 'ms' ? 2 : 0),
    unit,
  ]);
}

/** Changes a rate of random plans until `work` is done. */
async function whileChanging(
  api: Api,
  plans: readonly StandardPlan[],
  work: Promise<number>,
): Promise<number> {
  const headers = {
    'if-match': '*',
    'content-type': 'application/json-patch+json',
    prefer: 'return=minimal',
  };
  let isDone = false;
  const result = work.finally(() => {
    isDone = true;
  });
  while (!isDone) {
    const due = Bun.sleep(1_000 / changesPerSecond);
    const plan = plans[Math.floor(Math.random() * plans.length)];
    const path = `/v1/plans/${toObjectId('example.com', `${plan?.id}-01`, federal.planYear)}`;
    const body = [{ op: 'add', path: '/premiums/0/prices/40', value: 400 + Math.floor(Math.random() * 100) }];
    const { status } = await call(api, 'PATCH', path, { headers, body });
    if (status >= 300) throw new Error(`A change was answered with ${status}.`);
    await due;
  }
  return result;
}
