/**
 * A sync first checks, and then writes. While it checks, any problem or error ends it as `stopped`, with nothing
 * written. While it writes, any refusal or error ends it as `unfinished`.
 *
 * It keeps no journal and takes no lock. Each write is conditional on the revision that was compared, so the next run
 * after a kill writes the rest, and of two runs at a time, one is refused or finds the other's writes at its end.
 */

import { newId, toChangeHeaders } from '../../files/change-sets/names.ts';
import type { Decision } from '../../files/plans/decision.ts';
import { declareAll } from '../../files/plans/declare.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import { program } from '../../src/lib/terminal/program.ts';
import { describeChanges, writeLine } from '../../src/plan/rates/describe.ts';
import { offerEncodings } from '../encoding.ts';
import { type Api, toSend } from '../import/api.ts';
import { PlanChecks } from '../import/plan-checks.ts';
import { findOrg, findSubject } from '../sign-in/me.ts';
import { userPath } from '../user-path.ts';
import { type Difference, findDifference, type Kind, noPlans } from './difference.ts';
import type { Limits } from './guards.ts';
import { findSource } from './label.ts';
import { type Opening, openSyncedFiles } from './open-files.ts';
import { listPlans, Snapshot } from './snapshot.ts';

export interface SyncOptions extends Limits, Omit<Opening, 'org'> {
  readonly api: Api;
  readonly signal: AbortSignal;
  readonly source: string;
  readonly overwrites: boolean;
  readonly isConfirmed: boolean;
  readonly isDryRun: boolean;
}

export interface Outcome extends Pick<Difference, 'counts' | 'problems'> {
  readonly result: 'synced' | 'unchanged' | 'previewed' | 'stopped' | 'unfinished';
  readonly changeSet?: string;
}

/** Later syncs look for this name in the history, so it must not change. */
const nameChangeSet = (source: string): string => `Synced ${source}`;

export const toStopped = (error: unknown): Outcome => ({
  result: 'stopped',
  counts: noPlans,
  problems: [toReason(error)],
});

/** @throws if it fails before it has compared the files with the store */
export async function runSync(operands: readonly string[], given: SyncOptions): Promise<Outcome> {
  const { signal, source, overwrites, isDryRun } = given;
  const org = given.api.org ?? (await findOrg(given.api, signal));
  const api = { ...given.api, org };
  const subject = await findSubject(api, signal);
  const rules = { subject, reason: nameChangeSet(source), isSync: true, overwrites, removesMissing: true };
  const checks = new PlanChecks(operands[0] && userPath(operands[0]));
  const onWrite = (kind: Kind, decision: Decision) => {
    if (isDryRun) printWrite(kind, decision);
    if (decision.plan !== undefined && kind !== 'labeled') checks.add(decision.plan);
  };
  // The files are read after the store, so that no run can replace newer plans with the older contents of its file.
  const snapshot = await Snapshot.take(api, signal, source);
  const difference = await openSyncedFiles(operands, snapshot, { ...given, org })
    .then((files) => findDifference(files, snapshot, { ...given, org, rules, onWrite }))
    .catch(offerEncodings);
  const { counts, writes } = difference;
  const toProblems = (error: unknown) => [toReason(error)];

  const problems =
    difference.problems.length > 0
      ? difference.problems
      : await writes.tryOut(toSend(api, signal)).catch(toProblems);
  if (problems.length > 0) return { result: 'stopped', counts, problems };
  if (writes.isEmpty) return { result: 'unchanged', counts, problems };
  await checks.end({ api, signal });
  if (isDryRun) return { result: 'previewed', counts, problems };

  const changeSet = newId();
  console.error(`Writing. To undo this sync, run ${program} undo ${changeSet}.`);
  const refusals = await write(difference, snapshot, changeSet, { ...given, api }).catch(toProblems);
  return { result: refusals.length > 0 ? 'unfinished' : 'synced', counts, problems: refusals, changeSet };
}

/** Returns why the store may still differ from the file. */
async function write(
  { writes, withdrawals }: Difference,
  snapshot: Snapshot,
  changeSet: string,
  { api, signal, source }: SyncOptions,
): Promise<string[]> {
  const send = toSend(api, signal);
  const expected = new Map(snapshot.listMembers().map(({ objectId, revision }) => [objectId, revision]));
  await declareAll(send, [...withdrawals], []);
  const headers = toChangeHeaders(changeSet, nameChangeSet(source));
  const refusals = await writes.commit(send, headers, ({ objectId, outcome, revision }) => {
    if (outcome === 'deleted') expected.delete(objectId);
    else expected.set(objectId, revision);
  });
  if (refusals.length > 0) return refusals;
  // Two syncs that write different plans are not refused, although their result is neither file.
  const others: string[] = [];
  for await (const { plan, revision } of listPlans(api, signal)) {
    if (findSource(plan) !== source) continue;
    if (expected.get(plan.objectId) !== revision) others.push(plan.objectId);
    expected.delete(plan.objectId);
  }
  return [...others, ...expected.keys()].map(
    (objectId) => `${objectId}: Someone changed it during the sync.`,
  );
}

/** Prints to standard error, because standard output has only the result. */
function printWrite(kind: Kind, { label, former, plan }: Decision): void {
  const changes = kind === 'changed' && former && plan ? describeChanges(former, plan) : [];
  for (const line of [`${kind.padEnd(8)} ${label}`, ...changes.map((change) => `  ${writeLine(change)}`)])
    console.error(toPrintable(line));
}
