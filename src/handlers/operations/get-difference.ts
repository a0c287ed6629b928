import { findDifference } from '../../plan/document/difference.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { narrowTo } from '../../store/caller.ts';
import { readPlan } from '../../store/reads.ts';
import { type Context, toCaller } from '../context.ts';
import { findBase } from '../find-base.ts';
import { acquireSlot } from '../limits.ts';
import { notFound } from '../problems.ts';
import { findRevision } from '../revisions.ts';

/** `GET` and `HEAD /v1/plans/{objectId}/difference` */
export const getDifference: Handlers<Context>['getDifference'] = async (request, context) => {
  const {
    params: { objectId },
    query: { from, to, with: other },
    principal,
    signal,
  } = request;
  if (other !== undefined && (from !== undefined || to !== undefined)) {
    const detail = '`with` compares two plans as they are now. Omit it, or omit `from` and `to`.';
    return problem('malformed-parameter', { detail });
  }
  const caller = toCaller(context, principal);
  using _slot = acquireSlot(context, 'searches', request);
  const later = await (to === undefined
    ? readPlan(context.store, caller, objectId)
    : findRevision(context, caller, objectId, to));
  if (!later?.body) {
    return to === undefined ? notFound() : nothing('The plan did not exist at revision `to`.');
  }
  const revision = Number(later.revision);
  let earlier: typeof later | undefined;
  // A caller who sees all organizations means the plan's own in `with`, if that has the ID.
  if (other !== undefined)
    earlier = await readPlan(context.store, caller.all ? { ...caller, org: later.org } : caller, other);
  else if (from !== undefined)
    earlier = await findRevision(context, narrowTo(caller, later.org), objectId, from);
  else {
    const written = 'operation' in later ? later : await findRevision(context, caller, objectId, revision);
    if (written === undefined)
      return nothing(`The history has lost revision ${revision}. Set \`from\` or \`with\`.`);
    const found = await findBase(context, caller, written, signal);
    if ('refused' in found) return found.refused;
    earlier = found.base;
  }
  if (!earlier?.body) {
    if (other !== undefined) return nothing('There is no plan with the objectId in `with`.');
    if (from !== undefined) return nothing('The plan did not exist at revision `from`.');
    return nothing('The plan did not exist before this revision. Set `from` or `with` to compare it.');
  }
  return {
    status: 200,
    body: {
      from: { objectId: other ?? objectId, revision: Number(earlier.revision) },
      to: { objectId, revision },
      // Stored plans are always valid, so they need no validation here.
      ...findDifference(JSON.parse(earlier.body), JSON.parse(later.body)),
    },
  };
};

const nothing = (detail: string) => problem('not-found', { detail });
