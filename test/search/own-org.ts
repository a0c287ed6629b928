import { authorize } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

/** Returns a new organization: the headers of its caller, and functions that make its objects. */
export async function makeOrg() {
  const org = `${unique()}.example`;
  const object = (name: string, objectType: string) => ({
    _org: org,
    objectId: `${org}:${name}`,
    objectType,
  });
  const plan = (name: string, properties: object = {}) => ({
    ...object(name, 'plan'),
    planType: 'PPO',
    creationDate: '2026-01-01',
    planCostShares: { ...object(`${name}:shares`, 'membercostshare'), copay: 0, deductible: 0 },
    linkedPlanServices: [],
    ...properties,
  });
  return { org, object, plan, headers: await authorize({ org, scope: 'plans:read plans:write' }) };
}
