/** Sends 70% reads, 10% conditional reads, 10% writes, and 10% searches, at a constant rate. */
import type { Options } from 'k6/options';
import { timeouts } from './lib/lifecycle.ts';
import { atRate } from './lib/settings.ts';

export { removePlans as teardown } from './lib/lifecycle.ts';
export { mixedIteration as default, setup } from './lib/mix.ts';

export const options: Options = {
  ...timeouts,
  scenarios: { steady: atRate(300, '3m') },
  thresholds: {
    checks: ['rate>0.999'],
    dropped_iterations: ['count==0'],
    'http_req_duration{name:read}': ['p(99)<100'],
    'http_req_duration{name:conditional}': ['p(99)<100'],
    'http_req_duration{name:create}': ['p(99)<250'],
    'http_req_duration{name:search}': ['p(99)<500'],
    'http_req_duration{name:has_child}': ['p(99)<500'],
    'http_req_duration{name:has_parent}': ['p(99)<500'],
  },
};
