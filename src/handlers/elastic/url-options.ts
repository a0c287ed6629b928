/** Moves the options in a URL into the body, where they are checked like any others. */
import { Failure } from '../../lib/failure.ts';
import type { Json, JsonObject } from '../../lib/json/value.ts';
import type { Requests } from '../../routes/generated/handlers.ts';
import { toNumber, toValue } from '../compiler/spellings.ts';

export type UrlOptions = Requests['searchPlanIndex']['query'];

/** As in Elasticsearch, a parameter without a value is true. */
export const isSet = (flag: string | undefined): boolean => flag === '' || flag === 'true';

const splitList = (text = '') =>
  text
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** Returns undefined if the URL says nothing about `_source`. */
export function readSourceOption({
  _source,
  _source_includes,
  _source_excludes,
}: UrlOptions): Json | undefined {
  if ((_source ?? _source_includes ?? _source_excludes) === undefined) return undefined;
  if (_source === 'false') return false;
  return {
    includes: splitList(_source_includes ?? (isSet(_source) ? '' : _source)),
    excludes: splitList(_source_excludes),
  };
}

function toCriterion(text: string): Json {
  const colon = text.lastIndexOf(':');
  return colon < 0 ? text : { [text.slice(0, colon)]: text.slice(colon + 1) };
}

/** @throws {Failure} `malformed-parameter` */
export function withUrlOptions(body: JsonObject, options: UrlOptions): JsonObject {
  const { q, df, default_operator, size, from, sort, track_total_hits: total } = options;
  // Refuse `q` together with a query. Elasticsearch would silently drop the body's query, with all its filters.
  if (q !== undefined && body['query'] !== undefined)
    throw new Failure(
      'malformed-parameter',
      'q cannot be combined with a query. Write it as a query_string in the body.',
    );
  if (q === undefined && (df ?? default_operator) !== undefined)
    throw new Failure(
      'malformed-parameter',
      'df and default_operator apply only to q. Add q, or leave them out.',
    );
  const _source = readSourceOption(options);
  return {
    ...body,
    ...(q !== undefined && {
      query: {
        query_string: {
          query: q,
          ...(df && { default_field: df }),
          ...(default_operator && { default_operator }),
        },
      },
    }),
    ...(size !== undefined && { size }),
    ...(from !== undefined && { from }),
    ...(sort !== undefined && { sort: [body['sort'] ?? [], splitList(sort).map(toCriterion)].flat() }),
    ...(total !== undefined && { track_total_hits: isSet(total) || toNumber(toValue(total, 'boolean')) }),
    ...(_source !== undefined && { _source }),
  };
}
