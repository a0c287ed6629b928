/** Measures how long a new plan is missing from searches. */
import { check, sleep } from 'k6';
import exec from 'k6/execution';
import { Trend } from 'k6/metrics';
import type { Options } from 'k6/options';
import { createPlan, searchPlans } from './lib/api.ts';
import { type Base, timeouts } from './lib/lifecycle.ts';
import { makePlan } from './lib/plans.ts';
import { atRate } from './lib/settings.ts';

export { removePlans as teardown, startEmpty as setup } from './lib/lifecycle.ts';

/** Milliseconds from the response to the create until a search finds the plan. */
const freshness = new Trend('freshness', true);
const minPauseMs = 200;
const maxWaitMs = 30_000;

export const options: Options = {
  ...timeouts,
  scenarios: { freshness: atRate(20, '1m', 3) },
  thresholds: { checks: ['rate>0.999'], dropped_iterations: ['count==0'], freshness: ['p(99)<2000'] },
};

export default function ({ run }: Base): void {
  const plan = makePlan(run, exec.scenario.iterationInTest);
  if (createPlan(plan) === undefined) return;
  const createdMs = Date.now();
  let isFound = false;
  for (let waitedMs = 0; !isFound && waitedMs < maxWaitMs; waitedMs = Date.now() - createdMs) {
    // Longer pauses keep the searches from adding to a backlog.
    sleep(Math.min(Math.max(minPauseMs, waitedMs / 10), maxWaitMs - waitedMs) / 1_000);
    isFound = searchPlans(`objectId=${plan.objectId}`).includes(`"${plan.objectId}"`);
  }
  if (check(isFound, { 'a plan is found within 30 s': (is) => is })) freshness.add(Date.now() - createdMs);
}
