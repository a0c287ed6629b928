import { call } from '../local/api.ts';
import type { Bench, Place } from './bench.ts';
import { type Contender, compare, measureCpuTurns } from './harness/compare.ts';
import { untilIdle } from './harness/cpu.ts';
import { startApi, startLoad } from './harness/processes.ts';
import { type Measure, mapPair, takeTurn, toMeasure } from './harness/turns.ts';
import { createRequest, openRedis, untilProjected } from './plans.ts';

const plans = 6_000;
const clientCounts = [1, 8];
/** The API's and Java's compilers are still at work during the first searches. */
const warmUps = 1_500;

/** Every plan matches both joins. */
const search = {
  query: {
    bool: {
      filter: [
        { has_child: { type: 'planCostShare', query: { range: { copay: { gte: 1 } } } } },
        { has_child: { type: 'linkedPlanService', query: { exists: { field: 'objectId' } } } },
      ],
    },
  },
};

export const searchBench: Bench = {
  name: 'search',
  about: 'A search with two joins, compared with the same query sent to Elasticsearch directly',
  async run(place) {
    await fill(place);
    const subject = await toWarmContender(place, await startApi(place));
    const baseline = {
      url: place.elasticsearchUrl,
      pids: listNodes(place),
      request: { ...subject.request, path: '/planbase-plans/_search' },
    };
    const comparisons = clientCounts.map((connections) => {
      return { name: toClients(connections), subject, baseline, connections, polls: false };
    });
    return compare(place, comparisons);
  },
  async compare(place, roots) {
    const { token } = place;
    await fill(place);
    const sides = await takeTurn(roots, async (root) => toWarmContender(place, await startApi(place, root)));
    const measures: Measure[] = [];
    for (const connections of clientCounts) {
      const [subject, baseline] = sides;
      const turns = await measureCpuTurns(place, { subject, baseline, connections, polls: false });
      const clients = toClients(connections);
      measures.push(
        toMeasure(`Time per search with ${clients}, µs`, turns, ({ perS }) => 1e6 / perS),
        toMeasure(`CPU per search with ${clients}, µs`, turns, ({ cpuUs }) => cpuUs),
      );
    }
    const answers = await takeTurn(sides, ({ url }) =>
      call({ url, token }, 'POST', '/v1/search', { body: search }),
    );
    const found = mapPair(answers, ({ text }) => ({ ...JSON.parse(text), tookMs: 0 }));
    return { measures, answers: new Map([['the search', found]]) };
  },
};

const toClients = (count: number) => (count === 1 ? 'one client' : `${count} clients`);

const listNodes = ({ processes }: Place) =>
  processes.flatMap(({ name, pid }) => (/^es\d/.test(name) ? [pid] : []));

/** Creates the plans, and waits until the index has its replica and has finished merging. */
async function fill(place: Place): Promise<void> {
  const request = createRequest(place.token);
  await startLoad(place)({ url: place.apiUrl, request, requests: plans, connections: 16, polls: false });
  await untilProjected(openRedis(place));
  const shards = `${place.elasticsearchUrl}/_cat/shards/planbase-plans?h=prirep,state`;
  while (!/^r +STARTED/m.test(await (await fetch(shards)).text())) await Bun.sleep(500);
  for (const pid of listNodes(place)) await untilIdle(pid);
}

async function toWarmContender(place: Place, api: { url: string; pid: number }): Promise<Contender> {
  const body = JSON.stringify(search);
  const request = { ...createRequest(place.token), path: '/v1/search', body, status: 200 };
  await startLoad(place)({ url: api.url, request, requests: warmUps, connections: 4, polls: false });
  return { url: api.url, pids: [api.pid, ...listNodes(place)], request };
}
