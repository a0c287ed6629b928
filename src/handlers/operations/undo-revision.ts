import type { Handlers } from '../../routes/generated/handlers.ts';
import { changePlan } from '../change-plan.ts';
import { type Context, toCaller } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { findEarlier, findRevision } from '../revisions.ts';
import { conflict, noSuchRevision, reverse } from '../undo.ts';

type Request = Parameters<Handlers<Context>['undoRevision']>[0];

/** `POST /v1/plans/{objectId}/revisions/{revision}/undo` */
export const undoRevision: Handlers<Context>['undoRevision'] = async (request, context) => {
  const { undone, former } = await readStates(request, context);
  if (undone === undefined) return noSuchRevision();
  return changePlan<'undoRevision'>(context, request, {
    content: { undo: request.params.revision },
    heldBytes: (undone.body?.length ?? 0) + (former?.body?.length ?? 0),
    apply: (present, strict) =>
      undone.operation === 'create'
        ? conflict('This revision created the plan. To undo that, delete the plan.')
        : reverse(undone, former?.body, present, { maxBytes: context.bodyBytes, strict }),
  });
};

/** Reads the revision, and the one before it unless it has created the plan. */
async function readStates({ params, principal, signal }: Request, context: Context) {
  using _slot = acquireSlot(context, 'searches', { principal, signal });
  const { objectId, revision } = params;
  const caller = toCaller(context, principal);
  const undone = await findRevision(context, caller, objectId, revision);
  if (undone === undefined || undone.operation === 'create') return { undone };
  const number = await findEarlier(context, caller, objectId, { before: revision }, signal);
  return { undone, former: await findRevision(context, caller, objectId, number) };
}
