/** Sends the requests of `steady` at a lower rate for half an hour, to find leaks. */
import type { Options } from 'k6/options';
import { timeouts } from './lib/lifecycle.ts';
import { atRate } from './lib/settings.ts';

export { removePlans as teardown } from './lib/lifecycle.ts';
export { mixedIteration as default, setup } from './lib/mix.ts';

export const options: Options = {
  ...timeouts,
  scenarios: { soak: atRate(150, '30m') },
  thresholds: {
    checks: ['rate>0.999'],
    dropped_iterations: ['count==0'],
    'http_req_duration{name:read}': ['p(99)<100'],
  },
};
