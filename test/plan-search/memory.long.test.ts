import { expect, test } from 'bun:test';
import { makeOrg } from '../search/own-org.ts';
import { peakMiB, resetPeak, residentMiB } from '../support/memory.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { authorize, call } from '../support/planbase.ts';
import { storeLargePlans } from './large-plans.ts';

const planbase = await startPlanbase({ ANTI_ENTROPY_MS: '3600000' });
const large = await makeOrg();
await storeLargePlans(planbase, large, 20);
await planbase.untilAtRest();

const ofOneOrg = Array(8).fill(large.headers);
// Operators see the same plans, but each has the budget of their own organization.
const ofEightOrgs = await Promise.all(
  ofOneOrg.map((_, at) => authorize({ org: `${at}.example`, scope: 'plans:read plans:admin' })),
);

/**
 * Selecting paths parses each plan, which leaves more garbage than the responses hold. How much of it piles up depends
 * on the collector's timing. These options of JavaScriptCore collect all of it after every 16 MiB instead.
 */
const steadyCollector = {
  BUN_JSC_gcMaxHeapSize: `${16 * 2 ** 20}`,
  BUN_JSC_useGenerationalGC: '0',
  BUN_JSC_useConcurrentGC: '0',
};

test.each([
  ['whole plans by one organization', 64, ofOneOrg, true, {}],
  ['whole plans by eight organizations', 256, ofEightOrgs, true, {}],
  ['selected paths by eight organizations', 150, ofEightOrgs, ['planName', 'benefits'], steadyCollector],
])(
  'eight simultaneous searches for 19 MiB of %s take less than %d MiB',
  async (title, budgetMiB, callers, _source, collector) => {
    // Under test, a process also parses each of its responses. With a cache, it would already have the plans.
    const api = await planbase.start('api', { NODE_ENV: 'production', CACHE_BYTES: '0', ...collector });
    const search = async (headers, size) => {
      const response = await call('POST', '/v1/elastic/plans/_search', {
        base: api.url,
        headers,
        body: { size, _source },
      });
      await response.bytes();
      return response.status;
    };
    for (const headers of callers) await search(headers, 0);
    resetPeak(api.pid);
    const beforeMiB = residentMiB(api.pid);
    const statuses = await Promise.all(callers.map((headers) => search(headers, 20)));
    const grownMiB = peakMiB(api.pid) - beforeMiB;
    await api.stop();
    console.log(
      `${title}: the process grew by ${Math.round(grownMiB)} MiB, and answered ${statuses.join(', ')}`,
    );
    expect(new Set(statuses.filter((status) => status !== 503))).toEqual(new Set([200]));
    expect(grownMiB).toBeLessThan(budgetMiB);
  },
);
