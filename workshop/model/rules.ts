import type { Bounds } from './bounds.ts';
import { scenarios } from './scenarios.ts';

/**
 * The rules of the protocol, each with a scenario that fails without it, which shows that the rule is necessary.
 * `./dev model --tables` prints the results.
 */
export const rules = {
  tokenAtMark: ['mark compares the repair token', 'forgotten deletes'],
  endedRepairIsNotNew: ['mark does not take a repair that has ended for a new one', 'no fault'],
  epochAtMark: ['mark compares the epoch', 'rebuild'],
  exactDelete: [
    'a repair deletes a document at exactly the version found, not at the revision of the plan',
    'anti-entropy',
  ],
  horizon: ['a repair deletes nothing above its horizon (the revision read)', 'needless repairs'],
  scoreAfter: [
    'a plan that changed during its write is pending from R + 1, not from its present revision',
    'forgotten deletes',
  ],
  overtakenAdvances: [
    'the write of a plan that has changed meanwhile raises its score, and ends its backfill',
    'endless edits',
  ],
  overtakenKeepsNewerRepair: [
    'the write of a plan that has changed meanwhile ends only the repair that it has read',
    'forgotten deletes',
  ],
  overtakenEndsRejection: [
    'the accepted write of a plan that has changed meanwhile ends its rejection by the next generation',
    'endless edits, refused by the next',
  ],
  lateWriteKeepsRejection: [
    'a write that does not raise searchable ends no rejection',
    'rebuild, refused after a late write',
  ],
  repairAfterRemoval: ['a plan that lost an object during its write is repaired', 'forgotten deletes'],
  repairAfterNewerMark: [
    'a plan is repaired if a later revision was marked first, whose removals may be forgotten',
    'forgotten by both',
  ],
  repairWithoutSearchable: [
    'a changed plan without a searchable revision is repaired, because its deletion may be forgotten',
    'forgotten by both',
  ],
  pendingOldest: ['a commit keeps an older pending score (NX)', 'forgotten deletes'],
  refreshBeforeMark: ['the index is refreshed before a plan is marked', 'visibility'],
  leavingAtItsRevision: [
    'a removed object is deleted at the revision that removed it, not at the revision of the plan',
    'four commits',
  ],
  leavingSurvives: [
    'removed objects are remembered when the plan is deleted and created again',
    'forgotten deletes',
  ],
  leavingUntilSearchable: [
    'a removed object is remembered until its removal is searchable and the plan is not pending',
    'forgotten by both',
  ],
  tombstoneUntilSearchable: [
    'a deleted plan is remembered until the deletion is searchable and the plan is not pending',
    'forgotten by both',
  ],
  redeliveredDeletesAll: [
    'a redelivered message deletes all removed objects that are remembered',
    'forgotten deletes',
  ],
  retryDeletesAll: [
    'a retry after a bulk that may have been applied deletes all removed objects',
    'bulks that fail',
  ],
  retriedDeletesAll: [
    'a message from a retry queue deletes all removed objects',
    'refused content, forgotten deletes',
  ],
  onlyCompleteMarked: ['only plans whose own part of the bulk is complete are marked', 'batch in parts'],
  writtenBeforeRefresh: [
    'a plan that was written after a refresh began waits for the next refresh',
    'batch in parts',
  ],
  movedIsReadAgain: [
    'a plan that changed while its repair searched the index is read again, not skipped',
    'forgotten deletes',
  ],
  readAgain: ['a retry reads the plan again', 'rebuild'],
  acknowledgedWhole: [
    'a message with several plans is acknowledged when all of them are done',
    'message of two',
  ],
  givenUpIsRepaired: ['the plans of a message that was delivered too often are repaired', 'message of two'],
  rejectedDoesNotBlock: [
    'a rejected plan gets a message of its own, and the original message does not wait for it',
    'message of two, refused content',
  ],
  redelivered: [
    'a redelivered message is processed even if its plan is already searchable',
    'forgotten deletes',
  ],
  pendingIsClaimed: ['plans that stay pending are claimed', 'visibility'],
  sumsOverAll: ['the checksums of buckets cover all documents, not only the roots', 'anti-entropy'],
  touch: ['a repair that finds a version above the revision in Redis commits the plan again', 'rewind'],
  touchOnConflict: ['a version conflict in the bulk commits the plan again, too', 'tampering'],
  barrier: ['a process uses only what all replicas have', 'failover'],
  clockNumbers: ['a new number is above the clock, not only above the last number in Redis', 'rewind'],
  failCompares: ['a failure compares revision, epoch and token, as mark does', 'refused content'],
  failOnlyPending: ['only a plan that is still pending can fail', 'refused content'],
  failedKeepsScore: [
    'a commit to a failed plan keeps the pending score from before the failure',
    'refused content',
  ],
  markClearsFailed: ['a successful mark clears the failure', 'refused content'],
  dualWriting: ['during a rebuild, both generations are written', 'rebuild'],
  repeatsWriteAll: [
    'a later attempt writes to the live generation too, even if that has the plan already',
    'abandoned rebuild, forgotten deletes',
  ],
  backfillBeforeSwap: ['the alias moves only after every plan was written to the next generation', 'rebuild'],
  rangeBeforeSwap: ['the alias moves only after the backfill range is empty', 'rebuild'],
  commitLeavesRange: ['a commit to a plan in the backfill range adds the plan to backfill', 'rebuild'],
  rangeIsPending: [
    'after the loss of the live index, plans in the backfill range count as pending at score 0',
    'live index removed',
  ],
  emptyStartsOver: ['a Redis that came back empty starts a new live generation', 'Redis comes back empty'],
  commitKeepsDoubt: ['a commit to a plan that is pending at score 0 keeps this score', 'live index removed'],
  rangeOutlivesRebuild: [
    'the end of a rebuild keeps the backfill range of a lost index',
    'live index removed in a rebuild',
  ],
  aliasBeforeFinish: ['the alias moves before Redis records the next generation as live', 'rebuild'],
  dropAfterFinish: [
    'the old generation is dropped after Redis has recorded the next one as live',
    'abandoned rebuild',
  ],
  failForgets: [
    'a plan that fails before a rebuild has written it has no searchable revision',
    'rebuild, refused again',
  ],
  rejectionsStopSwap: [
    'a rebuild does not finish while its generation lacks a plan that it has rejected',
    'rebuild, refused by the next',
  ],
  closedRejectionFails: [
    'once the next generation is closed, a plan that it rejects has failed, even if the live one accepts it',
    'rebuild, refused by the next',
  ],
  lateRejectionKeepsSearchable: [
    'a late mark of a write that the next generation rejected does not change searchable',
    'rebuild, refused by the next',
  ],
  failEndsBackfill: ['a rebuild does not wait for a failed plan', 'rebuild, refused content'],
  abandonFences: [
    'abandoning a rebuild is recorded in Redis first, so that the rebuild cannot finish any more',
    'abandoned rebuild',
  ],
  abandonTakesAliasBack: [
    'the request that drops an abandoned generation also moves the alias back',
    'abandoned rebuild',
  ],
  adoptsAlias: [
    'if Redis knows of no rebuild, the generation behind the alias becomes live',
    'rebuild, rewind',
  ],
  baseFromStore: ['the base of a revision is the stored one, not the newest in the history', 'history'],
  trimAfterHistory: ['the stream is trimmed only up to the first revision that the history lacks', 'history'],
  trimAfterRelay: [
    'the stream is trimmed only up to the first change that the relay has not acknowledged',
    'history',
  ],
  failedStopsTrim: ['a revision that the history rejected stops the trim', 'history'],
  historyFailCompares: ['only a revision that is still pending can fail', 'history, no crashes'],
  historyEpochAtMark: ["the history's mark compares its epoch", 'history removed'],
  knownBeforeReplay: [
    'a new history index is recorded in Redis before revisions are replayed to it',
    'history removed',
  ],
  replayBeforeTrim: [
    'the stream is not trimmed until all revisions were replayed to a new history index',
    'history removed',
  ],
} as const satisfies Readonly<Record<string, readonly [text: string, scenario: string]>>;

export type Rule = keyof typeof rules;
export type Rules = Readonly<Record<Rule, boolean>>;

// Object.keys loses the type of the keys.
export const ruleNames = Object.keys(rules) as Rule[];

/** Returns all rules, with these disabled. */
export function rulesWithout(...without: readonly Rule[]): Rules {
  // Object.fromEntries loses the type of the keys.
  return Object.fromEntries(ruleNames.map((rule) => [rule, !without.includes(rule)])) as Rules;
}

/** Returns the model that fails because it lacks this rule. */
export function modelWithout(rule: Rule): { readonly bounds: Bounds; readonly rules: Rules } {
  const scenario = scenarios.find(({ name }) => name === rules[rule][1]);
  if (scenario === undefined) throw new RangeError(`no scenario for ${rule}`);
  return { bounds: scenario.bounds, rules: rulesWithout(rule) };
}
