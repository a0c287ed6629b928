import { findFormerHolders } from '../es/history-holders.ts';
import type { Caller } from '../store/caller.ts';
import { chooseHolder, maxListedHolders } from '../store/choose-holder.ts';
import { listHolders } from '../store/holders.ts';
import type { Context } from './context.ts';
import { openHistory } from './revisions.ts';

/**
 * Restricts a caller who sees all organizations to the one whose history an ID means, so that the revisions of two
 * plans are never mixed. That is the holder of the existing plan, as for a read. If there is none, the same choice is
 * made among the organizations that have had the ID. Throws `Failure`, with `ambiguous-id` or `unavailable`.
 */
export async function toHistoryCaller(
  context: Context,
  caller: Caller,
  id: string,
  signal: AbortSignal,
): Promise<Caller> {
  if (!caller.all) return caller;
  const { isShared, living, deleted } = await listHolders(context.store, caller, id);
  const restrictTo = (org: string | undefined) =>
    org === undefined ? caller : { ...caller, org, all: false };
  if (living.length > 0 && (isShared || !caller.hasOneIdSpace))
    return restrictTo(chooseHolder(caller, living));

  const filter = { ...(await openHistory(context, caller, undefined, signal)), ids: [id] };
  const bounds = { limit: maxListedHolders, timeoutMs: context.searchTimeoutMs, signal };
  const former = await findFormerHolders(context.search, filter, bounds);
  // Where `_org` is only a label, plans that had the ID one after the other share a history.
  if (caller.hasOneIdSpace && !isShared && !former.isShared) return caller;
  if (living.length > 0) return restrictTo(chooseHolder(caller, living));
  // A full list may have left out the caller's own organization.
  const mayLackOwn = former.orgs.length === maxListedHolders && caller.org !== undefined;
  const own = mayLackOwn
    ? await findFormerHolders(context.search, { ...filter, org: caller.org }, bounds)
    : undefined;
  return restrictTo(chooseHolder(caller, [...deleted, ...former.orgs, ...(own?.orgs ?? [])]));
}
