import { toId } from '../keys.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';

/** How the pipeline's reports name a plan to an operator, who never needs its key. */
export interface PlanName {
  readonly plan: string;
  /** Absent if the plan has been deleted and forgotten. */
  readonly org?: string;
}

/** Returns the ID and the organization of the plan with this key. Throws `Failure('unavailable')`. */
export async function namePlan({ redis, names }: Store, key: string): Promise<PlanName> {
  const org = await mapRedisErrors(redis.hget(names.key(`plan:${key}`), 'org'));
  return { plan: toId(key), ...(org ? { org } : {}) };
}

/** Returns the text for a line of a report, such as `plan "gold" of "acme.com"`. */
export const describePlan = ({ plan, org }: PlanName): string =>
  `plan ${JSON.stringify(plan)}${org === undefined ? '' : ` of ${JSON.stringify(org)}`}`;
