import type { Bench } from './bench.ts';
import { compare } from './harness/compare.ts';
import { startServer } from './harness/processes.ts';
import { createPlan } from './plans.ts';

/** Compares the CPU that the API needs for a cached plan with that of a server that does nothing else. */
export const cachedBench: Bench = {
  name: 'cached',
  about: 'GET of a plan in the cache, compared with Bun.serve and a response from memory',
  parts: ['redis', 'issuer'],
  async run(place) {
    const api = await startServer(place, 'api', ['src/main.ts', 'api'], '/readyz');
    const bare = await startServer(place, 'bare', ['bench/servers/bare.ts'], '/');
    const path = await createPlan(api.url, place.token);
    const request = { method: 'GET', path, headers: { authorization: `Bearer ${place.token}` }, status: 200 };
    const subject = { url: api.url, pids: [api.pid], request };
    const baseline = { url: bare.url, pids: [bare.pid], request };
    return compare(place, [{ name: 'a request', subject, baseline, connections: 32, polls: true }]);
  },
};
