/** Whether the search consumers repeat work while Elasticsearch is slow, and whether they catch up after a stall. */
import { count } from '../../src/lib/count.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { Names } from '../../src/names.ts';
import type { Bench, Place } from './bench.ts';
import { limitElasticsearch } from './harness/limited-elasticsearch.ts';
import { ownRoot, startRole } from './harness/processes.ts';
import { type Measure, takeTurns, toMeasure } from './harness/turns.ts';
import { createPlan, openRedis } from './plans.ts';

const consumerCounts = [2, 4];
const documentsPerS = 100;
/** The example plan has eight documents, so these writes take 80% of the capacity. */
const plansPerS = 10;
const stallS = 15;
const beforeS = 20;
/** Without repeated work, the spare capacity makes up for the stall in 60 seconds. */
const afterS = 110;
/** The backlog rises and falls with each bulk request, so its level is the highest count within this time. */
const levelS = 10;

export const slowIndexBench: Bench = {
  name: 'slow-index',
  about: `repeated work and the backlog when Elasticsearch is 80% busy, and stalls for ${stallS} seconds`,
  minutes: 4,
  parts: ['redis', 'rabbitmq', 'es01', 'es02', 'es03', 'issuer'],
  async run(place) {
    const runs = await Promise.all(consumerCounts.map((consumers) => measure(place, ownRoot, consumers)));
    return table([
      ['search consumers', ...consumerCounts],
      ['documents sent for each one needed', ...runs.map(({ ratio }) => ratio.toFixed(2))],
      ['plans pending before the stall', ...runs.map(({ before }) => before)],
      ['  at most', ...runs.map(({ peak }) => peak)],
      [`  ${afterS} s after it`, ...runs.map(({ after }) => after)],
    ]);
  },
  async compare(place, roots) {
    const compareWith = async (consumers: number): Promise<Measure[]> => {
      const turns = await takeTurns(roots, 1, (root) => measure(place, root, consumers));
      const name = count(consumers, 'consumer');
      return [
        toMeasure(`${name}: documents sent for 100 needed`, turns, ({ ratio }) => 100 * ratio),
        toMeasure(`${name}: plans pending before the stall`, turns, ({ before }) => before),
        toMeasure(`${name}: plans pending ${afterS} s after it`, turns, ({ after }) => after),
      ];
    };
    return { measures: (await Promise.all(consumerCounts.map(compareWith))).flat(), answers: new Map() };
  },
};

/** Measures an installation of its own. Several can run side by side, because the proxy limits each, and not the CPU. */
async function measure(shared: Place, root: string, consumers: number) {
  await using started = new AsyncDisposableStack();
  const proxy = limitElasticsearch(shared.elasticsearchUrl, documentsPerS);
  started.defer(proxy.stop);
  const names = new Names(`slow-${crypto.randomUUID().slice(0, 8)}`);
  const env = { ...shared.env, NAME_PREFIX: names.scope, ELASTICSEARCH_URLS: proxy.url };
  const place = { ...shared, started, env };
  const api = await startRole(place, 'api', root);
  await startRole(place, 'relay', root);
  for (let number = 0; number < consumers; number++) await startRole(place, 'search-consumer', root);

  const redis = openRedis(place);
  const pending: number[] = [];
  const beganMs = performance.now();
  for (let written = 0; written < (beforeS + stallS + afterS) * plansPerS; written++) {
    await Bun.sleep(Math.max(beganMs + (written * 1_000) / plansPerS - performance.now(), 0));
    if (written === beforeS * plansPerS) void proxy.occupy(stallS * 1_000);
    await createPlan(api.url, place.token);
    pending.push(await redis.zcard(names.key('pending')));
  }
  const findLastLevel = (counts: readonly number[]) => Math.max(...counts.slice(-levelS * plansPerS));
  return {
    ratio: proxy.documents.ratio,
    before: findLastLevel(pending.slice(0, beforeS * plansPerS)),
    peak: Math.max(...pending),
    after: findLastLevel(pending),
  };
}
