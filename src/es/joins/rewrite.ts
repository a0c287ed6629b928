/** Replaces joins by cheaper clauses with the same hits, scores, and inner hits. Any other join stays as it is. */
import type { estypes } from '@elastic/elasticsearch';
import type { FieldValue } from '../../plan/document/tree.ts';
import type { Aggregation, Query } from '../client.ts';
import { joinField, relations } from '../generated/mapping.ts';
import { tree } from '../generated/tree.ts';
import { anyOf } from '../lists/clauses.ts';
import { listRequired, mapBool, readCondition, readOnlyValue } from './read-clauses.ts';
import { Translation } from './translation.ts';

/** Rewrites a search for an index in which every plan has its tokens. */
export function rewriteJoins(request: estypes.SearchRequest): estypes.SearchRequest {
  const { query, aggs } = request;
  return {
    ...request,
    ...(query && { query: rewriteQuery(query) }),
    ...(aggs && { aggs: rewriteAggregations(aggs) }),
  };
}

function rewriteAggregations(all: Record<string, Aggregation>): Record<string, Aggregation> {
  const entries = Object.entries(all).map(([name, aggregation]) => {
    const { filter, filters, aggs } = aggregation;
    const rewritten = {
      ...(filter && { filter: rewriteQuery(filter) }),
      ...(Array.isArray(filters?.filters) && {
        filters: { ...filters, filters: filters.filters.map((each) => each && rewriteQuery(each)) },
      }),
      ...(aggs && { aggs: rewriteAggregations(aggs) }),
    };
    return [name, { ...aggregation, ...rewritten }];
  });
  return Object.fromEntries(entries);
}

function rewriteQuery(query: Query): Query {
  const [org] = listRequired(query).flatMap((clause) => readOnlyValue(clause, '_org') ?? []);
  return rewriteClause(query, org);
}

/** @param org the organization to which the whole query restricts its hits, if any */
function rewriteClause(clause: Query, org: FieldValue | undefined): Query {
  const { bool, has_child, has_parent } = clause;
  if (bool) return mapBool(bool, (inner) => rewriteClause(inner, org)) ?? clause;
  const found = has_child ? findPlans(has_child, org) : has_parent && findChildren(has_parent, org);
  if (found === undefined) return clause;
  const { boost, inner_hits } = has_child ?? has_parent ?? {};
  // In a filter, `negative` never runs, but Elasticsearch still fetches its inner hits.
  const filter = inner_hits ? { boosting: { positive: found, negative: clause, negative_boost: 1 } } : found;
  return { constant_score: { filter, ...(boost !== undefined && { boost }) } };
}

const repeatsCode: Query = { range: { repeatsCode: { gte: 0 } } };

function findPlans(
  { inner_hits: _, ...join }: NonNullable<Query['has_child']>,
  org: FieldValue | undefined,
): Query | undefined {
  const translation = new Translation(org);
  const found = translation.ofJoin(join);
  if (found === undefined || !translation.needsUniqueCodes) return found;
  // Only the plans in which a code repeats need the join, and it visits only their children.
  const narrowed = { has_child: { ...join, query: { bool: { filter: [repeatsCode, join.query] } } } };
  return anyOf([
    { bool: { filter: [found], must_not: [repeatsCode] } },
    { bool: { filter: [repeatsCode, narrowed] } },
  ]);
}

/**
 * Children have their parent's ID, so a `has_parent` by ID needs no join. Unlike the join, this also finds a child whose
 * parent a damaged index has lost.
 */
function findChildren(
  { parent_type: parent, query = {}, score, inner_hits }: NonNullable<Query['has_parent']>,
  org: FieldValue | undefined,
): Query | undefined {
  if (score || inner_hits || !Object.hasOwn(relations, parent)) return undefined;
  const isImplied = (clause: Query) =>
    readOnlyValue(clause, joinField) === parent ||
    (org !== undefined && readOnlyValue(clause, '_org') === org);
  const [only = {}, ...others] = listRequired(query).filter((clause) => !isImplied(clause));
  const { field, values = [] } = readCondition(only) ?? {};
  if (others.length > 0 || values.length === 0 || (field !== '_id' && field !== tree.id)) return undefined;
  // The parent has its own ID in this field, too.
  const family = { terms: { [`${joinField}#${parent}`]: [...values] } };
  return { bool: { filter: [family], must_not: [{ term: { [joinField]: parent } }] } };
}
