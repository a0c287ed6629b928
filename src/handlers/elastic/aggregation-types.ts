/**
 * Types for translating a client's aggregations. Each translation has `sent`, the input for the search compiler
 * (`../compiler/`), and `read`, which converts the result to Elasticsearch's response format.
 */
import type { Json, JsonObject } from '../../lib/json/value.ts';
import type { Result } from '../compiler/aggregation-results.ts';
import type { Schemas } from '../compiler/compilation.ts';
import type { Translation } from './translation.ts';

/** The aggregations of a search, or those inside of another one. */
export interface Aggregations {
  /** The input for the compiler: `{ aggs }`, or `{}` if there are no aggregations. */
  readonly sent: JsonObject;
  /** Maps the client's name of each aggregation to a generated one, because the compiler allows only plain names. */
  readonly sentNames: ReadonlyMap<string, string>;
  readonly read: (results: Schemas['SearchBuckets'] | undefined) => object;
}

export interface Aggregation {
  readonly sent: JsonObject;
  /** The prefix that `typed_keys` adds to the name, such as `sterms`. Defaults to the aggregation's kind. */
  readonly type?: string;
  readonly read: (result: Result) => object;
}

export interface AggregationPlace {
  readonly at: string;
  /** The path of the enclosing `nested`; empty outside of any. */
  readonly path: string;
  /** Translates the inner aggregations. `path` moves them to other objects, and `copies` is how often they are sent. */
  readonly translateInner: (options?: { readonly path?: string; readonly copies?: number }) => Aggregations;
}

/** Translates an aggregation of one kind. After a fault, it may return undefined. */
export type TranslateAggregation = (
  translation: Translation,
  given: Json,
  place: AggregationPlace,
) => Aggregation | undefined;

/** Converts the properties that every bucket has: its count and its inner aggregations. */
export const readBucket = (
  inner: Aggregations,
  { docCount = 0, aggregations }: Pick<Result, 'docCount' | 'aggregations'>,
) => ({
  doc_count: docCount,
  ...inner.read(aggregations),
});
