import type { DocumentSearch } from '../../es/search-documents.ts';
import { compileAggregations } from './aggregations.ts';
import { type Compilation, type Schemas, searchBounds } from './compilation.ts';
import { compileQuery, needsBenefits, needsChildren } from './queries.ts';
import { compileHighlight, compileSort } from './result-options.ts';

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
  const { query = { match_all: {} }, sort, aggs, highlight, paged, cursor } = request;
  const size = readSize(request);
  const compiled = compileQuery(to, query, { at: '/query', depth: 1, noInnerHits: undefined });
  checkDocuments(to, size);
  const aggregations = aggs === undefined ? undefined : compileAggregations(to, aggs);
  const isPaged = paged === true || cursor !== undefined;
  return {
    query: to.scopeHits(compiled, { benefits: needsBenefits(query), children: needsChildren(query) }),
    // One more shows whether another page follows.
    size: isPaged && size > 0 ? size + 1 : size,
    sort: compileSort(sort),
    ...(aggregations !== undefined && isFirst && { aggs: aggregations }),
    ...(highlight !== undefined && { highlight: compileHighlight(highlight) }),
    trackTotalHits: request.track_total_hits ?? defaultCounted,
    timeoutMs,
    terminateAfter: searchBounds.terminateAfter,
  };
}

function checkDocuments(to: Compilation, size: number): void {
  const inner = [...to.inner.values()].reduce((product, { size: each }) => product * (each + 1), 1);
  if (inner === 1 || size * inner <= searchBounds.documents) return;
  to.fault(
    '/size',
    `is too large with inner_hits: hits and inner hits together are limited to ${searchBounds.documents}`,
  );
}
