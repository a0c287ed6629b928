/**
 * An operator settles a lost write by accepting the loss, or by applying its values over later writes. Either action
 * commits a revision of the plan, so the decision is in both engines and in every backup. The lost revision is named in
 * the text of the `reason`. Stores of format 3, their history, and their backups keep these texts, so they must not
 * change.
 */
import type { HistorySummary } from '../../es/history-index.ts';

export const toAcceptedReason = (revision: number): string => `Accepted the loss of revision ${revision}`;

export const toAppliedReason = (revision: number): string =>
  `Applied the lost values of revision ${revision}`;

/** Returns the lost revision that this one has settled, if any. */
export function findSettled({ statedByClient: { reason = '' } = {} }: HistorySummary): number | undefined {
  return readSettled(reason);
}

/**
 * Returns a client's reason as it is stored. If it equals one of the texts above, a period is appended so that a
 * client's write cannot settle a loss.
 */
export function toWritersReason(reason: string): string {
  return readSettled(reason) === undefined ? reason : `${reason}.`;
}

function readSettled(reason: string): number | undefined {
  const revision = Number(reason.split(' ').at(-1));
  return [toAcceptedReason(revision), toAppliedReason(revision)].includes(reason) ? revision : undefined;
}
