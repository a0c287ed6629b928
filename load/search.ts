/** Searches at a constant rate: from plans to their children, back, across two levels, and for whole plans. */
import { group } from 'k6';
import type { Options } from 'k6/options';
import { findCatalogPage } from './lib/catalog.ts';
import { findByCopay, findByServiceCopay, findChildren } from './lib/joins.ts';
import { type Base, createBase, timeouts } from './lib/lifecycle.ts';
import { atRate } from './lib/settings.ts';

export { removePlans as teardown } from './lib/lifecycle.ts';

export const options: Options = {
  ...timeouts,
  scenarios: { search: atRate(10, '1m') },
  thresholds: {
    checks: ['rate>0.999'],
    dropped_iterations: ['count==0'],
    'http_req_duration{name:has_child}': ['p(99)<500'],
    'http_req_duration{name:has_parent}': ['p(99)<500'],
    'http_req_duration{name:two_joins}': ['p(99)<1000'],
    'http_req_duration{name:catalog}': ['p(99)<500'],
  },
};

export const setup = () => createBase(1_000);

export default function (base: Base): void {
  group('plans by child', findByCopay);
  group('children by plan', () => findChildren(base));
  group('plans by grandchild', findByServiceCopay);
  group('whole plans', findCatalogPage);
}
