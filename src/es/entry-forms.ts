/**
 * An entry is the nested document for one name in a map, such as `custom.starRating` (see `entries.ts`). It has its
 * value in several forms, each in its own field. This says which of those fields a search reads. An index of 1.5.0 has
 * only the `earlierForms` until it has been rebuilt.
 */
import type { FieldValue } from '../plan/document/tree.ts';
import type { Query } from './client.ts';
import { type EntryField, type Scale, toEntryField, type ValueType } from './entries.ts';
import { toEarlierKey, toKey } from './entry-keys.ts';

export interface EntryForms {
  /**
   * The fields that hold the values as numbers, dates, magnitudes (numbers and dates on one scale), and as keys for
   * sorts and buckets.
   */
  readonly fields: Readonly<Record<Scale | 'key', EntryField>>;
  readonly toKey: (value: FieldValue) => string;
  /** Matches the entries with a value that cannot be converted to this scale, such as "abc" for `number`. */
  readonly lacks: (scale: Scale) => Query;
}

const typesOffScale: Readonly<Record<Scale, ValueType[]>> = {
  number: ['date', 'boolean', 'text'],
  date: ['double', 'boolean', 'text'],
  magnitude: ['boolean', 'text'],
};

export const currentForms: EntryForms = {
  fields: { key: 'key', number: 'number', date: 'instant', magnitude: 'extreme' },
  toKey,
  lacks: (scale) => ({ terms: { [toEntryField('types')]: typesOffScale[scale] } }),
};

export const earlierForms: EntryForms = {
  fields: { key: 'keyword', number: 'number', date: 'date', magnitude: 'magnitude' },
  toKey: toEarlierKey,
  lacks: (scale) => ({ term: { [toEntryField('lacks')]: scale } }),
};
