/** What every script does before and after its load. */
import { sleep } from 'k6';
import type { Options } from 'k6/options';
import { inGroups } from '../../src/lib/groups.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { deletePlans, importPlans, type Written } from './api.ts';
import { makePlan, newRun, planPrefix } from './plans.ts';
import { readJson, send } from './request.ts';
import { keepsPlans, numberOr } from './settings.ts';

type Manifest = components['schemas']['Manifest'];

/** What `setup` gives to all iterations, and to `teardown`. */
export interface Base {
  /** Part of all IDs of the run. */
  readonly run: string;
  /** Plans that the load only reads. */
  readonly plans: readonly Written[];
}

/** k6's default of one minute is too short for many plans. */
export const timeouts: Options = { setupTimeout: '10m', teardownTimeout: '10m' };

const plansPerRequest = 500;

/** The `setup` of a script that creates its plans during the load. */
export const startEmpty = (): Base => ({ run: newRun(), plans: [] });

/** Creates the plans that the load reads, LOAD_PLANS or `count`, and waits until searches find them. */
export function createBase(count: number, make = makePlan): Base {
  const base = startEmpty();
  const all = Array.from({ length: numberOr('LOAD_PLANS', count) }, (_, number) => make(base.run, number));
  try {
    const plans = inGroups(all, plansPerRequest).flatMap(importPlans);
    waitUntilSearchable(plans);
    return { ...base, plans };
  } catch (error) {
    // k6 runs no teardown after a failed setup.
    removePlans(base);
    throw error;
  }
}

function waitUntilSearchable(plans: readonly Written[]): void {
  const newest = plans.reduce((max, { etag }) => Math.max(max, Number(JSON.parse(etag))), 0);
  const request = { name: 'wait', expected: [200, 503], headers: { 'Change-Token': `${newest}` } };
  while (send('GET', '/v1/plans?limit=1', request).status === 503) sleep(1);
}

/** The `teardown` of every script. The manifest also lists plans that searches don't find yet. */
export function removePlans({ run }: Base): void {
  if (keepsPlans) return;
  const own: Manifest['items'] = [];
  for (let path: string | undefined = '/v1/manifest'; path !== undefined;) {
    const response = send('GET', path, { name: 'manifest', expected: [200] });
    const page: Manifest | undefined = readJson(response);
    if (page === undefined)
      throw new Error(
        `The plans ${planPrefix(run)}… remain, because the manifest returned ${response.status}.`,
      );
    own.push(...page.items.filter(({ objectId }) => objectId.startsWith(planPrefix(run))));
    path = page.cursor && `/v1/manifest?cursor=${encodeURIComponent(page.cursor)}`;
  }
  for (const plans of inGroups(own, plansPerRequest)) deletePlans(plans);
}
