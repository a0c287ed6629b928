import { planNumber, unique } from '../../test/support/plans.ts';
import type { Bench } from './bench.ts';
import { compare } from './harness/compare.ts';
import { listPidsOf } from './harness/cpu.ts';
import { startApi } from './harness/processes.ts';
import { createPlan, createRequest } from './plans.ts';

/** Returns a plan as JSON, without anything that the server can supply. */
function toBrief(plan: object): string {
  const isSupplied = (parent: unknown, key: string) =>
    ['_org', 'objectType', 'creationDate'].includes(key) || (key === 'objectId' && parent !== plan);
  return JSON.stringify(plan, function (this: unknown, key, value) {
    return isSupplied(this, key) ? undefined : value;
  });
}

/** Compares the CPU that the API and Redis need for a plan that the server completes with that for a whole one. */
export const briefBench: Bench = {
  name: 'brief',
  about: 'writes that leave out what the server can supply, compared with whole ones',
  parts: ['redis', 'issuer'],
  async run(place) {
    const { url, pid } = await startApi(place);
    const pids = [pid, ...listPidsOf(place, /^redis/)];
    const create = createRequest(place.token);
    const toReplace = async (encode: (plan: object) => string) => {
      const plan = planNumber(unique());
      const path = await createPlan(url, place.token, plan);
      const headers = { ...create.headers, 'if-match': '*' };
      return { method: 'PUT', path, headers, body: encode({ ...plan, planName: 'Plan @N@' }), status: 200 };
    };
    return compare(place, [
      {
        name: 'a brief POST',
        subject: { url, pids, request: { ...create, body: toBrief(planNumber('@N@')) } },
        baseline: { url, pids, request: create },
        connections: 8,
        polls: false,
      },
      {
        name: 'a brief PUT of a stored plan',
        subject: { url, pids, request: await toReplace(toBrief) },
        baseline: { url, pids, request: await toReplace(JSON.stringify) },
        // Concurrent writes to one plan would make each other start again.
        connections: 1,
        polls: false,
      },
    ]);
  },
};
