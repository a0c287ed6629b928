/**
 * How the indexing rate depends on the number of search consumers. Plans are imported while no relay runs, so that they
 * wait as a backlog. The clock then runs from the start of a relay until all of them are searchable.
 */
import { cpus } from 'node:os';
import type { Redis } from 'ioredis';
import { median } from '../../load/runner/statistics.ts';
import { call } from '../../local/api.ts';
import { count } from '../../src/lib/count.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { importAll } from '../../test/support/imports.ts';
import type { Bench, NamedProcess, Place } from './bench.ts';
import { federal } from './federal-market.ts';
import { compilersCpuUs, cpuUsOfTrees, machineCpuUs } from './harness/cpu.ts';
import { startRole } from './harness/processes.ts';
import { startSides } from './harness/sides.ts';
import { pairTurns } from './harness/turns.ts';
import { listNamedPlans } from './named-plans.ts';
import { openRedis, untilProjected } from './plans.ts';

const consumerCounts = [1, 2, 4];
const backlog = 800;
/** Backlogs that Elasticsearch gets first, to compile its code. */
const warmUps = 9;
/** Otherwise consumers would take the backlog from Redis before the clock runs, and check the index meanwhile. */
const settings = { SWEEP_AFTER_MS: '3600000', ANTI_ENTROPY_MS: '3600000' };
const rest = 'rest of the machine';

/** The names of each component's processes. */
const components = {
  'search consumers': /^search-consumer/,
  Elasticsearch: /^es\d/,
  Redis: /^redis/,
  RabbitMQ: /^rabbitmq/,
  relay: /^relay/,
};

interface Drain {
  readonly consumers: number;
  readonly tookMs: number;
  /** By process. */
  readonly cpuUs: ReadonlyMap<string, number>;
  /** The part of Elasticsearch's CPU time that Java's compilers have used. */
  readonly compilersUs: number;
}

export const consumersBench: Bench = {
  name: 'consumers',
  about: 'the indexing rate with one, two, and four search consumers, and where the CPU goes',
  minutes: 8,
  parts: ['redis', 'rabbitmq', 'es01', 'es02', 'es03', 'issuer', 'api'],
  async run(place) {
    const [drains = []] = await measure([place]);
    return describe(drains);
  },
  async compare(place, roots) {
    const [own = [], other = []] = await measure(await startSides(place, roots));
    const measures = consumerCounts.map((number) => ({
      name: `a backlog with ${count(number, 'consumer')}, ms`,
      turns: pairTurns([withConsumers(own, number), withConsumers(other, number)], ({ tookMs }) => tookMs),
    }));
    const appendix = `Here: ${describe(own)}\n\nThe other commit: ${describe(other)}`;
    return { measures, answers: new Map(), appendix };
  },
};

/** Returns the measurements of each side's relay and consumers, which get the same plans. */
async function measure(places: readonly Place[]): Promise<Drain[][]> {
  const sides = places.map((place) => openSide({ ...place, env: { ...place.env, ...settings } }));
  for (const { indexBacklog, scale } of sides) {
    for (let done = 0; done < warmUps; done++) await indexBacklog(await scale(1));
    await scale(0);
  }
  const maxTurns = Math.floor((listNamedPlans().length / backlog - warmUps) / consumerCounts.length);
  for (let turn = 0; turn < Math.min(maxTurns, ...places.map(({ turns }) => turns)); turn++) {
    // Merges get larger as the index grows, so every other turn runs backward.
    const inOrder = <Item>(items: readonly Item[]) => (turn % 2 === 0 ? items : items.toReversed());
    for (const { indexBacklog, scale, drains } of inOrder(sides)) {
      for (const number of inOrder(consumerCounts)) drains.push(await indexBacklog(await scale(number)));
      await scale(0);
    }
  }
  for (const { requireAllFound } of sides) await requireAllFound();
  return sides.map(({ drains }) => drains);
}

function openSide(place: Place) {
  const redis = openRedis(place);
  const plans = listNamedPlans();
  const drains: Drain[] = [];
  let imported = 0;

  async function indexBacklog(consumers: readonly NamedProcess[]): Promise<Drain> {
    console.log(`Indexing a backlog with ${count(consumers.length, 'consumer')} …`);
    const lines = plans
      .slice(imported, imported + backlog)
      .map((make) => JSON.stringify(make(federal.benefits)));
    const results = await importAll(`${place.apiUrl}/v1/imports`, place.token, lines.join('\n'));
    const refused = results.find(({ status }) => status !== 201);
    if (refused !== undefined) throw new Error(`An import was answered ${JSON.stringify(refused)}`);
    imported += backlog;
    return await drain(place, redis, consumers);
  }

  return {
    drains,
    indexBacklog,
    scale: makeScaler(place),
    requireAllFound: () => requireFound(place, imported),
  };
}

/** Returns a function that starts or stops consumers until so many run. Those that stay keep their compiled code. */
function makeScaler(place: Place): (wanted: number) => Promise<readonly NamedProcess[]> {
  const running: Awaited<ReturnType<typeof startStoppable>>[] = [];
  return async (wanted) => {
    await Promise.all(running.splice(wanted).map(({ stop }) => stop()));
    const names = Array.from({ length: wanted }, (_, index) => `search-consumer-${index + 1}`);
    const added = names.slice(running.length).map((name) => startStoppable(place, 'search-consumer', name));
    running.push(...(await Promise.all(added)));
    return running;
  };
}

async function startStoppable(place: Place, role: string, name = role) {
  const started = place.started.use(new AsyncDisposableStack());
  const { pid } = await startRole({ ...place, started }, role);
  return { name, pid, stop: () => started.disposeAsync() };
}

async function drain(place: Place, redis: Redis, consumers: readonly NamedProcess[]): Promise<Drain> {
  const relay = await startStoppable(place, 'relay');
  const processes = [...consumers, relay, ...place.processes];
  const read = () => {
    const trees = cpuUsOfTrees(processes.map(({ pid }) => pid));
    return [...trees, machineCpuUs() - sum(trees)];
  };
  const compilersBeforeUs = compilersCpuUs(place);
  const [before, beganMs] = [read(), performance.now()];
  await untilProjected(redis, ['pending'], place.names);
  const [after, tookMs] = [read(), performance.now() - beganMs];
  const compilersUs = compilersCpuUs(place) - compilersBeforeUs;
  await relay.stop();
  const names = [...processes.map(({ name }) => name), rest];
  const cpuUs = new Map(names.map((name, index) => [name, (after[index] ?? 0) - (before[index] ?? 0)]));
  return { consumers: consumers.length, tookMs, cpuUs, compilersUs };
}

/** A plan that has failed is no longer pending, either. */
async function requireFound({ apiUrl, token }: Place, plans: number): Promise<void> {
  const body = { query: { term: { objectType: 'plan' } }, size: 0, track_total_hits: true };
  const { text } = await call({ url: apiUrl, token }, 'POST', '/v1/search', { body });
  if (JSON.parse(text).total?.value !== plans)
    throw new Error(`A search for ${plans} plans returned ${text}`);
}

const withConsumers = (drains: readonly Drain[], number: number) =>
  drains.filter(({ consumers }) => consumers === number);

function describe(drains: readonly Drain[]): string {
  const columns = consumerCounts.map((number) => withConsumers(drains, number));
  const row = (name: string, read: (column: readonly Drain[]) => number | undefined, digits = 0) => [
    name,
    ...columns.map((column) => (read(column)?.toFixed(digits) ?? '–').padStart(6)),
  ];
  const toRates = (column: readonly Drain[]) => column.map(({ tookMs }) => (backlog * 1_000) / tookMs);
  const cores = cpus().length;
  const toShare = (column: readonly Drain[], readUs: (drain: Drain) => number) =>
    (100 * sum(column.map(readUs))) / (sum(column.map(({ tookMs }) => tookMs)) * 1_000 * cores);
  const names = [...(columns.at(-1)?.[0]?.cpuUs.keys() ?? [])];
  return [
    `Backlogs of ${count(backlog, 'plan')} with ${federal.benefits} benefits each; ${count(columns[0]?.length ?? 0, 'turn')}`,
    table([
      row('search consumers', ([first]) => first?.consumers),
      row('plans per second, median', (column) => median(toRates(column))),
      row('  slowest turn', (column) => Math.min(...toRates(column))),
      row('  fastest turn', (column) => Math.max(...toRates(column))),
      ['CPU for a plan, in ms', ...columns.map(() => '')],
      ...Object.entries(components).map(([name, processes]) =>
        row(`  ${name}`, (column) => median(column.map((each) => toMsPerPlan(each, processes))), 2),
      ),
      row(
        "  Java's compilers, within Elasticsearch",
        (column) => median(column.map(({ compilersUs }) => compilersUs / backlog / 1_000)),
        2,
      ),
      [`CPU, in % of ${count(cores, 'core')}`, ...columns.map(() => '')],
      ...names.map((name) =>
        row(`  ${name}`, (column) =>
          column[0]?.cpuUs.has(name) ? toShare(column, ({ cpuUs }) => cpuUs.get(name) ?? 0) : undefined,
        ),
      ),
      row('  idle', (column) => Math.max(0, 100 - toShare(column, ({ cpuUs }) => sum([...cpuUs.values()])))),
    ]),
  ].join('\n');
}

const toMsPerPlan = ({ cpuUs }: Drain, processes: RegExp) =>
  sum([...cpuUs].flatMap(([name, us]) => (processes.test(name) ? [us] : []))) / backlog / 1_000;

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
