import { connect } from '../../packages/planbase-client/index.ts';
import { api, token } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';

export const operatorScope = 'plans:read plans:write plans:admin';

/**
 * Makes two organizations whose plans have the same IDs, and are named "Mine" and "Theirs". The operator belongs to
 * `mine`, so an ID alone means that organization's plan. `outsider` is an operator of neither.
 */
export async function openTwins({ isSearchable = false } = {}) {
  const objectId = unique();
  async function openOrg(planName: string) {
    const org = `${unique()}.example`;
    const client = connect({ url: api, auth: await token({ org }) });
    const toPlan = (changes = {}, id = objectId) => ({
      ...largePlan({ objectId: id, services: 0, org }),
      planName,
      ...changes,
    });
    const { revision } = await client.plans.create(toPlan(), {
      headers: isSearchable ? { prefer: 'wait=30' } : {},
    });
    return {
      org,
      client,
      revision,
      toPlan,
      rename: (name: string, writer = client) =>
        writer.plans.update(objectId, (plan) => ({ ...plan, planName: name })),
    };
  }
  const [mine, theirs] = [await openOrg('Mine'), await openOrg('Theirs')];
  const operator = await token({ org: mine.org, scope: operatorScope });
  return {
    objectId,
    mine,
    theirs,
    operator,
    outsider: await token({ org: `${unique()}.example`, scope: operatorScope }),
    planbase: connect({ url: api, auth: operator }),
    /** Returns the names of both plans, "Mine" first; undefined for one that is deleted. */
    readNames: () =>
      Promise.all(
        [mine, theirs].map(async ({ client }) => (await client.plans.find(objectId))?.plan.planName),
      ),
  };
}
