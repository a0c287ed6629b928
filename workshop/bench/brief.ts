import { planNumber, unique } from '../../test/support/plans.ts';
import type { Bench } from './bench.ts';
import { type Comparison, compare } from './harness/compare.ts';
import { listPidsOf } from './harness/cpu.ts';
import { startApi } from './harness/processes.ts';
import { createPlan, createRequest } from './plans.ts';

type Encode = (plan: object) => string;

const toWhole: Encode = (plan) => JSON.stringify(plan);

/** Returns a plan as JSON, without anything that the server can supply. */
function toBrief(plan: object): string {
  const isSupplied = (parent: unknown, key: string) =>
    ['_org', 'objectType', 'creationDate'].includes(key) || (key === 'objectId' && parent !== plan);
  return JSON.stringify(plan, function (this: unknown, key, value) {
    return isSupplied(this, key) ? undefined : value;
  });
}

/**
 * Compares the CPU that the API and Redis need for a plan that the server completes with that for a whole one. A control
 * has whole plans on both sides, so the distance of its ratio from 1 is noise.
 */
export const briefBench: Bench = {
  name: 'brief',
  about: 'writes that leave out what the server can supply, compared with whole ones',
  parts: ['redis', 'issuer'],
  async run(place) {
    const { url, pid } = await startApi(place);
    const pids = [pid, ...listPidsOf(place, /^redis/)];
    const create = createRequest(place.token);
    const toCreate = (encode: Encode) => ({
      url,
      pids,
      request: { ...create, body: encode(planNumber('@N@')) },
    });
    const toReplace = async (encode: Encode) => {
      const plan = planNumber(unique());
      const path = await createPlan(url, place.token, plan);
      const headers = { ...create.headers, 'if-match': '*' };
      const body = encode({ ...plan, planName: 'Plan @N@' });
      return { url, pids, request: { method: 'PUT', path, headers, body, status: 200 } };
    };
    const compareCreates = (name: string, encode: Encode): Comparison => ({
      name,
      subject: toCreate(encode),
      baseline: toCreate(toWhole),
      connections: 8,
      polls: false,
    });
    const compareReplacements = async (name: string, encode: Encode): Promise<Comparison> => ({
      name,
      subject: await toReplace(encode),
      baseline: await toReplace(toWhole),
      // Concurrent writes to one plan would make each other start again.
      connections: 1,
      polls: false,
    });
    return compare(place, [
      compareCreates('a brief POST', toBrief),
      compareCreates('  control: a whole POST', toWhole),
      await compareReplacements('a brief PUT of a stored plan', toBrief),
      await compareReplacements('  control: a whole PUT', toWhole),
    ]);
  },
};
