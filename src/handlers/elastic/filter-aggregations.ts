/** The aggregations that choose the objects for their inner ones, by a clause or by a path. */
import type { Json, JsonObject } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import {
  type Aggregation,
  type AggregationPlace,
  type Aggregations,
  readBucket,
  type TranslateAggregation,
} from './aggregation-types.ts';
import { readAggregatedField } from './field-aggregations.ts';
import { readPath } from './fields.ts';
import { ignored } from './ignored-options.ts';
import { readObject, readOptions } from './options.ts';
import { translateQuery } from './queries.ts';
import type { Translation } from './translation.ts';

export const filterAggregations: Readonly<Record<string, TranslateAggregation>> = {
  filter: (translation, given, { at, path, translateInner }) =>
    toOneBucket({ filter: translateQuery(translation, given, { at, path, depth: 1 }) }, translateInner()),
  filters: translateFilters,
  missing(translation, given, place) {
    const options = readOptions(translation, given, place.at, ['field']);
    const field = readAggregatedField(translation, options.field, place);
    if (field === undefined) return undefined;
    const exists = translation.derived(field.at, { exists: { field: field.name } });
    return toOneBucket({ filter: { bool: { must_not: [exists] } } }, place.translateInner());
  },
  nested: movingToPath('nested'),
  reverse_nested: movingToPath('reverse_nested'),
};

function toOneBucket(own: JsonObject, inner: Aggregations): Aggregation {
  return { sent: { ...own, ...inner.sent }, read: (result) => readBucket(inner, result) };
}

function movingToPath(kind: string): TranslateAggregation {
  return (translation, given, { at, translateInner }) => {
    const options = readOptions(translation, given, at, ['path']);
    return toOneBucket(
      { [kind]: translation.copied(at, options) },
      translateInner({ path: readPath(options.path) }),
    );
  };
}

/** Translates `filters` to one `filter` aggregation per clause, inside an outer `filter` that matches everything. */
function translateFilters(
  translation: Translation,
  given: Json,
  place: AggregationPlace,
): Aggregation | undefined {
  const { filters } = readOptions(translation, given, place.at, ['filters'], ignored.filters);
  const allAt = member(place.at, 'filters');
  // Elasticsearch returns named buckets in the order of their names, and Search UI relies on that.
  const clauses = Array.isArray(filters)
    ? Object.entries(filters)
    : Object.entries(readObject(translation, filters, allAt)).toSorted(([a], [b]) => (a < b ? -1 : 1));
  if (clauses.length === 0) translation.fault(allAt, 'must have at least one clause');
  if (clauses.length === 0 || !translation.admit('aggregations', allAt, clauses.length)) return undefined;
  const inner = place.translateInner({ copies: clauses.length });
  const sent = clauses.map(([name, clause], index) => {
    const at = member(allAt, name);
    const filter = translateQuery(translation, clause, { at, path: place.path, depth: 1 });
    return [`f${index}`, translation.derived(at, { filter, ...inner.sent })];
  });
  return {
    sent: { filter: { match_all: {} }, aggs: Object.fromEntries(sent) },
    read({ aggregations = {} }) {
      const buckets = clauses.map(
        ([name], index) => [name, readBucket(inner, aggregations[`f${index}`] ?? {})] as const,
      );
      return {
        buckets: Array.isArray(filters) ? buckets.map(([, bucket]) => bucket) : Object.fromEntries(buckets),
      };
    },
  };
}
