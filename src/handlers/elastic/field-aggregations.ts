/** The aggregations that group or measure the values of a field. */

import { mapValues } from '../../es/map-leaves.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import type { Result } from '../compiler/aggregation-results.ts';
import { member } from '../compiler/compilation.ts';
import { toValue } from '../compiler/spellings.ts';
import {
  type Aggregation,
  type AggregationPlace,
  type Aggregations,
  readBucket,
  type TranslateAggregation,
} from './aggregation-types.ts';
import { maxNameLength } from './body-size.ts';
import { translateOrder } from './bucket-order.ts';
import { translateChosenValues } from './facet-values.ts';
import { type Field, findList, readField } from './fields.ts';
import { type IgnoredOptions, ignored } from './ignored-options.ts';
import { readChoice, readOptions } from './options.ts';
import { listItems, type Translation } from './translation.ts';

/** An aggregation whose field and inner aggregations have been read. */
interface Given {
  readonly at: string;
  readonly field: Field;
  /** The aggregation's options, except `field`. */
  readonly options: JsonObject;
  readonly inner: Aggregations;
}

interface Kind {
  readonly options: readonly string[];
  readonly ignored?: IgnoredOptions;
  /** Translates the aggregation. The returned `sent` has only its options, to which `ofField` adds the rest. */
  readonly translate: (translation: Translation, given: Given) => Aggregation;
}

const metric: Kind = { options: [], translate: () => ({ sent: {}, read: readMetric }) };

const kinds: Readonly<Record<string, Kind>> = {
  terms: {
    options: ['size', 'missing', 'order', 'include', 'exclude'],
    ignored: ignored.terms,
    translate: translateTerms,
  },
  range: { options: ['ranges', 'keyed'], translate: translateRange },
  histogram: {
    options: ['interval', 'hard_bounds', 'min_doc_count'],
    ignored: ignored.histogram,
    translate: translateHistogram,
  },
  date_histogram: {
    options: ['calendar_interval', 'hard_bounds', 'min_doc_count'],
    ignored: ignored.dateHistogram,
    translate: translateDateHistogram,
  },
  percentiles: { options: ['percents', 'keyed'], translate: translatePercentiles },
  stats: metric,
  avg: metric,
  min: metric,
  max: metric,
  sum: metric,
  value_count: metric,
  cardinality: metric,
};

export const fieldAggregations = Object.fromEntries(
  Object.entries(kinds).map(([name, kind]) => [name, ofField(name, kind)]),
);

function ofField(name: string, kind: Kind): TranslateAggregation {
  const supported = ['field', ...kind.options];
  return (translation, given, place) => {
    const { at } = place;
    // The cast is safe because `readOptions` omits absent options instead of setting them to undefined.
    const { field: written, ...options } = readOptions(
      translation,
      given,
      at,
      supported,
      kind.ignored,
    ) as JsonObject;
    const field = readAggregatedField(translation, written, place);
    if (field === undefined) return undefined;
    const inner = place.translateInner();
    const translated = kind.translate(translation, { at, field, options, inner });
    const own = translation.copied(at, { ...translated.sent, field: field.name });
    return { ...translated, sent: { [name]: own, ...inner.sent } };
  };
}

/**
 * Reads the field of an aggregation. A field in a list, such as `benefits.code`, is refused outside of `nested`,
 * because users would mistake the counts of list items for counts of plans.
 */
export function readAggregatedField(
  translation: Translation,
  written: Json | undefined,
  { at, path }: AggregationPlace,
): Field | undefined {
  const field = readField(translation, written, member(at, 'field'));
  const list = field && findList(field.name, path);
  // The list itself is allowed: `missing` on `benefits` counts plans, not list items.
  if (list === undefined || list === written) return field;
  const remedy = `put it in the aggs of {"nested":{"path":"${list}"}}, and use reverse_nested to count plans`;
  translation.fault(at, `is about a list; ${remedy}`);
  return undefined;
}

function readMetric({ isEstimate: _, isDate, ...values }: Result): object {
  if (!isDate || typeof values.value !== 'number') return values;
  return { ...values, value_as_string: new Date(values.value).toISOString().replace('T00:00:00.000Z', '') };
}

const typesOfTerms: Readonly<Record<Field['type'], string>> = {
  keyword: 'sterms',
  text: 'sterms',
  any: 'sterms',
  double: 'dterms',
  integer: 'lterms',
  long: 'lterms',
  date: 'lterms',
  boolean: 'lterms',
};

function translateTerms(translation: Translation, { at, field, options, inner }: Given): Aggregation {
  const { order, missing, include, exclude, ...others } = options;
  return {
    sent: {
      ...others,
      ...(missing !== undefined && { missing: toValue(missing, field.type) }),
      ...translateChosenValues(translation, 'include', include, { field, at }),
      ...translateChosenValues(translation, 'exclude', exclude, { field, at }),
      ...translateOrder(translation, order, member(at, 'order'), inner),
    },
    type: typesOfTerms[field.type],
    read: (result) => ({
      doc_count_error_upper_bound: result.errorBound,
      sum_other_doc_count: result.otherDocCount,
      buckets: readBuckets(result, field.type, inner),
    }),
  };
}

/** In the keys of buckets, Elasticsearch gives dates as milliseconds, and booleans as numbers. */
function readBuckets({ buckets = [] }: Result, type: Field['type'], inner: Aggregations): object[] {
  return buckets.map((bucket) => {
    const { key } = bucket;
    if (type !== 'date' && type !== 'boolean') return { key, ...readBucket(inner, bucket) };
    const number = type === 'date' ? Date.parse(String(key)) : Number(key);
    return { key: number, key_as_string: String(key), ...readBucket(inner, bucket) };
  });
}

function translateRange(translation: Translation, { at, options, inner }: Given): Aggregation {
  const isKeyed = readChoice(translation, options['keyed'], member(at, 'keyed'), [false, true]);
  // A key may be any text, but the compiler allows only plain names.
  const keysBySentKey = new Map<unknown, Json>();
  const ranges = listItems(options['ranges'], member(at, 'ranges')).map((item, index) => {
    const {
      key = null,
      from = null,
      to = null,
    } = readOptions(translation, item.value, item.at, ['key', 'from', 'to']);
    if (key !== null && (typeof key !== 'string' || key.length > maxNameLength))
      translation.fault(member(item.at, 'key'), `must be a text of at most ${maxNameLength} characters`);
    keysBySentKey.set(`k${index}`, key);
    const range = {
      ...(key !== null && { key: `k${index}` }),
      ...(from !== null && { from }),
      ...(to !== null && { to }),
    };
    return translation.copied(item.at, range);
  });
  const keys = [...keysBySentKey.values()].filter((key) => key !== null);
  if (isKeyed && new Set(keys).size < keys.length)
    translation.fault(member(at, 'ranges'), 'must have distinct keys');
  return {
    sent: { ranges },
    read({ buckets = [] }) {
      const all = buckets.map(({ key, from, to, ...bucket }) => ({
        key: keysBySentKey.get(key) ?? key,
        from,
        to,
        ...readBucket(inner, bucket),
      }));
      return { buckets: isKeyed ? Object.fromEntries(all.map(({ key, ...bucket }) => [key, bucket])) : all };
    },
  };
}

function translateHistogram(translation: Translation, given: Given): Aggregation {
  return withBounds(translation, given, 'double');
}

const intervalNames = new Map<unknown, string>(
  Object.entries({ '1d': 'day', '1w': 'week', '1M': 'month', '1q': 'quarter', '1y': 'year' }),
);

function translateDateHistogram(translation: Translation, given: Given): Aggregation {
  const interval = intervalNames.get(given.options['calendar_interval']);
  const bounds = given.options['hard_bounds'];
  const options = {
    ...given.options,
    ...(interval !== undefined && { calendar_interval: interval }),
    // A histogram has the whole intervals that contain its bounds, so a time stands for its day.
    ...(isObject(bounds) && { hard_bounds: mapValues(bounds, (bound) => toValue(bound, 'date', 'lte')) }),
  };
  return withBounds(translation, { ...given, options }, 'date');
}

/**
 * A histogram is sent as ranges, so it needs bounds. Without `hard_bounds`, it is first sent as a probe, which only
 * asks for the lowest and highest value (the extent).
 */
function withBounds(
  translation: Translation,
  { at, options, inner }: Given,
  type: 'double' | 'date',
): Aggregation {
  const read = (result: Result) => ({ buckets: readBuckets(result, type, inner) });
  if (options['hard_bounds'] !== undefined) return { sent: options, read };
  const { extents, probes } = translation;
  const toBound = (value: number) => (type === 'date' ? new Date(value).toISOString().slice(0, 10) : value);
  const sent = { ...options, hard_bounds: mapValues(extents.get(at) ?? { min: 0, max: 0 }, toBound) };
  if (extents.has(at)) return { sent, read };
  // A probe has no buckets, so the histograms within it must wait for the next search.
  const within = at.slice(0, at.lastIndexOf('/') + 1);
  for (const pointer of probes.keys()) if (pointer.startsWith(within)) probes.delete(pointer);
  probes.set(at, undefined);
  return {
    sent: { ...sent, isProbe: true },
    // There is one result for each enclosing bucket.
    read({ min, max }) {
      if (typeof min !== 'number' || typeof max !== 'number') return {};
      const known = probes.get(at) ?? { min, max };
      probes.set(at, { min: Math.min(known.min, min), max: Math.max(known.max, max) });
      return {};
    },
  };
}

function translatePercentiles(translation: Translation, { at, options }: Given): Aggregation {
  const { keyed, ...sent } = options;
  const isKeyed = readChoice(translation, keyed, member(at, 'keyed'), [true, false]);
  const toName = (percent: number) => (Number.isInteger(percent) ? percent.toFixed(1) : String(percent));
  return {
    sent,
    type: 'tdigest_percentiles',
    read: ({ percentiles = [] }) => ({
      values: isKeyed
        ? Object.fromEntries(percentiles.map(({ percent, value }) => [toName(percent), value]))
        : percentiles.map(({ percent, value }) => ({ key: percent, value })),
    }),
  };
}
