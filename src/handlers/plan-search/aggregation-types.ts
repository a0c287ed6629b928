/** Each aggregation is translated together with the function that gives its result Elasticsearch's shape. */
import type { Json, JsonObject } from '../../lib/json/value.ts';
import type { Result } from '../search/aggregation-results.ts';
import type { Schemas } from '../search/compilation.ts';
import type { Translation } from './translation.ts';

/** The aggregations of a search, or those inside of another one. */
export interface Aggregations {
  /** Has the property `aggs`, unless there are none. */
  readonly sent: JsonObject;
  /** The client's name of each → the one under which it is sent, because the compiler allows only plain names. */
  readonly sentNames: ReadonlyMap<string, string>;
  readonly read: (results: Schemas['SearchBuckets'] | undefined) => object;
}

export interface Aggregation {
  readonly sent: JsonObject;
  /** What `typed_keys` puts before its name, if that is not its kind. */
  readonly type?: string;
  readonly read: (result: Result) => object;
}

export interface AggregationPlace {
  readonly at: string;
  /** The path of the enclosing `nested`; empty outside of any. */
  readonly path: string;
  /** Translates the aggregations inside. They may be about the objects at another path, or be sent several times. */
  readonly translateInner: (options?: { readonly path?: string; readonly copies?: number }) => Aggregations;
}

/** Translates an aggregation of one kind. After a fault, it may return undefined. */
export type TranslateAggregation = (
  translation: Translation,
  given: Json,
  place: AggregationPlace,
) => Aggregation | undefined;

/** Converts what all buckets have. */
export const readBucket = (
  inner: Aggregations,
  { docCount = 0, aggregations }: Pick<Result, 'docCount' | 'aggregations'>,
) => ({
  doc_count: docCount,
  ...inner.read(aggregations),
});
