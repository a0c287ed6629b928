/**
 * Finds out which changes of a list have been undone. A change is a single write, or a change set: a group of writes
 * with one ID. An undo is itself a change set, and undoing it is a "redo."
 */
import { groupBy } from '../../src/lib/group-by.ts';
import {
  type ChangeSet,
  isAsBefore,
  listChangeSets,
  listRevisions,
  listWrites,
  readEach,
  type Send,
  type Written,
} from './history.ts';
import { withoutLost } from './lost.ts';
import { findTarget, isUndo, isUndoOf } from './names.ts';
import { listEdits, toChangeId } from './trails.ts';

export interface Listed {
  /** The ID of the change set, or the revision of a single write. */
  readonly id: string;
  readonly org: string;
  /** The time of the change's last write. */
  readonly at: string;
  readonly writeCount: number;
}

export interface Undone<Change> {
  /** The latest undo that was not undone in turn. Undoing it redoes the change. */
  readonly by: Change;
  /** The earlier undos that are still in effect, if the change was undone in several change sets. */
  readonly earlier?: readonly Change[];
  readonly isWhole: boolean;
}

export const toKey = ({ org, id }: Listed): string => `${org} ${id}`;

export function toListed({ changeSet, _org, lastAt, created, changed, deleted }: ChangeSet): Listed {
  return { id: changeSet, org: _org, at: lastAt, writeCount: created + changed + deleted };
}

/**
 * Finds the undos of a change. They count as complete if they have at least as many writes as the change.
 *
 * @param changes newest first
 * @param known the results for the newer changes, by `toKey`
 */
function findUndone<Change extends Listed>(
  change: Change,
  changes: readonly Change[],
  known?: ReadonlyMap<string, Undone<Change>>,
): Undone<Change> | undefined {
  const undos = changes.filter(
    (each, at) =>
      each.org === change.org &&
      each.at >= change.at &&
      each.id !== change.id &&
      isUndoOf(each.id, change.id) &&
      !(known ? known.get(toKey(each)) : findUndone(each, changes.slice(0, at)))?.isWhole,
  );
  const [by, ...earlier] = undos;
  const undoneCount = undos.reduce((sum, { writeCount }) => sum + writeCount, 0);
  return by && { by, ...(earlier.length > 0 && { earlier }), isWhole: undoneCount >= change.writeCount };
}

/** Returns the undos of each undone change, by `toKey`. It asks the API, so `changes` need not include the undos. */
export async function readUndone<Change extends Listed>(
  send: Send,
  changes: readonly Change[],
  toChange: (set: ChangeSet) => Change,
): Promise<Map<string, Undone<Change>>> {
  const found = new Map<string, Undone<Change>>();
  const [from] = changes.map(({ at }) => at).sort();
  const listed = from === undefined ? [] : (await listUndos(send, from)).map(toChange);
  const remains = new Map<string, readonly Written[]>();
  for (const undo of await listDamaged(send, listRelated(listed, changes))) {
    const writes = await readRemains(send, undo);
    if (writes !== undefined) remains.set(toKey(undo), writes);
  }
  const undos = listed
    .map((undo) => ({ ...undo, writeCount: remains.get(toKey(undo))?.length ?? undo.writeCount }))
    .filter(({ writeCount }) => writeCount > 0);
  const read: ReadWrites = async (set) =>
    remains.get(toKey(set)) ?? (await listWrites(send, { changeSet: set.id, org: set.org }));
  for (const change of [...undos, ...changes.filter(({ id }) => !isUndo(id))]) {
    const undone = findUndone(change, undos, found);
    if (undone === undefined) continue;
    found.set(toKey(change), {
      ...undone,
      isWhole: undone.isWhole || (await covers(send, read, undone, change)),
    });
  }
  return found;
}

/**
 * A change may have been undone by several change sets, all of which a redo must reverse. Given one of them, returns
 * the IDs of the others. There are several if undos ran at the same time, and a stored history may also have
 * a resumed undo in a change set of its own.
 *
 * @param write of the undo to reverse
 */
export async function readOtherParts(send: Send, write: Written): Promise<string[]> {
  const [own, org] = [toChangeId(write), write._org];
  const id = findTarget(own);
  if (id === undefined) return [];
  const [last] = (await listRevisions(send, { changeSet: id, org, limit: '1' })).items;
  if (last === undefined) return [];
  // `writeCount` is a placeholder. It only affects `isWhole`, which is not used here.
  const change = { id, org, at: last.at, writeCount: 0 };
  const undone = (await readUndone(send, [change], toListed)).get(toKey(change));
  const parts = undone ? [undone.by, ...(undone.earlier ?? [])] : [];
  const ids = parts.map((part) => part.id);
  // If this undo is not in the list, it has already been reversed, and the listed undos are unrelated to it.
  return ids.includes(own) ? ids.filter((part) => part !== own) : [];
}

type ReadWrites = (set: Listed) => Promise<readonly Written[]>;

/** Returns the undos of these changes, the undos of those undos, and so on. */
function listRelated(undos: readonly Listed[], changes: readonly Listed[]): Listed[] {
  const related = new Set(changes);
  for (const { id, org } of related)
    for (const undo of undos) if (undo.org === org && isUndoOf(undo.id, id)) related.add(undo);
  return undos.filter((undo) => related.has(undo));
}

/** Returns the undos that may have lost writes. Redis loses the newest writes first, so each undo's last is checked. */
async function listDamaged(send: Send, undos: readonly Listed[]): Promise<Listed[]> {
  const damaged: Listed[] = [];
  for (const [org, own] of groupBy(undos, (undo) => undo.org)) {
    // Filter by time, because a filter by change set would wait for the history, and fail while the history lags.
    const lasts = await readEach(own, async ({ id, at }) => {
      const { items } = await listRevisions(send, { org, from: at, to: toNextMs(at), limit: '1' });
      return items.filter((write) => toChangeId(write) === id && write.copyOf === undefined);
    });
    const intact = new Set((await withoutLost(send, lasts.flat())).map(toChangeId));
    damaged.push(...own.filter(({ id }) => !intact.has(id)));
  }
  return damaged;
}

const toNextMs = (time: string): string => new Date(Date.parse(time) + 1).toISOString();

/** Returns the writes of an undo that the store still has, or has again; undefined if it has all of them. */
async function readRemains(send: Send, { id, org, writeCount }: Listed): Promise<Written[] | undefined> {
  const readNewest = async (limit: string, operation?: string) =>
    (await listRevisions(send, { changeSet: id, org, limit, operation })).items;
  if (writeCount <= maxComparedWrites)
    return listEdits(await withoutLost(send, await listWrites(send, { changeSet: id, org })));
  // For a larger undo, check only a sample. It includes a deletion, because `recover` never restores lost deletions.
  const sample = [...(await readNewest('20')), ...(await readNewest('1', 'delete'))];
  const kept = await withoutLost(send, sample);
  return kept.length === sample.length ? undefined : kept;
}

async function listUndos(send: Send, from: string): Promise<ChangeSet[]> {
  const found = new Map<string, ChangeSet>();
  for (let to: string | undefined; ;) {
    const { items, isComplete } = await listChangeSets(send, { from, to, isUndo: 'true' });
    // A long-running change set can appear on several pages, so continue from the last one that is new.
    const last = items.findLast((set) => !found.has(toKey(toListed(set))));
    for (const set of items) found.set(toKey(toListed(set)), set);
    if (isComplete || last === undefined) return [...found.values()];
    to = toNextMs(last.lastAt);
  }
}

/** Larger change sets are not compared write by write, because reading them would delay the list of changes. */
const maxComparedWrites = 1_000;

/**
 * Whether the undos cover every plan of a change. A complete undo can have fewer writes than the change, if the change
 * wrote a plan twice, or if a plan was already back in its earlier state.
 */
async function covers(
  send: Send,
  read: ReadWrites,
  { by, earlier = [] }: Undone<Listed>,
  change: Listed,
): Promise<boolean> {
  if (change.writeCount > maxComparedWrites) return false;
  const left = groupBy(await read(change), ({ objectId }) => objectId);
  for (const undo of [by, ...earlier]) for (const { objectId } of await read(undo)) left.delete(objectId);
  for (const writes of left.values()) {
    const oldest = writes.at(-1);
    if (oldest !== undefined && !(await isAsBefore(send, oldest))) return false;
  }
  return true;
}
