/**
 * Elasticsearch 7.17 ignores every boost on or around a join that takes its score from the joined documents. This
 * module works around that by moving the boost into the join's query.
 */
import type { Query } from '../../es/client.ts';
import { toList } from '../../es/joins/read-clauses.ts';

/** Multiplies the scores of a compiled query. If it has such joins, the clauses inside them get the boost. */
export function withBoost(query: Query, boost: number | undefined): Query {
  if (boost === undefined) return query;
  const { bool, dis_max, has_child, has_parent } = query;
  const multiply = (inner: Query = {}) => withBoost(inner, boost);
  if (!hasScoredJoin(query))
    return { bool: bool ? { ...bool, boost: boost * (bool.boost ?? 1) } : { must: [query], boost } };
  if (has_child) return { has_child: { ...has_child, query: multiply(has_child.query) } };
  if (has_parent) return { has_parent: { ...has_parent, query: multiply(has_parent.query) } };
  if (dis_max) return { dis_max: { ...dis_max, queries: dis_max.queries.map(multiply) } };
  return {
    bool: { ...bool, must: toList(bool?.must).map(multiply), should: toList(bool?.should).map(multiply) },
  };
}

function hasScoredJoin({ bool, dis_max, has_child, has_parent }: Query): boolean {
  if (has_child) return has_child.score_mode !== 'none';
  if (has_parent) return has_parent.score === true;
  return [bool?.must, bool?.should, dis_max?.queries].flatMap(toList).some(hasScoredJoin);
}
