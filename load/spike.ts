/** Raises the rate tenfold for 20 seconds, to find out what fails and how soon latencies recover. */
import type { Options } from 'k6/options';
import { timeouts } from './lib/lifecycle.ts';
import { numberOr } from './lib/settings.ts';

export { removePlans as teardown } from './lib/lifecycle.ts';
export { mixedIteration as default, setup } from './lib/mix.ts';

const rate = numberOr('LOAD_RATE', 100);

export const options: Options = {
  ...timeouts,
  scenarios: {
    spike: {
      executor: 'ramping-arrival-rate',
      startRate: rate,
      preAllocatedVUs: Math.min(rate * 5, 500),
      maxVUs: 1_000,
      stages: [
        { target: rate, duration: '20s' },
        { target: rate * 10, duration: '5s' },
        { target: rate * 10, duration: '20s' },
        { target: rate, duration: '5s' },
        { target: rate, duration: '30s' },
      ],
    },
  },
  thresholds: { checks: ['rate>0.99'], 'http_req_duration{name:read}': ['p(95)<1000'] },
};
