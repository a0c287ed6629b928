/**
 * Reads from the history what has happened to each plan since a change was made. An undo needs this, because a plan's
 * current values do not show whether an earlier undo or someone's edit has set them.
 */
import { groupBy } from '../../src/lib/group-by.ts';
import { inGroups } from '../../src/lib/groups.ts';
import type { Lineage } from '../../src/plan/lineage.ts';
import { listRevisions, readEach, type Send, type Written } from './history.ts';
import { listSince, maxPlans, readLineage } from './lost.ts';
import { isUndo, isUndoOf } from './names.ts';

/** The writes of one `objectId`. Lists are newest first. */
export interface Trail {
  readonly objectId: string;
  /** The writes to undo. */
  readonly writes: readonly Written[];
  /** The writes of earlier undos of this change, unless those undos were themselves undone. */
  readonly undos: readonly Written[];
  /** The newer writes that are still in effect. */
  readonly later: readonly Written[];
  /** The latest write that someone made to the plan after an earlier undo had begun. Undos do not count. */
  readonly edit: Written | undefined;
}

/** Returns the ID of a write's change set (the group of writes to which it belongs), or else its revision. */
export const toChangeId = ({ statedByClient, copyOf, revision }: Written): string =>
  statedByClient?.changeSet ?? `${copyOf ?? revision}`;

/**
 * Returns the writes that are real edits, newest first. It leaves out `repair` operations. The `recover` command
 * restores a lost write as a copy, which is also left out if its original is in the list.
 */
export function listEdits(writes: readonly Written[]): Written[] {
  const revisions = new Set(writes.map(({ revision }) => revision));
  return writes
    .filter(({ operation, copyOf = 0 }) => operation !== 'repair' && !revisions.has(copyOf))
    .sort((a, b) => b.revision - a.revision);
}

/** @param edits of one change, newest first */
export async function readTrails(
  send: Send,
  edits: readonly Written[],
  signal?: AbortSignal,
): Promise<Trail[]> {
  const first = edits.at(-1);
  if (first === undefined) return [];
  const [change, org] = [toChangeId(first), first._org];
  const undoes = (write: Written) => isUndoOf(toChangeId(write), change);
  // The result is unused: filtering by change set makes the API wait until the history has every write so far.
  await listRevisions(send, { changeSet: change, org, limit: '1' });
  const found: Omit<Trail, 'edit'>[] = [];
  const places = new Map<number, number>();
  const toPlace = (write: Written | undefined) =>
    write ? (places.get(write.revision) ?? write.revision) : 0;
  for (const group of inGroups([...groupBy(edits, ({ objectId }) => objectId)], maxPlans)) {
    if (signal?.aborted) break;
    const all = await listSince(
      send,
      group.flatMap(([, own]) => own),
    );
    const read = await readEach(group, async ([objectId, own]) => {
      let since = all.filter((write) => write.objectId === objectId);
      if (since.some(undoes)) {
        const lineage = await readLineage(send, objectId, since);
        since = since.filter(({ revision }) => lineage.kept.has(revision));
        for (const [revision, place] of placeOriginals(since, lineage)) places.set(revision, place);
      }
      const standing = listStanding(listEdits(since).sort((a, b) => toPlace(b) - toPlace(a)));
      const later = standing.filter((write) => toPlace(write) > toPlace(own[0]));
      // A change set can get more writes after it was undone. Skip the writes before that undo: they are reversed.
      const start = toPlace(standing.slice(later.length).find(undoes));
      const writes = own.filter((write) => toPlace(write) > start);
      return { objectId, writes, undos: later.filter(undoes), later };
    });
    found.push(...read);
  }
  const begun = found.reduce((least, { undos }) => Math.min(least, ...undos.map(toPlace)), Infinity);
  // Users resolve a conflict by undoing the later change. Such an undo must not count as a new conflicting edit.
  const isEdit = (write: Written) => toPlace(write) > begun && !isUndo(toChangeId(write));
  return found.map((trail) => ({ ...trail, edit: trail.later.find(isEdit) }));
}

/**
 * Corrects the order of recovered writes. If the clock was ahead when a write was made and then lost, its revision can
 * be higher than that of the copy that `recover` made, and than later writes. Yields each such revision with a sort key
 * that places it just before the copy.
 */
function* placeOriginals(writes: readonly Written[], lineage: Lineage): Generator<[number, number]> {
  for (const { revision: copy, copyOf } of writes) {
    const ahead = [...lineage.listAncestors(copyOf)].filter((revision) => revision > copy);
    for (const [distance, revision] of ahead.entries()) yield [revision, copy - distance];
  }
}

function listStanding(writes: readonly Written[]): Written[] {
  const standing: Written[] = [];
  const undos: string[] = [];
  for (const write of writes) {
    const change = toChangeId(write);
    if (undos.some((undo) => isUndoOf(undo, change))) continue;
    standing.push(write);
    if (isUndo(change)) undos.push(change);
  }
  return standing;
}
