/** Saves the variants of plans together, as editors do, at a constant rate. */
import exec from 'k6/execution';
import type { Options } from 'k6/options';
import { type Base, timeouts } from './lib/lifecycle.ts';
import { atRate } from './lib/settings.ts';
import { editVariants, variantCount } from './lib/variants.ts';

export { removePlans as teardown, startEmpty as setup } from './lib/lifecycle.ts';

export const options: Options = {
  ...timeouts,
  scenarios: { transactions: atRate(5, '1m') },
  thresholds: {
    checks: ['rate==1'],
    dropped_iterations: ['count==0'],
    'http_req_duration{name:transaction}': ['p(99)<500'],
  },
};

export default function ({ run }: Base): void {
  editVariants(run, exec.scenario.iterationInTest * variantCount);
}
