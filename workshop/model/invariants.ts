import type { Model } from './action.ts';
import { isUnnoticed } from './actions/index-reconciler.ts';
import { at } from './at.ts';
import { isLiveLost, mayNeedOverdueClaims, objectCount } from './bounds.ts';
import { numberName, objectName, planName } from './format.ts';
import { lowestScore } from './numbers.ts';
import { has, isAnnounced, mayHave } from './plans.ts';
import { isInDoubt, needsBackfill } from './range.ts';
import { exists, seen } from './search-index.ts';
import { type State, stages } from './state.ts';

/** Returns the violated invariant of this state, if any. */
export function broken(state: State, model: Model): string | undefined {
  if (state.repeated === 1) return 'a number was issued twice';
  return (
    aliasFault(state) ??
    strandedFault(state, model) ??
    historyFault(state) ??
    linkFault(state) ??
    (isUntold(state, model) ? undefined : promiseFault(state, model))
  );
}

/** Whether a loss of data in Redis or of the live index is not yet detected. */
const isUntold = (state: State, { bounds }: Model): boolean =>
  state.rewound === 1 || state.tampersLeft < bounds.tampers || bounds.consumers === 0 || isUnnoticed(state);

function aliasFault(state: State): string | undefined {
  // The index was removed, and the index reconciler will create another one.
  if (isUnnoticed(state) || state.redis.isLiveUncreated === 1) return undefined;
  return exists(state, state.alias) ? undefined : 'the alias points to no generation';
}

/**
 * Checks that something leads to the next write of each pending plan: a message, a requested repair, a place in
 * `backfill`, or a writer. Without this check, the claim of overdue plans would hide a rule that forgets a plan.
 */
function strandedFault(state: State, { bounds }: Model): string | undefined {
  if (mayNeedOverdueClaims(bounds)) return undefined;
  for (const [p, plan] of state.redis.plans.entries()) {
    if (plan.pending === 0 || plan.token !== 0 || needsBackfill(state.redis, plan)) continue;
    if (!isAnnounced(state, p) && !hasWriter(state, p))
      return `${planName(p)} waits until it is overdue, although no message was lost`;
  }
  return undefined;
}

/** Whether a consumer has the plan's message, and has yet to mark the plan. */
function hasWriter({ consumers }: State, p: number): boolean {
  return consumers.some(({ inFlight, unread }) => {
    const { stage } = at(inFlight, p);
    return has(unread, p) || (stage !== stages.idle && stage !== stages.marked);
  });
}

function historyFault(state: State): string | undefined {
  for (const [i, change] of state.redis.changes.entries()) {
    if (change.revision === 0 && (state.historyStored & (1 << i)) !== 0)
      return 'the history has a revision that Redis does not know';
    if (change.trimmed === 1 && change.lost === 0 && (state.historyStored & (1 << i)) === 0) {
      return `revision ${numberName(change.revision)} was trimmed from the stream, but is not in the history`;
    }
  }
  return undefined;
}

function linkFault({ redis: { changes } }: State): string | undefined {
  for (const { revision, plan, base } of changes) {
    if (revision === 0) break;
    const before = changes.findLast(
      (each) => each.plan === plan && each.revision !== 0 && each.revision < revision,
    );
    if (base !== (before?.tree ? before.revision : 0))
      return `revision ${numberName(revision)} does not name the revision that it replaced`;
  }
  return undefined;
}

/**
 * Checks that searches see what Redis reports as searchable: the plan at `searchable`, and at all revisions below its
 * score in `pending`, for which a waiting client gets a response. Waits for a failed plan end with the state `failed`,
 * so only its `searchable` is checked.
 */
function promiseFault(state: State, model: Model): string | undefined {
  for (const [p, plan] of state.redis.plans.entries()) {
    const score = isInDoubt(state.redis, plan, model.rules) ? lowestScore : plan.pending;
    // After a loss of the live index, no revision is reported as searchable until it is written again.
    const isTold = plan.searchable !== 0 && (!isLiveLost(model.bounds) || score !== lowestScore);
    if (isTold) {
      const fault = missing(state, p, plan.searchable, model);
      if (fault !== undefined) return `${planName(p)} is reported searchable at revision ${fault}`;
    }
    if (plan.failed !== 0) continue;
    const answered = lastRevisionBelow(state, p, score === 0 ? Number.POSITIVE_INFINITY : score);
    const fault = answered === 0 ? undefined : missing(state, p, answered, model);
    if (fault !== undefined) return `a client that waits for ${planName(p)} is answered at revision ${fault}`;
  }
  return undefined;
}

function lastRevisionBelow(state: State, p: number, score: number): number {
  let last = 0;
  for (const { revision, plan } of state.redis.changes) {
    if (plan === p && revision < score) last = Math.max(last, revision);
  }
  return last;
}

/** Returns what is missing if the index does not have the plan at `revision` or later. */
function missing(state: State, p: number, revision: number, { bounds }: Model): string | undefined {
  for (let object = 0; object < objectCount(bounds); object++) {
    if (!mayHave(p, object, bounds)) continue;
    const version = seen(state, state.alias, p, object, bounds);
    const absentAt = lastRevisionWithout(state, p, object);
    const name = objectName(object, bounds);
    if (version === 0 && absentAt < revision)
      return `${numberName(revision)}, but ${name} is not in the index`;
    // A late bulk may restore an object for a while if Elasticsearch has forgotten its deletion.
    const isForgiven = bounds.forgetsDeletes && absentAt > version;
    if (version !== 0 && version < revision && !isForgiven) {
      return `${numberName(revision)}, but ${name} is in the index at revision ${numberName(version)}`;
    }
  }
  return undefined;
}

/** Returns the last revision of a plan without this object. */
function lastRevisionWithout(state: State, p: number, object: number): number {
  let last = 0;
  for (const { revision, plan, tree } of state.redis.changes) {
    if (plan === p && !has(tree, object)) last = Math.max(last, revision);
  }
  return last;
}
