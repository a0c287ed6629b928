/**
 * Custom fields in the address. `field` lists the columns, `custom` has conditions as the API takes them, and `sort` may
 * be `custom.NAME`.
 */

import { formatNumber, type NumberFormat } from '../../../files/columns/number-format.ts';
import { readDate, readQuantity } from '../../../files/plans/catalog/custom-cells.ts';
import { american } from '../../../files/sheets/notation.ts';
import { isCustomName } from '../../../src/plan/custom.ts';
import { type CustomCondition, readCondition } from '../../../src/plan/custom-conditions.ts';
import { type Changes, type Query, toggle } from '../../address/query.ts';
import { type FindLook, showInFormat, toFindLook } from '../console/field-looks.ts';

const defaultColumns = 3;
/** The value of `field` once the last column is removed. No field has this name. */
const noColumns = '-';

export const readSortedField = (query: Query): string | undefined =>
  /^-?custom\.(.+)$/.exec(query.get('sort') ?? '')?.[1];

/** Returns the parameters of `listPlans` that replace the usual sort; undefined unless a custom field sorts the list. */
export function readCustomSort(query: Query) {
  if (readSortedField(query) === undefined) return undefined;
  return { sort: 'objectId' as const, customSort: (query.get('sort') ?? '').replace('custom.', '') };
}

export const listConditions = (query: Query): CustomCondition[] =>
  query.getAll('custom').flatMap((text) => readCondition(text) ?? []);

/** Returns the names with a column and a filter. One that filters or sorts the list is never hidden. */
export function listShownFields(query: Query, known: Iterable<string>): string[] {
  const chosen = query.has('field') ? query.getAll('field') : [...known].slice(0, defaultColumns);
  const filtered = listConditions(query).map(({ name }) => name);
  return [...new Set([...chosen, ...filtered, readSortedField(query) ?? ''])].filter(isCustomName);
}

/** Adds a field, or removes it together with its conditions and its sort. */
export function toggleField(query: Query, shown: readonly string[], name: string): Changes {
  const field = toggle(shown, name);
  return {
    field: field.length === 0 ? noColumns : field,
    custom: query.getAll('custom').filter((text) => readCondition(text)?.name !== name),
    ...(readSortedField(query) === name && { sort: '' }),
  };
}

const signWords = { ':': '', '>=': 'from ', '<=': 'up to ' } as const;

export const describeValue = ({ sign, value }: CustomCondition, format?: NumberFormat): string =>
  signWords[sign] + showInFormat(value, format);

export function describeCondition(text: string, findLook: FindLook = toFindLook(undefined, [])): string {
  const condition = readCondition(text);
  if (condition === undefined) return text;
  const { title, format } = findLook(condition.name);
  return `${title}: ${describeValue(condition, format)}`;
}

/** Reads `$1,500`, `80%`, or `1/31/2027` as an import does. Returns undefined if the text does not fit the type. */
export function readBound(text: string, type: string | undefined): string | undefined {
  const number = type === 'date' ? undefined : readQuantity(text, american);
  if (number !== undefined || type === 'double') return number?.toString();
  // An import would drop a time, which would move the bound.
  return text.includes(':') ? undefined : readDate(text, american);
}

/** Whether a field holds an object or a list of objects, by which a list of plans cannot be filtered or sorted. */
export const isStructureType = (type: string | undefined): boolean => type === 'object' || type === 'nested';

/**
 * Writes a value such as `level: family, share: 0.8; level: employee, share: 1`. Without a format, numbers get no
 * separators, because they may be years or codes.
 */
export function showValue(value: unknown, format?: NumberFormat): string {
  if (typeof value === 'number' && format) return formatNumber(value, format);
  if (typeof value === 'boolean') return value ? 'Yes' : 'No';
  if (Array.isArray(value)) return value.map((item) => showValue(item)).join('; ');
  if (typeof value !== 'object' || value === null) return String(value);
  const showInner = (inner: unknown) =>
    typeof inner === 'object' ? `(${showValue(inner)})` : showValue(inner);
  return Object.entries(value)
    .map(([name, inner]) => `${name}: ${showInner(inner)}`)
    .join(', ');
}
