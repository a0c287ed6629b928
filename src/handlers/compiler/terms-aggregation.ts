import type { Aggregation } from '../../es/client.ts';
import { keyStart, listSpelledKeys, toKey } from '../../es/entry-keys.ts';
import { movedPart } from '../../es/joins/step-names.ts';
import { type Compilation, member, type Schemas } from './compilation.ts';
import { toDate, toDay, toIso } from './days.ts';
import { readsEntries } from './entry-aggregations.ts';
import { readType, toIndexed } from './fields.ts';
import { toSentName } from './hidden-steps.ts';
import type { TermsInput } from './input.ts';
import { checkNumber } from './leaves.ts';

/** Date keys in results have no time of day. */
const dayFormat = 'yyyy-MM-dd';

/** @param inner the compiled inner aggregations */
export function buildTerms(
  compilation: Compilation,
  terms: TermsInput,
  at: string,
  inner: Aggregation['aggs'],
) {
  const { field, size = 10, order, orderBy, missing } = terms;
  const { prefix } = toIndexed(field);
  const hasKeys = readsEntries({ terms });
  if (hasKeys && !compilation.isPlanSearch)
    compilation.fault(
      member(at, 'missing'),
      'is not supported for an attribute; count those with a filter instead, or use POST /v1/elastic/plans/_search',
    );
  return {
    field,
    size,
    // An attribute's name has no special characters, so it needs no escaping in this regular expression.
    ...(prefix !== '' && !hasKeys && { include: `${prefix}.*` }),
    ...chooseValues(compilation, terms, at),
    ...(readType(field) === 'date' && { format: dayFormat }),
    // Depth first would also create inner buckets for values that are dropped in the end.
    ...(inner !== undefined && { collect_mode: 'breadth_first' as const }),
    ...(order !== undefined && { order: toOrder(order) }),
    ...(orderBy !== undefined && { order: toMetricOrder(compilation, orderBy, inner, at) }),
    ...(missing !== undefined && {
      missing: hasKeys ? toKey(missing) : toBucketValue(compilation, field, missing, member(at, 'missing')),
    }),
  };
}

/** Returns the options that keep only some values of the field. */
function chooseValues(compilation: Compilation, terms: TermsInput, at: string) {
  const { field, include, exclude, beginning } = terms;
  const { prefix } = toIndexed(field);
  const hasKeys = readsEntries({ terms });
  const toList = (values: NonNullable<typeof include>, place: string) => {
    compilation.use('values', place, values.length);
    if (hasKeys) return values.flatMap((value) => listSpelledKeys(value));
    return values.map(
      (value, index) => prefix + toBucketValue(compilation, field, value, member(place, index)),
    );
  };
  if (beginning !== undefined) {
    compilation.use('patterns', member(at, 'include'));
    compilation.use('characters', member(at, 'include'), beginning.text.length);
  }
  return {
    ...(include && { include: toList(include, member(at, 'include')) }),
    ...(exclude && { exclude: toList(exclude, member(at, 'exclude')) }),
    // Without this hint, the pattern would be tried on the values of all organizations, not only of the matching plans.
    ...(beginning && {
      include: (hasKeys ? keyStart : prefix) + toPattern(beginning),
      execution_hint: 'map' as const,
    }),
  };
}

/**
 * A text with more words than this is matched case-insensitively. After a capital that must match exactly, each further
 * word can double the states of Lucene's automaton.
 */
const maxWordsWithCase = 5;

/** Returns a regular expression of Lucene, in which no character of the text is an operator. */
function toPattern({ text, mayFollowWords }: NonNullable<TermsInput['beginning']>): string {
  const inAnyCase = text.split(' ').length > maxWordsWithCase ? /[a-zA-Z]/g : /[a-z]/g;
  const literal = text
    .replaceAll(/[^a-zA-Z\d]/gu, '\\$&')
    .replaceAll(inAnyCase, (letter) => `[${letter.toLowerCase()}${letter.toUpperCase()}]`);
  return `${mayFollowWords ? '([a-zA-Z]+ )*' : ''}${literal}.*`;
}

/** Checks the value of a bucket, and returns it as Elasticsearch expects it. */
function toBucketValue(
  compilation: Compilation,
  field: string,
  value: string | number | boolean,
  place: string,
) {
  const type = readType(field);
  const day = type === 'date' ? toDay(String(value)) : Number.NaN;
  // JavaScript also parses February 30, and years that the index cannot hold, so check the range and the round trip.
  const date = day >= toDay('0001-01-01') && day <= toDay('9999-12-31') ? toDate(day) : undefined;
  if (date?.startsWith(toIso(String(value)))) return date;
  const wanted = type === 'keyword' ? 'string' : type === 'boolean' ? type : 'number';
  if (type === 'date' || typeof value !== wanted)
    compilation.fault(place, `must be a valid value for ${field}`);
  else checkNumber(compilation, field, value, place);
  return value;
}

function toOrder({ _count, _key }: NonNullable<Schemas['TermsAggregation']['order']>) {
  return _key === undefined ? { _count: _count ?? 'desc' } : { _key };
}

/**
 * Returns the `order` for sorting buckets by an inner metric. Elasticsearch can reach a metric inside `nested`
 * aggregations, but not inside a join, which runs after the buckets are chosen.
 */
function toMetricOrder(
  compilation: Compilation,
  { name, statistic, order }: NonNullable<TermsInput['orderBy']>,
  inner: Aggregation['aggs'],
  at: string,
) {
  let path = toSentName(name);
  let metric = inner?.[path];
  while (metric?.aggs?.[movedPart] !== undefined) {
    metric = metric.aggs[movedPart];
    path += `>${movedPart}`;
  }
  const { stats, avg, min, max, sum, value_count, cardinality } = metric ?? {};
  const fitting = statistic === undefined ? (avg ?? min ?? max ?? sum ?? value_count) : stats;
  // The ordering metric is calculated for every value of the field, not only for the returned buckets. So the limit on
  // buckets would not bound the memory of a `cardinality`.
  if (cardinality !== undefined)
    compilation.fault(
      member(at, 'order'),
      'cannot be a cardinality, which takes too much memory; sort the buckets in your program',
    );
  else if (fitting === undefined)
    compilation.fault(
      member(at, 'order'),
      'must be _count, _key, or a metric of the same objects directly in its aggs. For stats, add its value, such as .avg',
    );
  return { [statistic === undefined ? path : `${path}.${statistic}`]: order };
}
