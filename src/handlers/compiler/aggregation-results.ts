import { fromKey, readDateMs } from '../../es/entry-keys.ts';
import { movedPart, visiblePart } from '../../es/joins/step-names.ts';
import { Failure } from '../../lib/failure.ts';
import { defaultPercents, type findSingleValued } from './aggregations.ts';
import { type Schemas, searchBounds } from './compilation.ts';
import { readsEntries } from './entry-aggregations.ts';
import { readType, toIndexed } from './fields.ts';
import { toSentName } from './hidden-steps.ts';
import { isProbe } from './input.ts';
import { type GivenAggregation as Given, readAggregation } from './kinds.ts';

/** The result of an aggregation. The two properties beyond the contract never appear at `POST /v1/search`. */
export type Result = Schemas['SearchAggregationResult'] & {
  /** For `min` and `max`: whether `value` is a date, in milliseconds. */
  readonly isDate?: true;
  /** For `terms`: by how much a count can be too low, because each shard returns only its own largest buckets. */
  readonly errorBound?: number;
};

interface Details {
  readonly hasErrorBounds?: boolean;
}

type Bucket = Schemas['SearchBucket'];

/** An aggregation or a bucket of Elasticsearch, with the inner aggregations by name. */
interface Raw {
  readonly [name: string]: unknown;
  readonly value?: number | null;
  readonly doc_count?: number;
  readonly sum_other_doc_count?: number;
  readonly doc_count_error_upper_bound?: number;
  readonly buckets?: readonly RawBucket[];
}

interface RawBucket extends Raw {
  readonly key: string | number;
  readonly key_as_string?: string;
  readonly from?: number;
  readonly to?: number;
  readonly doc_count: number;
}

/** Converts the results of aggregations to their form in the contract. */
export function toAggregationResults(
  given: Schemas['SearchAggregations'],
  found: Readonly<Record<string, unknown>>,
  details: Details = {},
): Schemas['SearchBuckets'] {
  return Object.fromEntries(
    Object.entries<Given>(given).flatMap(([name, each]) => {
      // The cast follows Elasticsearch's documented response.
      const raw = found[toSentName(name)] as Raw | undefined;
      return raw === undefined ? [] : [[name, toAggregationResult(each, raw, details)]];
    }),
  );
}

function toAggregationResult(given: Given, raw: Raw, details: Details): Result {
  // Unwrap the aggregations that `hidden-steps.ts` has added. The casts follow Elasticsearch's documented response.
  const visible = raw[visiblePart] as Raw | undefined;
  const moved = (visible ?? raw)[movedPart] as Raw | undefined;
  if (moved !== undefined) return toAggregationResult(given, moved, details);
  const { kind, options } = readAggregation(given);
  // A probe only finds the bounds of a histogram, so its sum, which could overflow, is ignored.
  if (isProbe(options)) return toStats({ ...raw, sum: 0 });
  if (kind === 'stats') return toStats(raw);
  if (kind === 'percentiles') {
    // The cast follows Elasticsearch's documented response for `keyed: false`.
    const { values } = raw as unknown as { values: { key: number; value: number | null }[] };
    // The value is computed: without rounding, 6720 may be 6720.000000000002.
    const round = (value: number | null) => value && Number(value.toPrecision(12));
    const found = new Map(values.map(({ key, value }) => [key, round(requireFinite(value))]));
    const percents = (options.percents ?? defaultPercents).toSorted((a, b) => a - b);
    return { percentiles: percents.map((percent) => ({ percent, value: found.get(percent) ?? null })) };
  }
  if (kind === 'children' || kind === 'parent')
    return { docCount: visible?.doc_count ?? 0, ...toInnerResults(given, visible ?? {}, details) };
  if (kind === 'filter' || kind === 'nested' || kind === 'reverse_nested')
    return { docCount: raw.doc_count ?? 0, ...toInnerResults(given, raw, details) };
  if (kind === 'histogram' || kind === 'date_histogram')
    return { buckets: toIntervals(given, raw, options.min_doc_count ?? 0, details) };
  const buckets = (raw.buckets ?? []).map((bucket) => toBucket(given, bucket, details));
  if (kind === 'range') return { buckets };
  if (kind === 'terms') {
    const { sum_other_doc_count: otherDocCount = 0, doc_count_error_upper_bound: errorBound = 0 } = raw;
    return { buckets, otherDocCount, ...(details.hasErrorBounds && { errorBound }) };
  }
  kind satisfies ReturnType<typeof findSingleValued>;
  const value = requireFinite(raw.value ?? null);
  if ((kind === 'min' || kind === 'max') && value !== null) {
    if (readType(options.field) === 'date') return { value, isDate: true };
    const dateMs = readsEntries(given) ? readDateMs(value) : undefined;
    if (dateMs !== undefined) return { value: dateMs, isDate: true };
  }
  const isEstimate = kind === 'cardinality' && Number(value) > searchBounds.countedValues;
  return { value, ...(isEstimate && { isEstimate }) };
}

/** Converts the buckets of a histogram, without the empty ones at its start and end. */
function toIntervals(given: Given, { buckets = [] }: Raw, minCount: number, details: Details): Bucket[] {
  const isFilled = ({ doc_count }: RawBucket) => doc_count > 0;
  return buckets
    .slice(buckets.findIndex(isFilled), buckets.findLastIndex(isFilled) + 1)
    .filter(({ doc_count }) => doc_count >= minCount)
    .map((bucket) => ({
      key: JSON.parse(String(bucket.key)),
      docCount: bucket.doc_count,
      ...toInnerResults(given, bucket, details),
    }));
}

function toBucket(given: Given, bucket: RawBucket, details: Details): Bucket {
  const { from, to, doc_count } = bucket;
  return {
    key: toKey(given, bucket),
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    docCount: doc_count,
    ...toInnerResults(given, bucket, details),
  };
}

/** Elasticsearch returns days as milliseconds, and booleans as numbers. */
function toKey({ terms }: Given, { key, key_as_string }: RawBucket): Bucket['key'] {
  if (terms === undefined) return key;
  if (readsEntries({ terms })) return fromKey(String(key));
  const type = readType(terms.field);
  if (type === 'keyword') return String(key).slice(toIndexed(terms.field).prefix.length);
  if (type === 'date') return key_as_string ?? key;
  return type === 'boolean' ? key_as_string === 'true' : key;
}

function toInnerResults(
  { aggs }: Given,
  raw: Raw,
  details: Details,
): { aggregations?: Schemas['SearchBuckets'] } {
  return aggs === undefined || Object.keys(aggs).length === 0
    ? {}
    : { aggregations: toAggregationResults(aggs, raw, details) };
}

function toStats(raw: Raw): Result {
  // The cast follows Elasticsearch's documented response. Without documents, the numbers are null.
  const { count, min, max, avg, sum } = raw as {
    [Name in 'count' | 'min' | 'max' | 'avg' | 'sum']: number | null;
  };
  return { count: count ?? 0, min, max, avg, sum: requireFinite(sum) ?? 0 };
}

/** Elasticsearch writes an overflow as the text `Infinity`. */
function requireFinite(value: number | null): number | null {
  if (value === null || Number.isFinite(value)) return value;
  const detail = 'The amounts are too large to add up. Leave out the largest ones with a range query.';
  throw new Failure('malformed-parameter', detail);
}
