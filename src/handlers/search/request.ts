import { measureHit } from '../../es/cost/hit-size.ts';
import type { DocumentSearch } from '../../es/search-documents.ts';
import { compileAggregations } from './aggregations.ts';
import { type Compilation, type Schemas, searchBounds } from './compilation.ts';
import { allRelations } from './fields.ts';
import { compileQuery } from './queries.ts';
import { checkHighlight, compileFetch, compileHighlight, compileSort } from './result-options.ts';

/** Default number of hits. */
const defaultSize = 10;
const defaultCounted = 10_000;

export function readSize({ size = defaultSize }: Schemas['SearchRequest']): number {
  return size;
}

/**
 * Converts a request to a search in the documents that the caller may see. Uses only known members of the request. Adds
 * faults to `to`; if there are any, the search must not be sent.
 *
 * @param isFirst whether it is the first page, which has the aggregations
 */
export function compileSearch(
  to: Compilation,
  request: Schemas['SearchRequest'],
  timeoutMs: number,
  isFirst: boolean,
): DocumentSearch {
  const { query = { match_all: {} }, from = 0, sort, aggs, highlight, paged, cursor } = request;
  const size = readSize(request);
  if (request.allRelations === true) to.ask(allRelations);
  const compiled = compileQuery(to, query, { at: '/query', depth: 1, noInnerHits: undefined });
  checkHighlight(to, highlight, '');
  checkHits(to, size, measureHit(request));
  const aggregations = aggs === undefined ? undefined : compileAggregations(to, aggs);
  const isPaged = paged === true || cursor !== undefined;
  if (isPaged && from > 0)
    to.fault('/from', 'must not be combined with paged or cursor; use one way of paging');
  return {
    query: to.scopeHits(compiled),
    ...(from > 0 && { from }),
    // One more shows whether another page follows.
    size: isPaged && size > 0 ? size + 1 : size,
    sort: compileSort(sort),
    fetch: compileFetch(request._source),
    ...(aggregations !== undefined && isFirst && { aggs: aggregations }),
    ...(highlight !== undefined && { highlight: compileHighlight(highlight) }),
    trackTotalHits: request.track_total_hits ?? defaultCounted,
    timeoutMs,
    terminateAfter: searchBounds.terminateAfter,
  };
}

function checkHits(to: Compilation, size: number, hitBytes: number): void {
  const { documents, megabytes } = searchBounds;
  const inner = [...to.inner.values()];
  const count = inner.reduce((product, each) => product * (each.size + 1), size);
  const innerBytes = Math.max(0, ...inner.map(({ maxBytes }) => maxBytes));
  if (count > documents) {
    to.fault(
      '/size',
      `is too large with inner_hits: hits and inner hits together are limited to ${documents}`,
    );
  } else if (size * hitBytes + (count - size) * innerBytes > megabytes * 1e6) {
    to.fault(
      '/size',
      `is too large: the hits could exceed ${megabytes} MB. Request fewer, or use shorter highlight tags or fewer sort fields`,
    );
  }
}
