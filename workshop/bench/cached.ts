import { call } from '../../local/api.ts';
import { planNumber, unique } from '../../test/support/plans.ts';
import type { Bench } from './bench.ts';
import { compare, measureCpuTurns } from './harness/compare.ts';
import { startApi, startServer } from './harness/processes.ts';
import { toSide } from './harness/sides.ts';
import { takeTurn, toMeasure } from './harness/turns.ts';
import { createRead } from './plans.ts';

/** Compares the CPU that the API needs for a cached plan with that of a server that does nothing else. */
export const cachedBench: Bench = {
  name: 'cached',
  about: 'GET of a plan in the cache, compared with Bun.serve and a response from memory',
  parts: ['redis', 'issuer'],
  async run(place) {
    const api = await startApi(place);
    const bare = await startServer(place, 'bare', ['workshop/bench/servers/bare.ts'], '/');
    const request = await createRead(api.url, place.token);
    const subject = { url: api.url, pids: [api.pid], request };
    const baseline = { url: bare.url, pids: [bare.pid], request };
    return compare(place, [{ name: 'a request', subject, baseline, connections: 32, polls: true }]);
  },
  async compare(place, roots) {
    const { token } = place;
    const body = planNumber(unique());
    const [subject, baseline] = await takeTurn(roots, async (root) => {
      const { url, pid } = await startApi(toSide(place, root));
      return { url, pids: [pid], request: await createRead(url, token, body) };
    });
    const plans = await takeTurn([subject, baseline], async ({ url, request }) =>
      JSON.parse((await call({ url, token }, 'GET', request.path)).text),
    );
    const turns = await measureCpuTurns(place, { subject, baseline, connections: 32, polls: true });
    return {
      measures: [toMeasure('CPU of a cached GET, µs', turns, ({ cpuUs }) => cpuUs)],
      answers: new Map([['the plan', plans]]),
    };
  },
};
