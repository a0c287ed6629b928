import type { estypes } from '@elastic/elasticsearch';
import type { Aggregation, Query } from '../client.ts';
import { readOnlyValue, toList } from '../joins/read-clauses.ts';

/**
 * Throws unless a search reads only documents of the caller's organization.
 *
 * @param mayRead tells whether the caller may read the documents of an organization
 */
export function requireCallersFilter(
  request: estypes.SearchRequest,
  mayRead: (org: string) => boolean,
): void {
  function isRestricted(query: Query = {}): boolean {
    const { bool, match_none } = query;
    if (bool) return [...toList(bool.filter), ...toList(bool.must)].some(isRestricted);
    const org = readOnlyValue(query, '_org');
    return match_none !== undefined || (typeof org === 'string' && mayRead(org));
  }

  function checkAggregations({ aggs = {} }: Pick<Aggregation, 'aggs'>): void {
    for (const [name, aggregation] of Object.entries(aggs)) {
      // These aggregations move to documents that the query has not matched, so everything in them needs the filter
      // again.
      const leavesHits = (aggregation.global ?? aggregation.children ?? aggregation.parent) !== undefined;
      const inner = Object.values(aggregation.aggs ?? {});
      if (leavesHits && (inner.length === 0 || !inner.every(({ filter }) => isRestricted(filter))))
        throw new Error(`The aggregation ${name} lacks the caller's filter`);
      checkAggregations(aggregation);
    }
  }

  if (!isRestricted(request.query)) throw new Error("The query lacks the caller's filter");
  checkAggregations(request);
}
