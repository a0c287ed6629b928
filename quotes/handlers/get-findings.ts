import { checkPlan } from '../../files/checks/check-plan.ts';
import { findDesignLaw } from '../../files/checks/design-law.ts';
import { listSiblingIds, toPlanKey } from '../../files/checks/variants.ts';
import { type Context, toCaller } from '../../src/handlers/context.ts';
import { acquireSlot } from '../../src/handlers/limits.ts';
import { notFound } from '../../src/handlers/problems.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Handlers } from '../../src/routes/generated/handlers.ts';
import type { Caller } from '../../src/store/caller.ts';
import { readPlan } from '../../src/store/reads.ts';

const maxFindings = 200;

/** `GET` and `HEAD /v1/plans/{objectId}/findings`. It reads at most seven plans, and its work is linear in their size. */
export const getFindings: Handlers<Context>['getFindings'] = async (request, context) => {
  const caller = toCaller(context, request.principal);
  using _slot = acquireSlot(context, 'searches', request);
  const read = async (reader: Caller, objectId: string) => {
    const stored = await readPlan(context.store, reader, objectId);
    // The commit stores only valid plans.
    return stored && { revision: Number(stored.revision), plan: JSON.parse(stored.body) as Plan };
  };
  const own = await read(caller, request.params.objectId);
  if (own === undefined) return notFound();
  const variants = [own];
  // One at a time, so that other requests get a turn between large plans.
  for (const objectId of listSiblingIds(own.plan)) {
    const sibling = await read({ org: own.plan._org, all: false }, objectId);
    if (sibling !== undefined && toPlanKey(sibling.plan) === toPlanKey(own.plan)) variants.push(sibling);
  }
  const findings = checkPlan(variants.map(({ plan }) => plan));
  return {
    status: 200,
    body: {
      variants: variants
        .map(({ plan: { objectId }, revision }) => ({ objectId, revision }))
        .sort((a, b) => (a.objectId < b.objectId ? -1 : 1)),
      isYearKnown: findDesignLaw(own.plan.planYear) !== undefined,
      findings: findings.slice(0, maxFindings).map((each) => ({ ...each, objectIds: [...each.objectIds] })),
      isComplete: findings.length <= maxFindings,
    },
  };
};
