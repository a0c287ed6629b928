/** Checks the responses to a few requests of every kind. */
import { group } from 'k6';
import exec from 'k6/execution';
import type { Options } from 'k6/options';
import { findCatalogPage } from './lib/catalog.ts';
import { findByServiceCopay } from './lib/joins.ts';
import { type Base, createBase, timeouts } from './lib/lifecycle.ts';
import { kinds, mixedIteration } from './lib/mix.ts';
import { atRate } from './lib/settings.ts';
import { editVariants } from './lib/variants.ts';

export { removePlans as teardown } from './lib/lifecycle.ts';

export const options: Options = {
  ...timeouts,
  scenarios: { smoke: atRate(40, '5s') },
  thresholds: { checks: ['rate==1'], dropped_iterations: ['count==0'] },
};

export const setup = () => createBase(20);

export default function (base: Base): void {
  if (exec.scenario.iterationInTest === 0) tryEverything(base);
  else mixedIteration(base);
}

/** Chance could leave out a kind. */
function tryEverything(base: Base): void {
  for (const [name, , iterate] of kinds) group(name, () => iterate(base));
  group('plans by grandchild', findByServiceCopay);
  group('whole plans', findCatalogPage);
  group('transactions', () => editVariants(base.run, base.plans.length));
}
