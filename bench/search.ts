import { Redis } from 'ioredis';
import plan from '../test/fixtures/plan.json' with { type: 'json' };
import queries from '../test/fixtures/seed-queries.json' with { type: 'json' };
import type { Bench } from './bench.ts';
import { compare } from './harness/compare.ts';
import { startLoad } from './harness/processes.ts';
import { createPlan, createRequest, untilProjected } from './plans.ts';

const plans = 10_000;
const connections = 4;

/** Compares the CPU of Elasticsearch for a search through the API with that for the same search sent directly. */
export const searchBench: Bench = {
  name: 'search',
  about: 'CPU of Elasticsearch for each example query, through the API and sent directly',
  async run(place) {
    const { apiUrl, elasticsearchUrl, token, processes } = place;
    // The queries search for the example plan by its ids.
    await createPlan(apiUrl, token, plan);
    const request = createRequest(token);
    await startLoad(place)({ url: apiUrl, request, requests: plans, connections: 16, polls: false });
    const redis = new Redis(place.redisUrl);
    await untilProjected(redis).finally(() => redis.disconnect());

    const pids = processes.flatMap(({ name, pid }) => (name.startsWith('es') ? [pid] : []));
    const toContender = (url: string, path: string, body: unknown) => ({
      url,
      pids,
      request: { ...request, path, body: JSON.stringify(body), status: 200 },
    });
    const comparisons = queries.map(({ title, body }) => ({
      name: title,
      connections,
      polls: false,
      subject: toContender(apiUrl, '/v1/search', body),
      baseline: toContender(elasticsearchUrl, '/planbase-plans/_search', body),
    }));
    return `${plans} plans, ${connections} searches at a time\n${await compare(place, comparisons)}`;
  },
};
