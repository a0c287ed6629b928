/** What parent-child searches cost Elasticsearch. Each checkout has its own indices and API processes, on one cluster. */
import { inGroups } from '../../src/lib/groups.ts';
import { table } from '../../src/lib/terminal/print.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Bench, Place } from './bench.ts';
import { cpuUsOfProcesses } from './harness/cpu.ts';
import { openOwnIndex, storeId } from './harness/own-index.ts';
import { ownRoot, startApi } from './harness/processes.ts';
import { median } from './harness/statistics.ts';
import type { Pair } from './harness/turns.ts';
import { openRedis } from './plans.ts';
import { type Catalog, catalogs, type Shape } from './search-catalogs.ts';

const plansPerBulk = 200;
/** The kernel counts CPU in steps of 10 ms. */
const sliceUs = 400_000;
/** Until Java has compiled Elasticsearch's code, a search costs two to three times as much. */
const warmUpSearches = 6_000;
const warmUpSlices = 8;

/** Each turn has a figure for each checkout, and then one for the plain query, if there is one. */
interface Row {
  readonly name: string;
  readonly turns: readonly (readonly number[])[];
}

type Side = Awaited<ReturnType<typeof openSide>>;

export const searchBench: Bench = {
  name: 'search',
  about: "Elasticsearch's CPU for joins in 6,000 small plans and in the country, beside its plain has_child",
  parts: ['redis', 'issuer', 'es01', 'es02', 'es03'],
  async run(place) {
    const { rows } = await measure(place, [ownRoot]);
    return toPlainTable(rows, 1);
  },
  async compare(place, roots) {
    const { rows, answers } = await measure(place, roots);
    const measures = rows.map(({ name, turns }) => ({
      name,
      turns: turns.map(([own = 0, other = 0]): Pair<number> => [own, other]),
    }));
    return { measures, answers, appendix: toPlainTable(rows, roots.length) };
  },
};

async function measure(place: Place, roots: readonly string[]) {
  const rows: Row[] = [];
  const answers = new Map<string, Pair<unknown>>();
  for (const catalog of catalogs) {
    const sides = await Promise.all(roots.map((root) => openSide(place, root, catalog)));
    const plans = catalog.listPlans();
    rows.push(...(await fill(place, sides, catalog.name, plans)));
    await warmUp(sides, catalog);
    for (const shape of catalog.shapes) {
      const name = `${catalog.name}: ${shape.name}, µs`;
      rows.push({ name, turns: await measureShape(place, sides, shape, plans) });
      const texts = await Promise.all(sides.map((side) => side.askApi(shape.toRequest(50))));
      const [own, other] = texts.map(readAnswer);
      answers.set(name, [own, other]);
    }
  }
  return { rows, answers };
}

async function openSide(place: Place, root: string, catalog: Catalog) {
  const namePrefix = `${catalog.name}-${root === ownRoot ? 'own' : 'other'}`;
  const { search, index, write } = await openOwnIndex(place, root, namePrefix);
  await openRedis(place).hset(search.names.state, { store: storeId, live: index });
  const { url } = await startApi({ ...place, env: { ...place.env, NAME_PREFIX: namePrefix } }, root);
  const headers = { authorization: `Bearer ${place.token}` };
  // The API's client takes the nodes in turn. So must the plain query, or it might never pay for a hop to the shard.
  const nodes = (place.env['ELASTICSEARCH_URLS'] ?? place.elasticsearchUrl).split(',');
  let sentCount = 0;
  const nextNode = () => nodes[sentCount++ % nodes.length];
  return {
    write,
    isMerging: async () => Boolean((await search.indices.stats({ index }))._all.primaries?.merges?.current),
    // The size in the index's statistics may be ten seconds old.
    async measureKib() {
      const segments = await search.cat.segments({ index, bytes: 'b', format: 'json' });
      return segments.reduce((bytes, { size }) => bytes + Number(size), 0) / 1_024;
    },
    askApi: (request: object | string) =>
      typeof request === 'string'
        ? send(`${url}/v1/plans?${request}`, headers)
        : send(`${url}/v1/search`, headers, request),
    askDirectly: (query: object | string) => send(`${nextNode()}/${index}/_search`, {}, query),
  };
}

async function send(url: string, headers: object, query?: object | string): Promise<string> {
  const response = await fetch(url, {
    headers: { ...headers, 'content-type': 'application/json', 'accept-encoding': 'identity' },
    ...(query !== undefined && { method: 'POST', body: JSON.stringify({ query }) }),
  });
  const text = await response.text();
  if (!response.ok || !text.includes('"objectId"')) throw new Error(`${url} found no plans: ${text}`);
  return text;
}

/** Leaves out what differs between stores. */
const readAnswer = (text: string): unknown =>
  JSON.parse(text, (key, value) => (['tookMs', 'cursor'].includes(key) ? undefined : value));

async function measureCpuUs({ processes }: Place, work: () => Promise<unknown>): Promise<number> {
  const pids = processes.flatMap(({ name, pid }) => (/^es\d/.test(name) ? [pid] : []));
  const beforeUs = cpuUsOfProcesses(pids);
  await work();
  return cpuUsOfProcesses(pids) - beforeUs;
}

/** The sides take turns. Each waits for the merges that its bulk has started, so that they count for that side. */
async function fill(
  place: Place,
  sides: readonly Side[],
  name: string,
  plans: readonly (() => Plan)[],
): Promise<Row[]> {
  const totals = sides.map((side) => ({ side, cpuUs: 0 }));
  for (const [turn, group] of inGroups(plans, plansPerBulk).entries()) {
    const bulk = group.map((make) => make());
    for (const total of turn % 2 === 0 ? totals : totals.toReversed()) {
      total.cpuUs += await measureCpuUs(place, async () => {
        await total.side.write(bulk);
        while (await total.side.isMerging()) await Bun.sleep(250);
      });
    }
  }
  const sizes = await Promise.all(sides.map((side) => side.measureKib()));
  return [
    { name: `${name}: indexing a plan, µs`, turns: [totals.map(({ cpuUs }) => cpuUs / plans.length)] },
    { name: `${name}: the index, KiB`, turns: [sizes] },
  ];
}

/** Returns an amount from 40 to 60 that no cache of Elasticsearch has seen. */
const pickCopay = () => 40 + 20 * Math.random();

const isList = (shape: Shape) => typeof shape.toRequest(0) === 'string';

/** Each catalog needs this, because its shard may be on a node that has not searched yet. Lists would take too long. */
async function warmUp(sides: readonly Side[], catalog: Catalog): Promise<void> {
  const shapes = catalog.shapes.filter((shape) => !isList(shape));
  for (let sent = 0; sent < warmUpSearches; sent += shapes.length)
    for (const shape of shapes)
      await Promise.all(sides.map((side) => side.askApi(shape.toRequest(pickCopay()))));
}

/** The plain query reads the last side's index: the other commit's, if there is one. */
async function measureShape(
  place: Place,
  sides: readonly Side[],
  shape: Shape,
  plans: readonly (() => Plan)[],
) {
  const contenders = [
    ...sides.map(({ askApi, write }) => ({ ask: askApi, write })),
    ...(isList(shape) ? [] : sides.slice(-1)).map(({ askDirectly, write }) => ({ ask: askDirectly, write })),
  ];
  const turns: number[][] = [];
  for (let turn = 0; turn < warmUpSlices + place.slices; turn++) {
    const figures: number[] = [];
    for (const { ask, write } of contenders) {
      let [cpuUs, count] = [0, 0];
      for (; cpuUs < sliceUs; count++) {
        if (shape.followsWrite) await write(plans.slice(count, count + 1).map((make) => make()));
        cpuUs += await measureCpuUs(place, () => ask(shape.toRequest(pickCopay())));
      }
      figures.push(cpuUs / count);
    }
    turns.push(figures);
  }
  return turns.slice(warmUpSlices);
}

/** @param plainAt the position of the plain query's figure in a turn */
function toPlainTable(rows: readonly Row[], plainAt: number): string {
  const lines = rows.map(({ name, turns }) => {
    const own = median(turns.map(([figure = 0]) => figure)).toFixed(0);
    const plain = turns.flatMap((turn) => turn[plainAt] ?? []);
    if (plain.length === 0) return [name, own, '', ''];
    const ratios = turns.map(([figure = 0], turn) => figure / (plain[turn] ?? 0));
    return [name, own, median(plain).toFixed(0), median(ratios).toFixed(2)];
  });
  return table([['', 'here', 'plain query', 'ratio'], ...lines]);
}
