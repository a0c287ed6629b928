import { type Api, mapEach } from '../../local/api.ts';
import type { Version } from '../journal/plans.ts';
import { sendWrite } from '../journal/write.ts';
import type { Point } from './points.ts';

/** Collects the last acknowledged write of each plan. */
export class Acknowledged {
  /** Undefined after a delete; `unknown` if a later write got no answer, so that it may have happened. */
  readonly plans = new Map<string, Version | undefined | 'unknown'>();
  /** Number of acknowledged writes. */
  writes = 0;

  add({ metric, metadata: { plan, etag } }: Point): void {
    if (plan === undefined) return;
    if (metric === 'acknowledged') {
      this.writes += 1;
      this.plans.set(plan, etag ? { revision: Number(etag.replaceAll('"', '')) } : undefined);
    }
    if (metric === 'unanswered' && this.plans.has(plan)) this.plans.set(plan, 'unknown');
  }
}

/** Deletes plans and returns how many of them existed. */
export async function deletePlans(api: Api, plans: readonly string[]): Promise<number> {
  const answers = await mapEach(plans, (plan) => sendWrite(api, { plan, operation: 'delete' }));
  return answers.filter(({ status }) => status === 204).length;
}
