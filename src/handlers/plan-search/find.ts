/**
 * Compiles a search, and sends it. Most need one request. A search for many hits reads them in groups, so that it takes
 * memory only for hits that exist, and a histogram without bounds first asks for those. Such requests share a snapshot,
 * so no write can come between them.
 */
import { currentForms, earlierForms } from '../../es/entry-forms.ts';
import type { PageBounds } from '../../es/pages.ts';
import {
  closePointInTime,
  type DocumentSearch,
  type FoundOnShards,
  openPointInTime,
  type PagePosition,
  PointInTimeGoneError,
  searchDocuments,
} from '../../es/search-documents.ts';
import { Failure } from '../../lib/failure.ts';
import type { JsonObject } from '../../lib/json/value.ts';
import { chargedTo } from '../limits.ts';
import { cursorLifetimeMs } from '../search/cursors.ts';
import { adviseOnEntries } from '../search/entry-advice.ts';
import { readRevision, writeHits } from './hits.ts';
import { addLaterHighlights } from './later-highlights.ts';
import { countFitting, type Reader } from './matched-plans.ts';
import type { Serialized } from './outline.ts';
import { countOrRecall } from './remembered-counts.ts';
import { compilePlanSearch, type PlanSearch } from './request.ts';
import { toRefusal } from './respond.ts';
import type { Searched } from './response.ts';
import type { Earlier } from './translation.ts';

export interface FindOptions {
  readonly hasTypedKeys?: boolean;
  /** That of a scroll or a point in time. */
  readonly snapshot?: PagePosition;
  /** For a page of a scroll, which has only as many hits as fit. */
  readonly scroll?: { readonly nowMs: number; readonly after?: readonly unknown[] | undefined };
}

/** One search on its way. */
interface Run {
  readonly reader: Reader;
  readonly compile: (earlier: Earlier) => PlanSearch;
  readonly send: (search: DocumentSearch) => Promise<FoundOnShards>;
  readonly isScroll: boolean;
}

export const toBounds = ({ context, principal, signal }: Reader) => ({
  owner: chargedTo(context, principal),
  timeoutMs: context.searchTimeoutMs,
  signal,
});

const incomplete = (reason: string) =>
  new Failure('unavailable', `The result would be incomplete: ${reason}. Search again.`);

/** Throws `Failure`, with `malformed-body` if the search is invalid, and `PointInTimeGoneError` for a given snapshot. */
export async function find(reader: Reader, body: JsonObject, options: FindOptions = {}): Promise<Searched> {
  const { context, caller, signal } = reader;
  const { hasTypedKeys = false, snapshot, scroll } = options;
  const { fields } = context.search;
  const bounds = toBounds(reader);
  const common = { hasTypedKeys, timeoutMs: bounds.timeoutMs, nowMs: scroll?.nowMs ?? Date.now() };
  let forms = currentForms;
  const compile = (earlier: Earlier): PlanSearch => {
    const compiled = compilePlanSearch(caller, body, { ...common, ...earlier, forms });
    if ('faults' in compiled) throw toRefusal(compiled.faults);
    return scroll?.after ? { ...compiled, search: { ...compiled.search, after: scroll.after } } : compiled;
  };
  const usual = compile({});
  // While a lost index is being refilled, results could silently lack plans, so `refills` makes the search fail instead.
  const result = await context.refills.readComplete(caller.all ? undefined : caller.org, async () => {
    const fitsIndex =
      usual.compilation.entries.length === 0 ||
      (snapshot?.hasEntryForms ?? (await fields.hasNow('entryForms', bounds)));
    forms = fitsIndex ? currentForms : earlierForms;
    const search = fitsIndex ? usual : compile({});
    if (snapshot === undefined) await fields.require(search.compilation, bounds);
    const runIn = (position: PagePosition | undefined) => {
      const send = async (each: DocumentSearch) => {
        const found = await searchDocuments(
          context.search,
          { ...each, owner: bounds.owner },
          position,
          signal,
        );
        const [gap] = found.reasons;
        if (gap !== undefined && (position !== undefined || reader.isFiltered)) throw incomplete(gap);
        return found;
      };
      return readAll({ reader, compile, send, isScroll: scroll !== undefined }, search);
    };
    const needsSeveral = search.size > search.search.size || search.probes.size > 0;
    const [searched, advice] = await Promise.all([
      needsSeveral && snapshot === undefined ? inOwnSnapshot(reader, runIn) : runIn(snapshot),
      checkCustomNames(reader, search, bounds),
    ]);
    // A snapshot would lack the same revision again, so it is of no further use.
    if (searched.omitted > 0 && snapshot !== undefined) throw new PointInTimeGoneError();
    if (searched.omitted > 0 && reader.isFiltered)
      throw incomplete('the revision of a hit has been erased or is being replaced');
    return { ...searched, warnings: [...searched.warnings, ...advice, ...searched.search.warnings] };
  });
  if (snapshot !== undefined) return result;
  // A rollback may have switched to an earlier version's index meanwhile, in which newer fields and forms find nothing.
  await fields.require(result.search.compilation, bounds);
  const needsCurrentIndex = usual.compilation.entries.length > 0 && forms === currentForms;
  if (needsCurrentIndex && !(await fields.hasNow('entryForms', bounds))) return find(reader, body, options);
  return result;
}

/** This snapshot ends with the request, so the request's slot also limits their number. */
async function inOwnSnapshot(
  { context: { search } }: Reader,
  run: (position: PagePosition) => Promise<Searched>,
): Promise<Searched> {
  const groups = { hasTokens: search.fields.has('tokens'), hasEntryForms: search.fields.has('entryForms') };
  const pointInTime = await openPointInTime(search, cursorLifetimeMs);
  try {
    return await run({ ...groups, pointInTime, expiresAtMs: Date.now() + cursorLifetimeMs });
  } catch (error) {
    throw error instanceof PointInTimeGoneError ? incomplete('its snapshot was lost') : error;
  } finally {
    void closePointInTime(search, pointInTime);
  }
}

/** Returns the search in its final form, with its first hits. */
async function sendFirst(
  run: Run,
  search: PlanSearch,
  earlier: Earlier = {},
): Promise<{ search: PlanSearch; found: FoundOnShards }> {
  const sendAgain = (known: Earlier) => sendFirst(run, run.compile(known), known);
  let found: FoundOnShards;
  try {
    found = await run.send(search.probes.size === 0 ? search.search : { ...search.search, from: 0, size: 0 });
  } catch (error) {
    // The pages of a scroll must all have the same query.
    const mayShorten =
      error instanceof Failure &&
      error.code === 'malformed-parameter' &&
      !run.isScroll &&
      !run.reader.signal.aborted;
    const simplified = mayShorten ? search.shorten() : undefined;
    if (simplified === undefined) throw error;
    // A simpler search may find other values, so the extents are forgotten.
    return sendAgain({ simplified });
  }
  if (search.probes.size === 0) return { search, found };
  search.readAggregations(found.aggregations);
  return sendAgain({
    simplified: search.simplified,
    extents: new Map([...(earlier.extents ?? []), ...search.probes]),
  });
}

async function readAll(run: Run, compiled: PlanSearch): Promise<Searched> {
  const { reader, send, isScroll } = run;
  const { search, found } = await sendFirst(run, compiled);
  const { aggs: _aggs, from: _from, ...ofLaterGroups } = search.search;
  const warnings = found.reasons.map((reason) => `The result is incomplete: ${reason}.`);
  const hits: Serialized[] = [];
  let group = found.hits.hits;
  if (isScroll) {
    const matched = group.map((hit) => ({ plan: hit._id, revision: readRevision(hit) }));
    group = group.slice(0, await countFitting(reader, matched));
  }
  let [count, tookMs] = [0, found.tookMs];
  for (;;) {
    hits.push(...(await writeHits(reader, search, await addLaterHighlights(search, group, send, warnings))));
    count += group.length;
    // In a snapshot, Elasticsearch appends the hit's position among the documents of all organizations.
    const after = group.at(-1)?.sort?.slice(0, ofLaterGroups.sort.length);
    const size = Math.min(search.size - count, ofLaterGroups.size);
    if (isScroll || size === 0 || group.length < ofLaterGroups.size || after === undefined)
      return { search, found: { ...found, tookMs }, hits, omitted: count - hits.length, after, warnings };
    const next = await send({ ...ofLaterGroups, size, after, trackTotalHits: false });
    group = next.hits.hits;
    tookMs += next.tookMs;
  }
}

/** Returns warnings about names that the caller's plans lack. The search is still answered if that cannot be found out. */
async function checkCustomNames(
  reader: Reader,
  { compilation, toWritten }: PlanSearch,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<string[]> {
  try {
    const advice = await adviseOnEntries(compilation, (query, clauses) =>
      countOrRecall(reader, query, clauses, bounds),
    );
    return advice.map(({ pointer, detail }) => `${toWritten(pointer)} ${detail}`);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return ['The names and types of the custom fields in this search could not be checked.'];
  }
}
