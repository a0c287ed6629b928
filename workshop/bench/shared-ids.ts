import { defaultTokenRequest } from '../../local/token.ts';
import { planNumber, unique } from '../../test/support/plans.ts';
import type { Bench, Place } from './bench.ts';
import { type Comparison, compare } from './harness/compare.ts';
import { listPidsOf } from './harness/cpu.ts';
import { startApi } from './harness/processes.ts';
import { createPlan, createRead } from './plans.ts';

const secondOrg = 'example.org';

/** Compares the CPU that the API and Redis need to read a plan with a qualified key with that for an ordinary one. */
export const sharedIdsBench: Bench = {
  name: 'shared-ids',
  about: "GET of a plan whose ID another organization had first, compared with an ordinary plan's",
  parts: ['redis', 'issuer'],
  async run(place) {
    const withoutCache = { ...place, env: { ...place.env, CACHE_BYTES: '0' } };
    return compare(place, [
      await prepareReads(place, 'from the cache'),
      await prepareReads(withoutCache, 'from Redis'),
    ]);
  },
};

async function prepareReads(place: Place, name: string): Promise<Comparison> {
  const { url, pid } = await startApi(place);
  const pids = [pid, ...listPidsOf(place, /^redis/)];
  const token = await place.fetchToken({ ...defaultTokenRequest, org: secondOrg });
  const [shared, ordinary] = [planNumber(unique()), planNumber(unique())];
  const readAsSecond = (plan: object) => {
    const own = JSON.parse(JSON.stringify(plan), (key, value) => (key === '_org' ? secondOrg : value));
    return createRead(url, token, own);
  };
  await createPlan(url, place.token, shared);
  return {
    name,
    subject: { url, pids, request: await readAsSecond(shared) },
    baseline: { url, pids, request: await readAsSecond(ordinary) },
    connections: 32,
    polls: true,
  };
}
