/** Turns the `sort` of a hit back into the values that the index sorts by. */
import { afterAllNames, fitToSort } from '../../es/by-org.ts';
import type { SortClause } from '../../es/client.ts';
import { tree } from '../../es/generated/tree.ts';
import type { Json } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import { toSortKey } from '../compiler/result-options.ts';
import type { Field } from './fields.ts';
import type { Sort } from './place.ts';
import type { Translation } from './translation.ts';

const at = '/search_after';
const remedy = 'copy the sort of the last hit of a search with the same sort';

const isText = (value: Json) => typeof value === 'string' && value.isWellFormed();

const testsByType: Readonly<Record<Field['type'], (value: Json) => boolean>> = {
  keyword: isText,
  text: isText,
  double: Number.isFinite,
  integer: (value) => Number.isInteger(value) && Math.abs(Number(value)) < 2 ** 31,
  long: Number.isSafeInteger,
  date: Number.isSafeInteger,
  boolean: (value) => value === 0 || value === 1,
  any: (value) => isText(value) || Number.isFinite(value) || typeof value === 'boolean',
};

/**
 * Returns a value for each criterion, an ID, and perhaps an organization. If the client gave no ID, all ties are skipped,
 * as in Elasticsearch.
 */
export function readSearchAfter(
  translation: Translation,
  given: Json,
  { fields, tieBreakers }: Sort,
): Json[] {
  if (fields.length === 0) {
    translation.fault(at, 'needs a sort; add one, such as ["_score"], from the first page on');
    return [];
  }
  if (!Array.isArray(given) || given.length < fields.length || given.length > fields.length + tieBreakers) {
    translation.fault(at, `must list a value for each criterion of sort, and the plan's ID; ${remedy}`);
    return [];
  }
  for (const [index, value] of given.entries()) {
    const field = fields[index];
    const canBeMissing = field !== undefined && field.name !== '_score';
    const fits = value === null ? canBeMissing : testsByType[field?.type ?? 'keyword'](value);
    if (!fits)
      translation.fault(
        member(at, index),
        `is not a sort value of ${field?.written ?? 'objectId'}; ${remedy}`,
      );
  }
  return fitToSort(
    given.length > fields.length ? given : [...given, afterAllNames],
    fields.length + tieBreakers,
  );
}

/** @param compiled the compiled sort, whose numbers for `missing` replace the nulls in `values` */
export function toIndexedValues(
  values: readonly Json[],
  { fields }: Sort,
  compiled: readonly SortClause[],
): unknown[] {
  return values.map((value, index) => {
    if (typeof value !== 'object') return toSortKey(fields[index]?.name ?? tree.id, value);
    const [options] = Object.values<{ missing?: unknown }>(Object(compiled[index]));
    return typeof options?.missing === 'number' ? options.missing : null;
  });
}
