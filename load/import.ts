/** Measures imported plans per second, with up to four concurrent imports of 500 plans each. */
import exec from 'k6/execution';
import { Counter } from 'k6/metrics';
import type { Options } from 'k6/options';
import { importPlans } from './lib/api.ts';
import { type Base, timeouts } from './lib/lifecycle.ts';
import { makePlan } from './lib/plans.ts';
import { numberOr } from './lib/settings.ts';

export { removePlans as teardown, startEmpty as setup } from './lib/lifecycle.ts';

const planCount = numberOr('LOAD_PLANS', 10_000);
const batchSize = 500;
const iterations = Math.ceil(planCount / batchSize);
const imported = new Counter('imported_plans');

export const options: Options = {
  ...timeouts,
  scenarios: {
    // k6 refuses more VUs than iterations.
    import: { executor: 'shared-iterations', vus: Math.min(4, iterations), iterations, maxDuration: '10m' },
  },
  thresholds: {
    checks: ['rate==1'],
    imported_plans: [`count==${planCount}`],
    'http_req_duration{name:import}': ['p(95)<10000'],
  },
};

export default function ({ run }: Base): void {
  const first = exec.scenario.iterationInTest * batchSize;
  const length = Math.min(batchSize, planCount - first);
  imported.add(importPlans(Array.from({ length }, (_, index) => makePlan(run, first + index))).length);
}
