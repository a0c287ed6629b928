/**
 * Measures how long a new plan takes to become searchable. Each create waits for that with `Prefer: wait`. If plans
 * polled with searches instead, any backlog would cause more searches, which would in turn lengthen the backlog.
 */
import { check } from 'k6';
import exec from 'k6/execution';
import { Trend } from 'k6/metrics';
import type { Options } from 'k6/options';
import { createSearchablePlan, searchPlans } from './lib/api.ts';
import { type Base, timeouts } from './lib/lifecycle.ts';
import { makePlan } from './lib/plans.ts';
import { atRate } from './lib/settings.ts';

export { removePlans as teardown, startEmpty as setup } from './lib/lifecycle.ts';

/** Milliseconds from sending the create until the plan is searchable. */
const freshness = new Trend('freshness', true);
const scenario = atRate(20, '1m', 3);

export const options: Options = {
  ...timeouts,
  scenarios: { freshness: scenario },
  thresholds: { checks: ['rate>0.999'], dropped_iterations: ['count==0'], freshness: ['p(99)<2000'] },
};

export default function ({ run }: Base): void {
  const number = exec.scenario.iterationInTest;
  const plan = makePlan(run, number);
  const sentMs = Date.now();
  if (!createSearchablePlan(plan)) return;
  freshness.add(Date.now() - sentMs);
  // One search a second confirms what the responses say.
  if (number % scenario.rate !== 0) return;
  check(searchPlans(`objectId=${plan.objectId}`), {
    'search: finds a searchable plan': (text) => text.includes(`"${plan.objectId}"`),
  });
}
