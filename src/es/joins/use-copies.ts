/**
 * Replaces joins to benefits by `nested` queries and aggregations on the copies of benefits in the plan's document (see
 * `benefit-copies.ts`). Results stay the same, and other joins are left as they are.
 */

import type { estypes } from '@elastic/elasticsearch';
import type { FieldValue } from '../../plan/document/tree.ts';
import type { Aggregation, Query } from '../client.ts';
import { readAggregation } from '../kinds.ts';
import { mapValues } from '../map-leaves.ts';
import { copiedRelation, copiesPath, findCopy, toCopyFilter } from './benefit-copies.ts';
import { isPlainJoin, readOrg } from './read-clauses.ts';
import { replaceJoins } from './rewrite.ts';
import { movedPart, visiblePart } from './step-names.ts';

/** The organization to which the search restricts its plans, if any. */
type Org = FieldValue | undefined;

export function useCopies(request: estypes.SearchRequest): estypes.SearchRequest {
  const org = readOrg(request.query);
  const aggs = request.aggs && mapValues(request.aggs, (each) => rewriteAggregation(each, org));
  return replaceJoins({ ...request, ...(aggs && { aggs }) }, (clause) => toNestedQuery(clause, org));
}

function toNestedQuery({ has_child: join }: Query, org: Org): Query | undefined {
  // Inner hits would be lost if Elasticsearch simplified the replacement to `match_none`.
  if (join?.type !== copiedRelation || !isPlainJoin(join) || join.inner_hits) return undefined;
  const query = join.query && toCopyFilter(join.query, org);
  return query && { nested: { path: copiesPath, query, score_mode: 'none', ignore_unmapped: true } };
}

/**
 * Replaces either all joins in a branch of aggregations, or none. Joins and copies are never mixed in a branch, because
 * a join collects its documents after all other aggregations have ended.
 */
function rewriteAggregation(aggregation: Aggregation, org: Org): Aggregation {
  if (readAggregation(aggregation).reads === 'join') return onPlans(aggregation, org) ?? aggregation;
  const { aggs } = aggregation;
  return { ...aggregation, ...(aggs && { aggs: mapValues(aggs, (each) => rewriteAggregation(each, org)) }) };
}

/** Returns an aggregation of plans without any join; undefined if it needs one. */
function onPlans(aggregation: Aggregation, org: Org): Aggregation | undefined {
  const { children, aggs } = aggregation;
  if (children?.type === copiedRelation)
    return dropMatchAllFilters(withInner({ nested: { path: copiesPath } }, aggs, onCopies, org));
  return readAggregation(aggregation).reads === 'join'
    ? undefined
    : withInner(aggregation, aggs, onPlans, org);
}

/** Removes the compiler's wrapper filters that have become `match_all`, because each would still collect every copy. */
function dropMatchAllFilters(step: Aggregation | undefined): Aggregation | undefined {
  const visible = step?.aggs?.[visiblePart];
  const moved = visible?.aggs?.[movedPart];
  if (moved === undefined || !visible?.filter?.match_all) return step;
  return { ...step, aggs: moved.filter?.match_all ? (moved.aggs ?? {}) : { [movedPart]: moved } };
}

/** Rewrites an aggregation on benefits to read their nested copies; undefined if it needs more than the copies have. */
function onCopies(aggregation: Aggregation, org: Org): Aggregation | undefined {
  const { parent, aggs } = aggregation;
  if (parent?.type === copiedRelation) return withInner({ reverse_nested: {} }, aggs, onPlans, org);
  const filter = aggregation.filter && toCopyFilter(aggregation.filter, org);
  if (filter !== undefined) return withInner({ filter }, aggs, onCopies, org);
  const { kind, options, field, reads } = readAggregation(aggregation);
  const copy = findCopy(field);
  if (reads !== 'field' || copy === undefined) return undefined;
  return withInner({ [kind]: { ...options, field: copy } }, aggs, onCopies, org);
}

/** Adds the rewritten inner aggregations. Returns undefined if one of them cannot be rewritten. */
function withInner(
  outer: Aggregation,
  inner: Aggregation['aggs'],
  rewrite: typeof onPlans,
  org: Org,
): Aggregation | undefined {
  if (inner === undefined) return outer;
  const aggs: Record<string, Aggregation> = {};
  for (const [name, each] of Object.entries(inner)) {
    const rewritten = rewrite(each, org);
    if (rewritten === undefined) return undefined;
    aggs[name] = rewritten;
  }
  return { ...outer, aggs };
}
