/**
 * Finds the values of custom fields and attributes that a clause treats differently than its author probably expects.
 * Each gets a warning.
 */
import type { Query } from '../../es/client.ts';
import { toEntryField } from '../../es/entries.ts';
import { anyOf } from '../../es/lists/clauses.ts';
import { isDate, readInstant } from '../../es/text-values.ts';
import { hasOnlyInstants } from '../../es/timestamp-words.ts';
import type { EntrySurprise } from './compilation.ts';
import {
  type Comparison,
  compareDays,
  compareExactly,
  type EntryKind,
  type Leaf,
  listTerms,
} from './entry-comparisons.ts';

/** Matches a text that could be one word. Few words exceed 40 characters, and a long prefix is costly to compile. */
const possibleWord = /^\S{1,40}$/;
/** Each date costs a clause. With more of them, the whole period from the first to the last is checked. */
const maxCheckedDays = 31;

export function listSurprises(kind: EntryKind, leaf: Leaf, comparison: Comparison): EntrySurprise[] {
  if (kind === 'match' || kind === 'match_phrase') return findTimestampParts(leaf);
  if (kind === 'prefix') return findWordMatches(kind, leaf, comparison);
  if (kind !== 'term' && kind !== 'terms') return [];
  return [...findWordMatches(kind, leaf, comparison), ...findTimestampsOfDays(leaf)];
}

/**
 * Finds values that a clause misses here, but would match in Elasticsearch's default mapping, where `term`, `terms`,
 * and `prefix` are compared with single lowercase words. For example, "gold" misses "Gold Plus".
 */
function findWordMatches(kind: EntryKind, leaf: Leaf, { query }: Comparison): EntrySurprise[] {
  const words = leaf.values.filter(
    (value) =>
      typeof value === 'string' &&
      possibleWord.test(value) &&
      (leaf.ignoresCase || value === value.toLowerCase()),
  );
  if (leaf.isLiteral || words.length === 0) return [];
  const filter = kind === 'terms' ? listTerms('words', words) : [leaf.on('words')];
  return [
    {
      query: { bool: { filter, must_not: [query] } },
      describe: (entry) => `skips a value of ${entry} that matches only as a word or in another case`,
      remedy: 'for words, use match or match_bool_prefix, and for exact texts, add .keyword to the field',
    },
  ];
}

/**
 * Finds the timestamps that an exact clause with a date misses here. In Elasticsearch's default mapping, the clause
 * would match all timestamps of that day.
 */
export function findTimestampsOfDays(leaf: Leaf): EntrySurprise[] {
  const dates = leaf.values.filter(isDate).map(String).toSorted();
  const [first, last] = [dates[0], dates.at(-1)];
  if (leaf.isLiteral || first === undefined || last === undefined) return [];
  const days: Query[] =
    dates.length > maxCheckedDays
      ? compareDays(leaf, first, last)
      : dates.flatMap((date) => compareDays(leaf, date, date));
  const filter = [anyOf(days), { term: { [toEntryField('lacks')]: 'date' } }];
  return [
    {
      query: { bool: { filter, must_not: [compareExactly(leaf).query] } },
      describe: (entry) =>
        `skips a timestamp in ${entry}, because a date does not equal the times of its day`,
      remedy: 'to find a whole day, use range with the date as both gte and lte',
    },
  ];
}

/**
 * Finds timestamps that match by accident. For example, `2026-01` is analyzed into two words, of which the first
 * matches every timestamp of that year.
 */
function findTimestampParts({ values: [given], isLiteral }: Leaf): EntrySurprise[] {
  if (typeof given !== 'string' || isLiteral) return [];
  const text = given.trim().toLowerCase();
  if (/^\w+$/.test(text) || readInstant(text) !== undefined) return [];
  // Use only the words that can occur in a timestamp, so that the cached count is reused while a user types others.
  const parts = text.match(/\b\d[\dtz]*\b/g) ?? [];
  return listTerms('words', [...new Set(parts)]).map((hasPart) => ({
    query: { bool: { filter: [hasPart, hasOnlyInstants] } },
    describe: (entry) => `has words that match parts of a timestamp in ${entry}, such as its year or minute`,
    remedy: 'to find a period, use range',
  }));
}
