import { type FoundDocuments, PointInTimeGoneError, searchDocuments } from '../../es/search-documents.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { readCursorKey } from '../../store/cursor-key.ts';
import { type Context, toCaller } from '../context.ts';
import { acquireSlot, chargedTo } from '../limits.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { toAdviceHeader } from '../search/advice.ts';
import { Compilation, type Schemas } from '../search/compilation.ts';
import { type Cursor, type CursorOwner, openCursor } from '../search/cursors.ts';
import { closePages, openFirstPage, turnPage } from '../search/paging.ts';
import { compileSearch, readSize } from '../search/request.ts';
import { toAggregationResults, toHit, toTotal } from '../search/results.ts';

/**
 * `POST /v1/search`. Compiles the request into an Elasticsearch query, sends it with `searchDocuments`, and converts
 * the hits to their form in the contract.
 */
export const searchPlans: Handlers<Context>['searchPlans'] = async (request, context) => {
  const { body, headers, principal, signal } = request;
  const caller = toCaller(context, principal);
  const compilation = new Compilation(caller);
  const search = compileSearch(compilation, body, context.searchTimeoutMs, body.cursor === undefined);
  if (body.closeCursor === true && body.cursor === undefined)
    compilation.fault('/closeCursor', 'needs the cursor to close; send it as cursor, with the same search');
  if (compilation.faults.length > 0) {
    return problem('invalid-body', {
      detail: 'The search is invalid or exceeds a limit. Fix the problems listed in `errors`.',
      errors: compilation.faults,
    });
  }
  using _slot = acquireSlot(context, 'searches', request);
  const cursorOwner = { principal, caller, request: body };
  const givenCursor =
    body.cursor === undefined
      ? undefined
      : openCursor(await readCursorKey(context.store), cursorOwner, body.cursor);
  if (body.cursor !== undefined && givenCursor === undefined) return problem('foreign-cursor');
  if (givenCursor !== undefined && body.closeCursor === true) {
    await closePages(context, givenCursor);
    return { status: 200, body: { tookMs: 0, partial: false, hits: [] } };
  }
  if (givenCursor !== undefined && givenCursor.expiresAtMs <= Date.now()) return problem('cursor-expired');
  // A client that sends a `Change-Token` must find the write that it came from, so wait until that is indexed.
  await context.waits.untilVisible('search', caller, decodeChangeToken(headers['change-token']), signal);
  const org = caller.all ? undefined : caller.org;
  const bounds = { owner: chargedTo(context, principal), timeoutMs: context.searchTimeoutMs, signal };
  const requireFields = () => context.search.fields.require(compilation, bounds);
  const find = (page?: Cursor) =>
    searchDocuments(context.search, { ...search, owner: bounds.owner }, page, signal);
  // While a lost index is being refilled, results could silently lack plans, so `refills` makes the search fail instead.
  const isPaged = givenCursor !== undefined || (body.paged === true && readSize(body) > 0);
  if (!isPaged) {
    const found = await context.refills.readComplete(org, () => requireFields().then(() => find()));
    // A rollback may have switched to an earlier version's index meanwhile.
    await requireFields();
    return toAnswer(cursorOwner, compilation, found);
  }
  const confirmComplete = await context.refills.requireComplete(org);
  // Later pages read the same snapshot as the first, whatever has happened to the index since.
  if (givenCursor === undefined) await requireFields();
  const page = givenCursor ?? (await openFirstPage(context, principal));
  try {
    const found = await find(page);
    await confirmComplete();
    if (givenCursor === undefined) await requireFields();
    return toAnswer(cursorOwner, compilation, found, await turnPage(context, cursorOwner, page, found));
  } catch (error) {
    const isGone = error instanceof PointInTimeGoneError;
    // Keep the point in time open only if the client can retry with its cursor. It cannot if the point in time is gone,
    // or if this was the first page, for which it has no cursor yet.
    if (isGone || givenCursor === undefined) void closePages(context, page);
    if (isGone) return problem('cursor-expired');
    throw error;
  }
};

function toAnswer(
  { caller, request }: CursorOwner,
  { inner, omitted, advice }: Compilation,
  found: FoundDocuments,
  cursor?: string,
) {
  const options = {
    sorts: request.sort?.length ?? 0,
    sort: request.sort,
    source: request._source,
    inner,
    hasOrgs: caller.all,
  };
  const total = toTotal(found.hits);
  const aggs = request.cursor === undefined ? request.aggs : undefined;
  const body: Schemas['SearchResult'] = {
    tookMs: found.tookMs,
    partial: found.reasons.length > 0,
    ...(found.reasons.length > 0 && { reasons: [...found.reasons] }),
    ...(total !== undefined && { total }),
    hits: found.hits.hits.slice(0, readSize(request)).map((hit) => toHit(hit, options)),
    ...(aggs !== undefined && { aggregations: toAggregationResults(aggs, found.aggregations) }),
    ...(cursor !== undefined && { cursor }),
  };
  const headers = {
    ...(omitted.length > 0 && { 'omitted-relations': omitted.join(', ') }),
    ...(advice.length > 0 && { 'search-advice': toAdviceHeader(advice) }),
  };
  return { status: 200 as const, headers, body };
}
