/**
 * Every kind of clause and aggregation that Planbase sends to Elasticsearch. In tests, the API fails a search with any
 * other kind. Once a kind is added here, the type check names each table that must decide about it.
 */

import type { estypes } from '@elastic/elasticsearch';
import { findFirstKey } from '../lib/first-key.ts';
import type { Aggregation, Query } from './client.ts';
import { mapBool } from './joins/read-clauses.ts';

export type Replace = (clause: Query) => Query;
type Options<Kind extends keyof Query> = NonNullable<Query[Kind]>;

const inQuery = <Outer extends { query?: Query | undefined }>(options: Outer, replace: Replace): Outer =>
  options.query === undefined ? options : { ...options, query: replace(options.query) };

/** The clauses that contain others, each with the function that replaces those in its options. */
const compounds = {
  bool: (options, replace) => mapBool(options, replace)?.bool,
  dis_max: (options, replace) => ({
    ...options,
    queries: options.queries.map((each) => each && replace(each)),
  }),
  constant_score: ({ filter, ...options }, replace) => ({ ...options, filter: filter && replace(filter) }),
  boosting: ({ positive, negative, ...options }, replace) => ({
    ...options,
    positive: positive && replace(positive),
    negative: negative && replace(negative),
  }),
  function_score: (options, replace) => {
    if (Array.isArray(options)) return options;
    const mapped = inQuery(options, replace);
    const functions = options.functions?.map((each) =>
      each.filter ? { ...each, filter: replace(each.filter) } : each,
    );
    return { ...mapped, ...(functions && { functions }) };
  },
  has_child: inQuery,
  has_parent: inQuery,
  nested: inQuery,
} satisfies { [Kind in keyof Query]?: (options: Options<Kind>, replace: Replace) => Query[Kind] };

/** The clauses whose text is split into words. */
const textKinds = ['match', 'match_phrase', 'multi_match', 'match_bool_prefix'] as const;
const valueKinds = ['term', 'terms', 'ids', 'range', 'prefix', 'wildcard', 'fuzzy', 'regexp'] as const;
const otherKinds = ['match_all', 'match_none', 'exists', 'parent_id'] as const;
const leafKinds = [...textKinds, ...valueKinds, ...otherKinds];

export type ClauseKind = keyof typeof compounds | (typeof leafKinds)[number];
export type TextKind = (typeof textKinds)[number];

/** A handler for each kind of clause, which gets the clause's options. Used by code that walks a query. */
export type ClauseTable<Kinds extends ClauseKind, Context, Result> = {
  readonly [Kind in Kinds]: (options: Options<Kind>, context: Context) => Result;
};

/** Calls a table's function for the kind of a clause. Returns undefined if the table is not about that kind. */
export function applyTable<Context, Result>(
  table: Readonly<Record<string, (options: never, context: Context) => Result>>,
  clause: Query,
  context: Context,
): Result | undefined {
  const kind = findFirstKey(clause);
  // The cast is safe, because each table's type pairs a kind with its options.
  return table[kind]?.(Reflect.get(clause, kind) as never, context);
}

/** Replaces a clause's direct inner clauses. Returns undefined for a kind that has none. */
export function mapInner(clause: Query, replace: Replace): Query | undefined {
  const options = applyTable<Replace, object | undefined>(compounds, clause, replace);
  return options && { [findFirstKey(clause)]: options };
}

/** Returns a clause's direct inner clauses. */
export function listInner(query: Query): Query[] {
  const inner: Query[] = [];
  mapInner(query, (clause) => {
    inner.push(clause);
    return clause;
  });
  return inner;
}

const asksForInnerHits = (query: Query): boolean =>
  (query.has_child ?? query.has_parent ?? query.nested)?.inner_hits !== undefined ||
  listInner(query).some(asksForInnerHits);

export const hasInnerHits = ({ query = {}, post_filter = {} }: estypes.SearchRequest): boolean =>
  [query, post_filter].some(asksForInnerHits);

/** Returns how many buckets each shard fills: `shard_size`, or Elasticsearch's default for it. */
export const countShardBuckets = ({ size = 10, shard_size }: estypes.AggregationsTermsAggregation): number =>
  shard_size ?? Math.floor(1.5 * size + 10);

/** What cost estimates and rewrites need to know about a kind of aggregation. */
interface AggregationTraits {
  /** Whether it reads a field, tests clauses, or moves to other documents by a join or within a document. */
  readonly reads: 'field' | 'clauses' | 'join' | 'nested';
  readonly countBuckets: (aggregation: Aggregation) => number;
  /** The size of the empty sample of values that it keeps for each bucket; 0 if it keeps none. */
  readonly emptySampleBytes: number;
}

const single = { reads: 'field', countBuckets: () => 1, emptySampleBytes: 0 } as const;

const traitsByKind = {
  avg: single,
  min: single,
  max: single,
  sum: single,
  stats: single,
  value_count: single,
  // A sample for percentiles starts small. `cardinality` reserves 2¹⁴ registers at once.
  percentiles: { ...single, emptySampleBytes: 1_000 },
  cardinality: { ...single, emptySampleBytes: 16_384 },
  terms: { ...single, countBuckets: ({ terms = {} }) => countShardBuckets(terms) },
  range: { ...single, countBuckets: ({ range }) => range?.ranges?.length ?? 1 },
  filter: { ...single, reads: 'clauses' },
  filters: {
    ...single,
    reads: 'clauses',
    countBuckets: ({ filters }) => Object.keys(filters?.filters ?? {}).length,
  },
  children: { ...single, reads: 'join' },
  parent: { ...single, reads: 'join' },
  nested: { ...single, reads: 'nested' },
  reverse_nested: { ...single, reads: 'nested' },
} satisfies { [Kind in keyof Aggregation]?: AggregationTraits };

export type AggregationKind = keyof typeof traitsByKind;
const aggregationKinds: Readonly<Record<string, AggregationTraits>> = traitsByKind;

/** Returns an aggregation's kind, options, and traits. Other programs may send kinds that Planbase does not know. */
export function readAggregation({ aggs: _, aggregations: _inner, meta: _meta, ...own }: Aggregation) {
  const kind = findFirstKey(own);
  const options: object = Reflect.get(own, kind) ?? {};
  const field = 'field' in options ? String(options.field) : undefined;
  return { kind, options, field, ...(aggregationKinds[kind] ?? single) };
}
