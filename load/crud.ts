/**
 * Measures CRUD operations per second. Each client creates, reads, replaces, and deletes nine plans at a time, one
 * request after the other.
 */
import { group } from 'k6';
import exec from 'k6/execution';
import type { Options } from 'k6/options';
import { createPlan, deletePlan, readPlan, replacePlan } from './lib/api.ts';
import { type Base, timeouts } from './lib/lifecycle.ts';
import { makePlan, type Plan } from './lib/plans.ts';
import { durationOr, numberOr } from './lib/settings.ts';

export { removePlans as teardown, startEmpty as setup } from './lib/lifecycle.ts';

const batchSize = 9;

export const options: Options = {
  ...timeouts,
  scenarios: {
    crud: { executor: 'constant-vus', vus: numberOr('LOAD_VUS', 32), duration: durationOr('1m') },
  },
  thresholds: { checks: ['rate==1'], 'http_req_duration{scenario:crud}': ['p(99)<500'] },
};

export default function ({ run }: Base): void {
  const first = exec.scenario.iterationInTest * batchSize;
  const plans = Array.from({ length: batchSize }, (_, index) => makePlan(run, first + index));
  const created = group('create', () => plans.flatMap((plan) => keep(plan, createPlan(plan))));
  group('read', () => {
    // Read from the store, not from the cache of an API process. The published benchmark sends this header, too.
    for (const { plan } of created) readPlan(plan.objectId, { 'Cache-Control': 'no-cache' });
  });
  const replaced = group('replace', () =>
    created.flatMap(({ plan, etag }) => {
      const next = { ...plan, planCostShares: { ...plan.planCostShares, copay: 60 } };
      return keep(next, replacePlan(next, etag));
    }),
  );
  group('delete', () => {
    for (const { plan, etag } of replaced.reverse()) deletePlan(plan.objectId, etag);
  });
}

/** Leaves out a plan whose write has failed. */
const keep = (plan: Plan, etag: string | undefined) => (etag === undefined ? [] : [{ plan, etag }]);
