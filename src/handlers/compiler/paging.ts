/** A paged search reads all its pages from one point in time, which is Elasticsearch's snapshot of the index. */
import type { Principal } from '../../auth/principal.ts';
import { closePointInTime, type FoundDocuments, openPointInTime } from '../../es/search-documents.ts';
import { readCursorKey } from '../../store/cursor-key.ts';
import { publishExhaustedCursor, publishFinishedCursor } from '../../store/cursor-notices.ts';
import type { Context } from '../context.ts';
import { chargedTo } from '../limits.ts';
import { type Cursor, type CursorOwner, cursorLifetimeMs, sealCursor } from './cursors.ts';
import { readSize } from './request.ts';
import { compileSort } from './result-options.ts';

/** Opens a point in time for the pages of a search. Throws like `acquireSlot`, and `Failure('unavailable')`. */
export async function openFirstPage(
  context: Context,
  principal: Principal,
  lifetimeMs = cursorLifetimeMs,
): Promise<Cursor> {
  const { cursors, search } = context;
  const slotId = cursors.open(chargedTo(context, principal));
  try {
    const pointInTime = await openPointInTime(search, lifetimeMs);
    cursors.onClose(slotId, () => void closePointInTime(search, pointInTime));
    return { slotId, pointInTime, expiresAtMs: Date.now() + lifetimeMs };
  } catch (error) {
    cursors.close(slotId);
    throw error;
  }
}

/** Returns the cursor of the next page. After the last page, it finishes the search, and returns undefined. */
export async function turnPage(
  context: Context,
  owner: CursorOwner,
  page: Cursor,
  { hits: { hits }, pointInTime = page.pointInTime }: FoundDocuments,
): Promise<string | undefined> {
  const size = readSize(owner.request);
  // Drop the sort value that Elasticsearch appends. It is the hit's position among the documents of all organizations,
  // whose size the cursor's length would reveal.
  const after = hits[size - 1]?.sort?.slice(
    0,
    compileSort(owner.request.sort).length + (owner.caller.all ? 1 : 0),
  );
  if (hits.length > size && after !== undefined)
    return sealCursor(await readCursorKey(context.store), owner, { ...page, pointInTime, after });
  // A point in time is kept briefly so that the last page can be retried. If that page is also the first, a retry has
  // no cursor and opens a new point in time, so close this one now.
  if (owner.request.cursor === undefined) context.cursors.close(page.slotId);
  else finishPages(context, page);
  return undefined;
}

/**
 * Lets a new search take over the cursor's slot (see `OpenCursors`), in whichever API process holds it. Until that
 * happens, the slot keeps its expiry time.
 */
export function exhaustPages({ cursors, store }: Context, { slotId }: Cursor): void {
  if (cursors.has(slotId)) cursors.exhaust(slotId);
  else publishExhaustedCursor(store, slotId);
}

/** Like `exhaustPages`, but the slot is also closed after a minute. */
export function finishPages({ cursors, store }: Context, { slotId }: Cursor): void {
  if (cursors.has(slotId)) cursors.finish(slotId);
  else publishFinishedCursor(store, slotId);
}

/** Ends a paged search at once, whichever process has its slot. Never throws. */
export async function closePages(context: Context, { slotId, pointInTime }: Cursor): Promise<void> {
  if (context.cursors.has(slotId)) return context.cursors.close(slotId);
  publishFinishedCursor(context.store, slotId);
  await closePointInTime(context.search, pointInTime);
}
