import { joinField } from '../../es/generated/mapping.ts';
import type { RawHit, RawHits } from '../../es/search-documents.ts';
import { Failure } from '../../lib/failure.ts';
import { entityTag } from '../revision-names.ts';
import {
  defaultPercents,
  type findSingleValued,
  movedPart,
  toSentName,
  visiblePart,
} from './aggregations.ts';
import { type InnerHits, type Schemas, searchBounds } from './compilation.ts';
import { parentFields, readType, toIndexed } from './fields.ts';
import { nextStepMark } from './inner-hits.ts';
import { type GivenAggregation as Given, readAggregation } from './kinds.ts';
import { listSourceFields, readCriterion, toSortValues } from './result-options.ts';

/** Options for the conversion of hits. */
export interface HitOptions {
  /** Number of sort values to return. */
  readonly sorts: number;
  readonly sort?: Schemas['SearchSort'] | undefined;
  readonly source: Schemas['SearchSource'] | undefined;
  /** Inner hits of the whole request, by name. */
  readonly inner: ReadonlyMap<string, InnerHits>;
  /** Whether hits may belong to several organizations, and so say to which. */
  readonly hasOrgs: boolean;
}

/** Converts a hit to its form in the contract. */
export function toHit(hit: RawHit, options: HitOptions): Schemas['SearchHit'] {
  const { source, inner, hasOrgs } = options;
  const readText = (field: string) => String(hit.fields?.[field]?.[0] ?? hit._source?.[field]);
  const { name: relation, parent } = readJoin(hit);
  const revision = Number(readText('revision'));
  const sort = toSortValues(hit.sort, options.sorts, options.sort);
  return {
    objectId: hit._id,
    relation: relation as Schemas['Relation'],
    planId: readText('planId'),
    ...(hasOrgs && { _org: readText('_org') }),
    ...(parent !== undefined && { parentId: parent }),
    revision,
    etag: entityTag(revision),
    score: hit._score,
    ...(sort !== undefined && { sort }),
    ...(source !== false && { source: selectSource(source, hit._source) }),
    ...(hit.highlight !== undefined && { highlight: copyLists(hit.highlight) }),
    ...(hit.inner_hits !== undefined && { innerHits: toInnerHits(hit.inner_hits, inner, hasOrgs) }),
  };
}

/** The value of the join field. In the source of a plan, it is only the name. */
interface Join {
  readonly name: string;
  readonly parent?: string;
}

/** A hit has either the fields that identify it, or a source that includes them: see `compileFetch`. */
function readJoin({ fields, _source: source }: RawHit): Join {
  if (fields?.[joinField] === undefined) {
    const join = source?.[joinField] as Join | string;
    return typeof join === 'string' ? { name: join } : join;
  }
  const name = String(fields[joinField][0]);
  const parentField = parentFields.get(name);
  return { name, ...(parentField !== undefined && { parent: String(fields[parentField]?.[0]) }) };
}

/** Returns the number of hits; undefined if they were not counted. */
export function toTotal({ total }: RawHits): Schemas['SearchTotal'] | undefined {
  return total === undefined ? undefined : { value: total.value, relation: total.relation };
}

/** Elasticsearch returns the fields in no particular order, and with some that were not requested. */
function selectSource(wanted: HitOptions['source'], source: RawHit['_source'] = {}): Record<string, unknown> {
  const selected: Record<string, unknown> = {};
  for (const field of listSourceFields(wanted)) {
    const value = source[field];
    if (value !== undefined) selected[field] = value;
  }
  return selected;
}

function toInnerHits(
  found: NonNullable<RawHit['inner_hits']>,
  inner: ReadonlyMap<string, InnerHits>,
  hasOrgs: boolean,
): NonNullable<Schemas['SearchHit']['innerHits']> {
  return Object.fromEntries(
    Object.entries(found).map(([name, { hits }]) => {
      const options = inner.get(name);
      if (options === undefined) throw new Error('the index returned inner hits that were not requested');
      const total = toTotal(hits) ?? { value: hits.hits.length, relation: 'gte' };
      const own = hits.hits.map((hit) => toHit(withScore(hit, options), { ...options, inner, hasOrgs }));
      // The hits of a step on the way only carry those at the end of the path: see `compileNestedHits`.
      if (!inner.has(name + nextStepMark)) return [name, { total, hits: own }];
      const carried = own.flatMap((hit) => hit.innerHits?.[name + nextStepMark]?.hits ?? []);
      return [name, { total, hits: carried.sort(byScoreAndId) }];
    }),
  );
}

/** Unlike a hit, an inner hit that is sorted by its score has that only among its sort values. */
export function withScore(hit: RawHit, { sort = ['_score'] }: Pick<InnerHits, 'sort'>): RawHit {
  const score = hit.sort?.[sort.findIndex((criterion) => readCriterion(criterion)[0] === '_score')];
  return typeof score === 'number' ? { ...hit, _score: score } : hit;
}

/** Elasticsearch compares IDs by their bytes. */
const byScoreAndId = (a: Schemas['SearchHit'], b: Schemas['SearchHit']) =>
  (b.score ?? 0) - (a.score ?? 0) || Buffer.compare(Buffer.from(a.objectId), Buffer.from(b.objectId));

function copyLists(lists: Readonly<Record<string, readonly string[]>>): Record<string, string[]> {
  return Object.fromEntries(Object.entries(lists).map(([name, list]) => [name, [...list]]));
}

type Result = Schemas['SearchAggregationResult'];
type Bucket = Schemas['SearchBucket'];

/** An aggregation or a bucket of Elasticsearch, with the inner aggregations by name. */
interface Raw {
  readonly [name: string]: unknown;
  readonly value?: number | null;
  readonly doc_count?: number;
  readonly sum_other_doc_count?: number;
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
): Schemas['SearchBuckets'] {
  return Object.fromEntries(
    Object.entries<Given>(given).flatMap(([name, each]) => {
      // The documented shape.
      const raw = found[toSentName(name)] as Raw | undefined;
      return raw === undefined ? [] : [[name, toAggregationResult(each, raw)]];
    }),
  );
}

function toAggregationResult(given: Given, raw: Raw): Result {
  // The documented shape of inner aggregations.
  const visible = raw[visiblePart] as Raw | undefined;
  const moved = visible?.[movedPart] as Raw | undefined;
  if (moved !== undefined) return toAggregationResult(given, moved);
  const { kind, options } = readAggregation(given);
  if (kind === 'stats') return toStats(raw);
  if (kind === 'percentiles') {
    // The documented shape with `keyed: false`.
    const { values } = raw as unknown as { values: { key: number; value: number | null }[] };
    // The value is computed: without rounding, 6720 may be 6720.000000000002.
    const round = (value: number | null) => value && Number(value.toPrecision(12));
    const found = new Map(values.map(({ key, value }) => [key, round(requireFinite(value))]));
    const percents = (options.percents ?? defaultPercents).toSorted((a, b) => a - b);
    return { percentiles: percents.map((percent) => ({ percent, value: found.get(percent) ?? null })) };
  }
  if (kind === 'children' || kind === 'parent')
    return { docCount: visible?.doc_count ?? 0, ...toInnerResults(given, visible ?? {}) };
  if (kind === 'filter' || kind === 'nested' || kind === 'reverse_nested')
    return { docCount: raw.doc_count ?? 0, ...toInnerResults(given, raw) };
  if (kind === 'histogram' || kind === 'date_histogram')
    return { buckets: toIntervals(given, raw, options.min_doc_count ?? 0) };
  const buckets = (raw.buckets ?? []).map((bucket) => toBucket(given, bucket));
  if (kind === 'range') return { buckets };
  if (kind === 'terms') return { buckets, otherDocCount: raw.sum_other_doc_count ?? 0 };
  kind satisfies ReturnType<typeof findSingleValued>;
  const value = requireFinite(raw.value ?? null);
  const isEstimate = kind === 'cardinality' && Number(value) > searchBounds.countedValues;
  return { value, ...(isEstimate && { isEstimate }) };
}

/** A histogram has empty buckets only between others. */
function toIntervals(given: Given, { buckets = [] }: Raw, minCount: number): Bucket[] {
  const isFilled = ({ doc_count }: RawBucket) => doc_count > 0;
  return buckets
    .slice(buckets.findIndex(isFilled), buckets.findLastIndex(isFilled) + 1)
    .filter(({ doc_count }) => doc_count >= minCount)
    .map((bucket) => ({
      key: JSON.parse(String(bucket.key)),
      docCount: bucket.doc_count,
      ...toInnerResults(given, bucket),
    }));
}

function toBucket(given: Given, bucket: RawBucket): Bucket {
  const { from, to, doc_count } = bucket;
  return {
    key: toKey(given, bucket),
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    docCount: doc_count,
    ...toInnerResults(given, bucket),
  };
}

/** Elasticsearch returns days as milliseconds, and booleans as numbers. */
function toKey({ terms }: Given, { key, key_as_string }: RawBucket): Bucket['key'] {
  if (terms === undefined) return key;
  const type = readType(terms.field);
  if (type === 'keyword') return String(key).slice(toIndexed(terms.field).prefix.length);
  if (type === 'date') return key_as_string ?? key;
  return type === 'boolean' ? key_as_string === 'true' : key;
}

function toInnerResults({ aggs }: Given, raw: Raw): { aggregations?: Schemas['SearchBuckets'] } {
  return aggs === undefined || Object.keys(aggs).length === 0
    ? {}
    : { aggregations: toAggregationResults(aggs, raw) };
}

function toStats(raw: Raw): Result {
  // The documented shape. Without documents, the numbers are null.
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
