/**
 * The cursor of a list has the sort values of the page's last plan. They end with its ID, and in a list of several
 * organizations, with its `_org`. If that name would make the cursor too long, the plan's revision stands for it.
 */

import type { FoundPlans, PlanPlace } from '../../es/lists/plans.ts';
import { isQualified } from '../../keys.ts';
import { Failure } from '../../lib/failure.ts';
import type { Plan } from '../../plan/types.ts';
import type { Caller } from '../../store/caller.ts';
import { readCurrent } from '../../store/current-revisions.ts';
import type { Context } from '../context.ts';
import { decodeValues, encodeCursor, foreignCursor } from '../cursor.ts';
import { findRevision } from '../revisions.ts';
import type { ListOrder } from './list-request.ts';

/** The maximum length of a cursor, from the contract's schema `Position`. */
const maxCursorLength = 2_048;

/** Names the list to which a cursor belongs. */
const toList = (order: ListOrder) => `plans by ${order}`;

/** Returns the number of sort values up to and including the ID. */
const countToId = (order: ListOrder) => (order === 'objectId' ? 1 : 2);

/** Returns undefined for the last page. */
export function encodePlace(order: ListOrder, { items, end }: FoundPlans): string | undefined {
  if (end === undefined) return undefined;
  const cursor = encodeCursor(toList(order), JSON.stringify(end));
  if (cursor.length <= maxCursorLength || end.length === countToId(order)) return cursor;
  return encodeCursor(toList(order), JSON.stringify([...end.slice(0, -1), items.at(-1)?.revision]));
}

const maxValueLength = 1_024;

/** Returns the position in a cursor. Clients could forge one, so each value is checked. Throws `Failure`. */
export async function decodePlace(
  context: Context,
  caller: Caller,
  order: ListOrder,
  cursor: string,
): Promise<PlanPlace> {
  const position = decodeValues(toList(order), cursor);
  const count = countToId(order);
  const [id, revision] = position.slice(count - 1);
  if (typeof revision === 'number')
    position[count] = (await readLastPlan(context, caller, id, revision))._org;
  const isByText = order.includes('plan');
  const isValue = (value: unknown, index: number): value is PlanPlace[number] => {
    // A text sort value is null if the plan lacks that field, or if the index has yet to be rebuilt.
    if (index === 0 && isByText && value === null) return true;
    if (index === 0 && !isByText && order !== 'objectId') return Number.isFinite(value);
    return typeof value === 'string' && value.length <= maxValueLength && value.isWellFormed();
  };
  if ([count, count + 1].includes(position.length) && position.every(isValue)) return position;
  throw foreignCursor();
}

/** Reads the revision that a cursor names. Throws `Failure` unless it is one of the caller's plans. */
export async function readLastPlan(context: Context, caller: Caller, objectId: unknown, revision: unknown) {
  if (typeof objectId !== 'string' || objectId === '' || !objectId.isWellFormed() || isQualified(objectId))
    throw foreignCursor();
  if (typeof revision !== 'number' || !Number.isSafeInteger(revision) || revision < 1) throw foreignCursor();
  const [current] = await readCurrent(context.store, caller, [{ plan: objectId, revision }], 1);
  const body =
    typeof current === 'number' || current === undefined
      ? (await findRevision(context, caller, objectId, revision))?.body
      : current.toString();
  if (!body) {
    const detail = 'The plan at which this cursor stands is no longer stored. Start over without a cursor.';
    throw new Failure('malformed-parameter', detail);
  }
  // Stored plans are always valid.
  const plan: Plan = JSON.parse(body);
  return plan;
}
