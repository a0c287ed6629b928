/**
 * An entry is the nested document for one name of a map, such as `custom.starRating`. Names are values here, so the
 * mapping stays the same however many there are. No schema says what type a value has, so an entry has it in every form
 * in which a search can use it.
 */
import type { FieldValue } from '../plan/document/tree.ts';
import type { Query } from './client.ts';
import { toSortable } from './joins/tokens.ts';

export const entriesPath = 'entries';

const onlyForQueries = { type: 'keyword', doc_values: false } as const;

export const entryProperties = {
  /** The map, and the name in it: `custom` and `custom.starRating`. */
  name: onlyForQueries,
  /** Every value as an exact text. */
  text: onlyForQueries,
  words: { type: 'text', norms: false },
  number: { type: 'double' },
  date: { type: 'date', format: 'yyyy-MM-dd' },
  /** Numbers and dates together, for `min` and `max`: see `toMagnitude`. */
  magnitude: { type: 'double', index: false },
  /** Every value with its type, for sorts and buckets: see `toKey`. Under this name, `measureHit` allows for a long text. */
  keyword: { type: 'keyword', index: false },
  /** The `Scale`s on which some value has no place. */
  lacks: onlyForQueries,
  /** Only in a plan's directory: the names of all its entries. */
  listed: onlyForQueries,
} as const;

export type EntryField = keyof typeof entryProperties;
/** The forms that only some values have. */
export type Scale = 'number' | 'date' | 'magnitude';

export const toEntryField = (field: EntryField): string => `${entriesPath}.${field}`;

export const hasName = (name: string): Query => ({ term: { [toEntryField('name')]: name } });

/** No map has this name. */
const directoryName = '*';

/** A plan has one more entry, without a value, which stands in for the names that it lacks in a bucket for those. */
export const toDirectory = (entries: readonly Entry[]) => ({
  name: directoryName,
  listed: entries.map(({ name: [, path] }) => path),
});

/** Matches the directories of the plans that lack a name. */
export const lacksName = (name: string): Query => ({
  bool: { filter: [hasName(directoryName)], must_not: [{ term: { [toEntryField('listed')]: name } }] },
});

/** A double keeps this many decimal digits. */
const maxDigits = 15;

/** A text counts as a number if it is a plain decimal that loses no digit. So `02134` and `1e3` are only texts. */
export function readNumber(value: FieldValue): number | undefined {
  if (typeof value !== 'string') return typeof value === 'number' ? value : undefined;
  const isNumber =
    /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(value) && value.replaceAll(/\D/g, '').length <= maxDigits;
  return isNumber ? Number(value) : undefined;
}

export function isDate(value: FieldValue): boolean {
  if (typeof value !== 'string' || !/^(?!0000)\d{4}-\d\d-\d\d$/.test(value)) return false;
  // JavaScript reads February 30 as a day in March.
  return new Date(value).toJSON()?.startsWith(value) === true;
}

/** Numbers end at 2⁵³, far below this. Doubles of this size are multiples of 8, as are the milliseconds of whole days. */
const magnitudeOf1970 = 2 ** 55;

/** Puts dates above all numbers, as sorts do, so that the result of `min` or `max` shows which of the two it is. */
const toMagnitude = (value: FieldValue): number | undefined =>
  isDate(value) ? magnitudeOf1970 + Date.parse(String(value)) : readNumber(value);

/** Returns the milliseconds since 1970 of a magnitude that is a date; undefined if it is a number. */
export const readDateMs = (magnitude: number): number | undefined =>
  magnitude > magnitudeOf1970 / 2 ? magnitude - magnitudeOf1970 : undefined;

/** Keys sort numbers first, then texts, then false and true. Each ends with its value, after a sign for its type. */
export function toKey(value: FieldValue): string {
  const number = readNumber(value);
  const isText = typeof value === 'string';
  const rank = number === undefined ? (isText ? '2' : '3') : `1${toSortable(number)}`;
  return `${rank} ${isText ? '"' : '!'}${value}`;
}

export function fromKey(key: string): FieldValue {
  const typed = key.slice(key.indexOf(' ') + 1);
  return typed.startsWith('"') ? typed.slice(1) : JSON.parse(typed.slice(1));
}

/** The texts of this map have a field of their own, which the clauses of earlier releases keep using. */
export const attributesMap = 'attributes';

export interface Entry {
  readonly name: readonly [map: string, path: string];
}

/** Returns the entries of a map. An empty list gets none. */
export function listEntries(map: string, valuesByName: object): Entry[] {
  return Object.entries(valuesByName).flatMap(([name, given]) => {
    const values: FieldValue[] = [given].flat();
    if (values.length === 0) return [];
    const texts = map === attributesMap ? [] : values;
    const scales: Record<Scale, FieldValue[]> = {
      number: values.flatMap((value) => readNumber(value) ?? []),
      date: values.filter(isDate),
      magnitude: values.flatMap((value) => toMagnitude(value) ?? []),
    };
    const forms = {
      text: texts.map(String),
      words: texts.filter((value) => typeof value === 'string' && toMagnitude(value) === undefined),
      ...scales,
      keyword: values.map(toKey),
      lacks: Object.entries(scales).flatMap(([scale, { length }]) => (length < values.length ? [scale] : [])),
    };
    const present = Object.entries(forms).filter(([, { length }]) => length > 0);
    return [{ name: [map, `${map}.${name}`], ...Object.fromEntries(present) }];
  });
}
