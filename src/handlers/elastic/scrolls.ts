/**
 * A scroll reads a snapshot page by page. Its position is in its ID, so the same ID gives the same page again, and a
 * client can retry. Elasticsearch keeps the position on the server instead, so many programs send their first ID for
 * every page. That cannot be told from a retry, and would give them the second page forever. So the first ID can be
 * repeated only once.
 */
import type { RawHits } from '../../es/search-documents.ts';
import { Failure } from '../../lib/failure.ts';
import type { JsonObject } from '../../lib/json/value.ts';
import { countFirstIdUse, forgetFirstIdUses } from '../../store/first-id-uses.ts';
import { exhaustPages, finishPages } from '../compiler/paging.ts';
import { toNumber } from '../compiler/spellings.ts';
import type { FindOptions } from './find.ts';
import type { Reader } from './matched-plans.ts';
import { toRefusal } from './respond.ts';
import { type Searched, type Written, writeResult } from './response.ts';
import { findIn, readDurationMs, type Snapshot, seal, withNewSnapshot } from './snapshots.ts';

/** The content of a scroll's ID. */
interface Scroll extends Snapshot {
  /** The scroll's search. */
  readonly body?: JsonObject;
  /** A hash of the position in the scroll's first ID. An ID is the first if its own position has this hash. */
  readonly firstPosition?: string;
  /** The number of hits before this position. */
  readonly servedHits?: number;
  /** Present once the last hit has been served, so that the final, empty page needs no snapshot. */
  readonly end?: { readonly total: RawHits['total']; readonly shards: number };
}

const hashPosition = (after: Scroll['after']): string =>
  Bun.SHA256.hash(JSON.stringify(after ?? []), 'base64url');

export function startScroll(
  reader: Reader,
  body: JsonObject,
  duration: string,
  options: FindOptions,
): Promise<Written> {
  const otherPaging = ['from', 'search_after', 'pit'].find((name) => toNumber(body[name] ?? 0) !== 0);
  if (otherPaging !== undefined)
    throw toRefusal([
      { pointer: `/${otherPaging}`, detail: 'must not be combined with scroll; leave it out' },
    ]);
  if (toNumber(body['size'] ?? 1) === 0)
    throw toRefusal([{ pointer: '/size', detail: 'must be at least 1 in a scroll' }]);
  return withNewSnapshot(reader, readDurationMs(duration, 'scroll'), (snapshot) => {
    const { cursors, store } = reader.context;
    cursors.onClose(snapshot.slotId, () => forgetFirstIdUses(store, snapshot.slotId));
    return answerScroll(reader, { ...snapshot, body: { track_total_hits: true, ...body } }, options);
  });
}

/** Answers with the page at a scroll's position. Throws like `findIn`. */
export async function answerScroll(
  reader: Reader,
  scroll: Scroll,
  options: FindOptions = {},
): Promise<Written> {
  const { body = {}, openedAtMs: nowMs, after, end } = scroll;
  if (end !== undefined) {
    finishPages(reader.context, scroll);
    return writeEmptyPage(end, await seal(reader, 'scroll', scroll));
  }
  const searched = await findIn(reader, scroll, body, { ...options, scroll: { nowMs, after } });
  const next = advance(scroll, searched);
  const page = writeResult(reader, searched, { _scroll_id: await seal(reader, 'scroll', next) });
  if (searched.hits.length === 0) {
    finishPages(reader.context, scroll);
    return page;
  }
  if (next.end !== undefined) exhaustPages(reader.context, scroll);
  return { ...page, warnings: [...(await checkRepetition(reader, scroll)), ...page.warnings] };
}

/** Returns the content of the ID that leads to the next page. */
function advance(scroll: Scroll, { search, found, hits, after, isShortened }: Searched): Scroll {
  const { aggs: _aggs, aggregations: _aggregations, ...withoutAggregations } = scroll.body ?? {};
  const { total } = found.hits;
  const servedHits = (scroll.servedHits ?? 0) + hits.length;
  const hasReachedTotal = total?.relation === 'eq' && servedHits === total.value;
  const hasRunOut = hits.length < search.size && !isShortened;
  return {
    ...scroll,
    // Later pages drop the aggregations, unless the search was simplified. Aggregations count toward the limits, so
    // without them, a later page could get a less simplified query than the first.
    ...(search.simplified.size === 0 && { body: withoutAggregations }),
    ...(after && { after }),
    ...(scroll.after === undefined && { firstPosition: hashPosition(after) }),
    servedHits,
    ...((hasReachedTotal || hasRunOut) && { end: { total, shards: found.shards.total } }),
  };
}

function writeEmptyPage({ total, shards }: NonNullable<Scroll['end']>, id: string): Written {
  const outline = {
    took: 0,
    timed_out: false,
    _scroll_id: id,
    _shards: { total: shards, successful: shards, skipped: 0, failed: 0 },
    hits: { total, max_score: null, hits: [] },
  };
  return { outline, warnings: [] };
}

/**
 * Counts how often the scroll's first ID has returned hits. Returns a warning the second time, and throws
 * `Failure('cursor-expired')` from then on. A client that has disconnected receives nothing, so its request does not
 * count.
 */
async function checkRepetition({ context, signal }: Reader, scroll: Scroll): Promise<string[]> {
  if (scroll.firstPosition !== hashPosition(scroll.after) || signal.aborted) return [];
  const uses = await countFirstIdUse(context.store, scroll.slotId, scroll.expiresAtMs - Date.now());
  if (uses === undefined || uses === 1) return [];
  const remedy = 'send the newest _scroll_id, which changes with every page';
  if (uses === 2)
    return [`This is the scroll's second page again, because its first ID was sent twice. Always ${remedy}.`];
  throw new Failure(
    'cursor-expired',
    `The scroll's first ID has already returned the second page twice. Start again with a new scroll, and always ${remedy}.`,
  );
}
