/** Reads the versions of a plan whose undo the API cannot decide alone, and finds its way back. */
import { describeValues } from '../../plan/document/reverse.ts';
import type { Fault } from '../writes/transact.ts';
import {
  ErasedError,
  readChange,
  readEach,
  readOwner,
  readStored,
  type Send,
  type StoredVersion,
  type Written,
} from './history.ts';
import { type Change, isSame, listObjects, rewind, type Stop } from './rewind.ts';
import type { Trail } from './trails.ts';

export interface WayBack {
  readonly trail: Trail;
  readonly stored: StoredVersion;
  /** For each write, unless the history lacks a version. */
  readonly changes: readonly Change[];
  /** The last one is the result. Empty if there are faults, or an earlier undo has got there. */
  readonly stops: readonly Stop[];
  readonly faults: readonly Fault[];
}

export async function readWayBack(send: Send, trail: Trail): Promise<WayBack> {
  const { objectId, writes, undos, edit } = trail;
  const stored = await readStored(send, objectId);
  const changes: Change[] = [];
  const stay = (...details: string[]): WayBack => {
    return { trail, stored, changes, stops: [], faults: details.map((detail) => ({ objectId, detail })) };
  };
  /** An earlier undo may have stopped on the way, so the way begins where that began. */
  let done: Change = { before: stored.plan, after: stored.plan };
  try {
    for (const write of writes) changes.push(await readChange(send, [write]));
    if (undos.length > 0) done = await readChange(send, undos);
  } catch (error) {
    if (error instanceof ErasedError) return stay(error.message);
    throw error;
  }
  const results = rewind(changes, done.before);
  const end = results.at(-1) ?? { plan: done.after };
  if ('reason' in end)
    return stay(...(end.conflicts?.map((each) => `${each.path} ${describeValues(each)}`) ?? [end.reason]));
  if (isSame(end.plan, done.after) && (undos.length > 0 || edit !== undefined)) return stay();
  if (edit !== undefined || !isSame(done.after, stored.plan)) return stay(describeEdit(edit));
  const stops = writes.flatMap(({ revision }, at) => {
    const result = results[at];
    return result && 'plan' in result ? { objectId, revision, plan: result.plan } : [];
  });
  return { trail, stored, changes, stops, faults: [] };
}

const describeEdit = (edit: Written | undefined): string =>
  `${edit?.actorName ?? edit?.actor ?? 'Someone'} wrote the plan after an earlier undo of this change. Undo that write first, or edit the plan.`;

/** Returns the objects that have left a plan, each with the plan that has it now. */
export async function readMoves(send: Send, { changes, stored }: WayBack) {
  const gone = new Set(changes.flatMap(({ before }) => listObjects(before)));
  for (const id of listObjects(stored.plan)) gone.delete(id);
  return await readEach([...gone], async (id) => ({ id, owner: await readOwner(send, id) }));
}

/** Whether it was one of the writes that gave the plan this object, or may have been. */
export const hasTaken = ({ trail, changes }: WayBack, id: string): boolean =>
  changes.length < trail.writes.length ||
  changes.some(({ before, after }) => listObjects(after).includes(id) && !listObjects(before).includes(id));
