/**
 * What a search costs as users run it: through the API, on three nodes, with a replica, and with bounds that no cache
 * has seen. Each commit searches an index that its own code has filled with the same plans.
 */

import { median } from '../../load/runner/statistics.ts';
import { addCopies, defaultCopies } from '../../src/es/copies.ts';
import { inGroups } from '../../src/lib/groups.ts';
import { table } from '../../src/lib/terminal/print.ts';
import type { Bench, Place } from './bench.ts';
import { openOwnIndex, storeId, untilMerged } from './harness/own-index.ts';
import { ownRoot, startApi } from './harness/processes.ts';
import { toSide } from './harness/sides.ts';
import { type Pair, pairTurns } from './harness/turns.ts';
import { openRedis } from './plans.ts';
import { type Catalog, catalogs, type Shape } from './search-catalogs.ts';
import {
  type Contender,
  listContenders,
  measureSlice,
  pickCopay,
  type Side,
  type Slice,
} from './search-sides.ts';

const plansPerBulk = 200;
/** Until Java has compiled Elasticsearch's code, a search costs two to three times as much. */
const warmUpSearches = 8_000;
const warmUpClients = 4;
const warmUpSlices = 3;

/** The slices of each contender, by its name. */
interface Row {
  readonly name: string;
  readonly slices: ReadonlyMap<Contender['name'], readonly Slice[]>;
}

export const searchBench: Bench = {
  name: 'search',
  about:
    "CPU, time, and rate of searches in 1,000, 6,000, and 22,059 plans, beside Elasticsearch's plain has_child",
  minutes: 12,
  parts: ['redis', 'issuer', 'es01', 'es02', 'es03'],
  run: async (place) => describe((await measure(place, [ownRoot])).rows),
  async compare(place, roots) {
    const { rows, answers } = await measure(place, roots);
    const measures = rows.map(({ name, slices }) => ({
      name: `${name}, CPU in µs`,
      turns: pairTurns([slices.get('here'), slices.get('other commit')], ({ cpuUs }) => cpuUs),
    }));
    return { measures, answers, appendix: describe(rows) };
  },
};

async function measure(place: Place, roots: readonly string[]) {
  const rows: Row[] = [];
  const answers = new Map<string, Pair<unknown>>();
  for (const catalog of catalogs) {
    const sides: Side[] = [];
    for (const root of roots) sides.push(await openSide(toSide(place, root, catalog.name), catalog));
    const toContenders = (shape: Shape) => listContenders(place, sides, shape);
    console.log(`${catalog.name}: warming up …`);
    await warmUp(catalog.shapes.slice(0, 1).flatMap(toContenders));
    for (const shape of catalog.shapes) {
      const name = `${catalog.name}: ${shape.name}`;
      const contenders = toContenders(shape);
      const row = { name, slices: await takeSlices(place, contenders, shape) };
      console.log(describe([row]));
      rows.push(row);
      const [own, other] = await Promise.all(contenders.slice(0, roots.length).map(({ ask }) => ask(50)));
      answers.set(name, [readAnswer(own), readAnswer(other)]);
    }
  }
  return { rows, answers };
}

/** Fills an index as two consumers do, gives it its replica, and starts an API process for it. */
async function openSide(place: Place, { listPlans }: Catalog): Promise<Side> {
  const name = place.names.scope;
  const { search, index, write } = await openOwnIndex(place, place.root, name);
  await openRedis(place).hset(search.names.state, { store: storeId, live: index });
  const plans = listPlans();
  console.log(`${name}: indexing ${plans.length} plans …`);
  for (const bulks of inGroups(inGroups(plans, plansPerBulk), 2))
    await Promise.all(bulks.map((bulk) => write(bulk.map((make) => make()))));
  await untilMerged(search, index);
  while (!(await addCopies(search, index, defaultCopies))) await Bun.sleep(1_000);
  return {
    index,
    api: await startApi(place),
    writeOne: () => write(plans.splice(0, 1).map((make) => make())),
  };
}

/** Each catalog needs this, because its shard may be on a node that has not searched yet. */
async function warmUp(contenders: readonly Contender[]): Promise<void> {
  // The plain join takes too long in a large catalog, and the first slices warm up what is special to it.
  const throughApi = contenders.filter(({ apiPid }) => apiPid !== undefined);
  for (let sent = 0; sent < warmUpSearches; sent += warmUpClients * throughApi.length)
    for (const { ask } of throughApi)
      await Promise.all(Array.from({ length: warmUpClients }, () => ask(pickCopay())));
}

async function takeSlices(place: Place, contenders: readonly Contender[], shape: Shape) {
  const slices = new Map(contenders.map(({ name }): [Contender['name'], Slice[]] => [name, []]));
  for (let turn = -warmUpSlices; turn < place.slices; turn++) {
    for (const contender of turn % 2 === 0 ? contenders : contenders.toReversed()) {
      const slice = await measureSlice(
        place,
        contender,
        shape.clients ?? 1,
        shape.followsWrite && contender.writeOne,
      );
      if (turn >= 0) slices.get(contender.name)?.push(slice);
    }
  }
  return slices;
}

const readAnswer = (text = 'null'): unknown =>
  JSON.parse(text, (key, value) => (['tookMs', 'cursor'].includes(key) ? undefined : value));

/** Each figure is the median of its own turns, so the parts need not add up. */
function describe(rows: readonly Row[]): string {
  const lines = rows.flatMap(({ name, slices }) => [
    [name, 'CPU ms', 'API', 'Redis', 'Elasticsearch', 'time ms', 'searches/s'],
    ...[...slices].map(([contender, turns]) => {
      const middle = (part: keyof Slice) => median(turns.map((slice) => slice[part]));
      const times = (['cpuUs', 'apiUs', 'redisUs', 'elasticsearchUs', 'tookUs'] as const).map(middle);
      return [`  ${contender}`, ...times.map((us) => (us / 1_000).toFixed(2)), middle('perS').toFixed(0)];
    }),
  ]);
  return table(lines);
}
