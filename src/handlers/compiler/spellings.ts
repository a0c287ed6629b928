/**
 * Normalizes a search before it is validated, for example `aggregations` to `aggs`. Elasticsearch accepts several
 * spellings, and Kibana uses some that the contract's schema lacks. The description of `SearchRequest` lists those that
 * are rewritten. Anything without an exact equivalent stays, so that the schema refuses it.
 */

import { attributesMap } from '../../es/entries.ts';
import { withoutKeyword } from '../../es/paths.ts';
import { readTimestamp, roundsUp } from '../../es/text-values.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import { type Check, checkSearchRequest } from '../../routes/generated/validators.js';
import { findType } from './fields.ts';
import { findTraits } from './kinds.ts';
import { findPath } from './resolve-path.ts';

type Respell = (value: Json) => Json;

const bounds = ['gt', 'gte', 'lt', 'lte'];
const dayMs = 86_400_000;

const each = (respell: Respell) => (value: Json) =>
  Array.isArray(value) ? value.map(respell) : respell(value);

const toLowerCase: Respell = (value) => (typeof value === 'string' ? value.toLowerCase() : value);

/** Reads a number in quotation marks. Any other value stays as it is. */
export const toNumber: Respell = (value) =>
  typeof value === 'string' && /^-?\d{1,15}(\.\d{1,15})?$/.test(value) ? Number(value) : value;

/** Normalizes the body of `POST /v1/search`. Any other body is returned unchanged. */
export const respellBody = (body: unknown, check: Check): unknown =>
  check === checkSearchRequest ? respellSearch(body as Json) : body;

/** Rewrites a search, or the options of any of its parts: a name means the same wherever it occurs. */
function respellSearch(options: Json): Json {
  return mapValues(withAggs(options), (value, name) => {
    switch (name) {
      case 'query':
      case 'must':
      case 'filter':
      case 'should':
      case 'must_not':
        return each(respellQuery)(value);
      case 'aggs':
        return mapValues(value, respellAggregation);
      case 'inner_hits':
        return respellSearch(value);
      case 'sort':
        return (Array.isArray(value) ? value : [value]).map(respellSort);
      case 'field':
      case 'fields':
        return each((field) => (typeof field === 'string' ? toField(field) : field))(value);
      case 'operator':
      case 'order':
        return mapValues(toLowerCase(value), toLowerCase);
      case 'size':
      case 'from':
      case 'boost':
      case 'interval':
      case 'minimum_should_match':
        return toNumber(value);
      default:
        return value;
    }
  });
}

function withAggs(options: Json): Json {
  if (!isObject(options) || 'aggs' in options) return options;
  const { aggregations, ...others } = options;
  return aggregations === undefined ? options : { ...others, aggs: aggregations };
}

const respellAggregation: Respell = (aggregation) =>
  mapValues(withAggs(aggregation), (value, kind) => {
    if (kind === 'aggs') return mapValues(value, respellAggregation);
    return kind === 'filter' ? respellQuery(value) : respellSearch(value);
  });

function respellSort(criterion: Json): Json {
  if (typeof criterion === 'string') return toField(criterion);
  return mapOnlyEntry(criterion, (field, order) => {
    if (!isObject(order)) return { [toField(field)]: toLowerCase(order) };
    // `unmapped_type` can be dropped, because the schema allows only mapped fields.
    const { unmapped_type: _, ...options } = order;
    return { [toField(field)]: respellSearch(options) };
  });
}

const respellQuery: Respell = (query) =>
  mapOnlyEntry(query, (kind, clause) => {
    if (findTraits({ [kind]: clause })?.fieldsIn !== 'key') return { [kind]: respellSearch(clause) };
    const respelled = mapOnlyEntry(clause, (name, operand) => ({
      [toField(name)]: respellOperand(operand, findType(toField(name))),
    }));
    const [field = ''] = isObject(respelled) ? Object.keys(respelled) : [];
    const isWholeValue = kind === 'match_phrase' && findType(field) !== 'text';
    return { [isWholeValue ? 'match' : kind]: respelled };
  });

/** Rewrites what a clause compares its field with: a value, a list of them, or an object with options. */
function respellOperand(operand: Json, type: string | undefined): Json {
  if (!isObject(operand)) return each((value) => toValue(value, type))(operand);
  return mapValues(respellSearch(type === 'date' ? withoutDateDefaults(operand) : operand), (value, name) =>
    ['query', 'value', ...bounds].includes(name) ? toValue(value, type, name) : value,
  );
}

function withoutDateDefaults(range: JsonObject): JsonObject {
  const isDefault = ([name, value]: [string, Json]) =>
    typeof value === 'string' &&
    ((name === 'format' && /^((strict_)?date_optional_time|yyyy-MM-dd)$/.test(value)) ||
      (name === 'time_zone' && ['UTC', 'Z', '+00:00'].includes(value)));
  return Object.fromEntries(Object.entries(range).filter((entry) => !isDefault(entry)));
}

/**
 * Reads a text that stands for a value of a field's type. Any other value stays as it is.
 *
 * @param bound such as `gte`, if the value is the bound of a range
 */
export function toValue(value: Json, type: string | undefined, bound = ''): Json {
  if (typeof value !== 'string') return value;
  if (type === 'date') return toDateOfTime(value, bound);
  if (type === 'boolean' && ['true', 'false'].includes(value)) return value === 'true';
  return type === 'double' || type === 'integer' || type === 'long' ? toNumber(value) : value;
}

/** Returns the date that selects the same documents as a time. The index has each date as its midnight in UTC. */
function toDateOfTime(time: string, bound: string): string {
  const ms = readTimestamp(time);
  if (ms === undefined) return time;
  const days = ms / dayMs;
  if (!bounds.includes(bound) && !Number.isInteger(days)) return time;
  return formatDate((roundsUp(bound) ? Math.floor(days) : Math.ceil(days)) * dayMs);
}

const formatDate = (ms: number) => new Date(ms).toISOString().slice(0, 10);

/** Removes `.keyword` from a field that is already a keyword. Only text fields have such a subfield. */
export function toField(name: string): string {
  const plain = withoutKeyword(name);
  // In `attributes.keyword`, "keyword" is the name of a user-defined attribute, so it must stay.
  if (plain === name || plain === attributesMap) return name;
  const path = findPath(plain);
  return path?.type === 'keyword' && !path.isObject ? plain : name;
}

const mapValues = (object: Json, respell: (value: Json, name: string) => Json): Json =>
  isObject(object)
    ? Object.fromEntries(Object.entries(object).map(([name, value]) => [name, respell(value, name)]))
    : object;

/** Leaves an object with several entries alone, because two of them could get the same name. */
function mapOnlyEntry(object: Json, respell: (name: string, value: Json) => Json): Json {
  const [entry, other] = isObject(object) ? Object.entries(object) : [];
  return entry === undefined || other !== undefined ? object : respell(...entry);
}
