/**
 * Builds the queries on entries, the nested documents that hold custom fields and attributes. No schema gives their
 * types, so the clause's operand decides whether they are compared as numbers, dates, or texts.
 */
import type { Query } from '../../es/client.ts';
import { type EntryField, hasWords, type Scale, toEntryField } from '../../es/entries.ts';
import { formFields, lacksScale } from '../../es/entry-forms.ts';
import { anyOf } from '../../es/lists/clauses.ts';
import { isDate, readInstant, readInstantBound, readNumber, readTimestamp } from '../../es/text-values.ts';
import type { FieldValue } from '../../plan/document/tree.ts';
import type { LeafKind } from './kinds.ts';

/** The operand and options of a clause on a field such as `custom.starRating`. */
export interface Leaf {
  readonly values: readonly FieldValue[];
  readonly bounds: readonly (readonly [bound: string, value: FieldValue])[];
  readonly boost: { readonly boost?: number };
  readonly ignoresCase: boolean;
  /** Whether a text matches only as a whole, and only as it is spelled, which `.keyword` asks for. */
  readonly isLiteral: boolean;
  /** Returns the compiled clause, for one field of the entries. */
  readonly on: (field: EntryField) => Query;
}

type ExactLeaf = Pick<Leaf, 'values' | 'boost' | 'isLiteral'>;

/** A query for entries. `scale` is the type, such as `number`, that a value must have to be compared. */
export interface Comparison {
  readonly query: Query;
  readonly scale?: Scale;
}

/** Returns no clause if there are no values. */
export const listTerms = (field: EntryField, values: FieldValue[]): Query[] =>
  values.length === 0 ? [] : [{ terms: { [toEntryField(field)]: values } }];

const matchAny = (choices: Query[], { boost }: ExactLeaf): Query => ({
  constant_score: { filter: anyOf(choices), ...boost },
});

/**
 * Returns clauses for stored values that equal a text but are spelled differently: the number 4 for "4.0", or the same
 * instant for a timestamp. "1.10" does not match the stored text "1.1", because both may be codes or versions.
 */
function listOtherSpellings({ values, isLiteral }: ExactLeaf): Query[] {
  if (isLiteral) return [];
  const texts = values.filter((value) => typeof value === 'string');
  const numbers = texts
    .filter((text) => text !== String(Number(text)))
    .flatMap((text) => readNumber(text) ?? []);
  const instants = texts.flatMap((text) => readTimestamp(text) ?? []);
  return [...listTerms('storedNumber', numbers), ...listTerms('instant', instants)];
}

export function compareExactly(leaf: ExactLeaf): Comparison {
  const numbers = leaf.values.filter((value) => typeof value === 'number');
  const texts = leaf.values.filter((value) => typeof value !== 'number').map(String);
  const choices = [...listTerms('number', numbers), ...listTerms('text', texts), ...listOtherSpellings(leaf)];
  return { query: matchAny(choices, leaf), ...(texts.length === 0 && { scale: 'number' }) };
}

/** Builds a `term`. For a text, it reuses the compiled clause, which has options such as `case_insensitive`. */
function compareTerm(leaf: Leaf): Comparison {
  if (typeof leaf.values[0] !== 'string') return compareExactly(leaf);
  const others = listOtherSpellings(leaf);
  return { query: others.length === 0 ? leaf.on('text') : matchAny([leaf.on('text'), ...others], leaf) };
}

/**
 * Builds a `match` or `match_phrase`. Numbers, dates, and booleans are not indexed as words, so the text is also
 * compared with whole values, both as given and trimmed.
 */
function compareWords(leaf: Leaf): Comparison {
  const { values, isLiteral, on } = leaf;
  const [given] = values;
  if (typeof given !== 'string') return compareExactly(leaf);
  if (isLiteral) return { query: on('text') };
  const text = given.trim();
  const whole = compareExactly({ ...leaf, values: [...new Set([given, text])] });
  // The analyzer produces the token 45 from "4.5", and 14 from "2026-08-14". A search for such a number or date must
  // not match the stored text "45" or "14".
  const isOneValue = !hasWords(text) || readTimestamp(text) !== undefined;
  if (!isOneValue) return { query: { dis_max: { queries: [on('words'), whole.query] } } };
  // Timestamps are indexed as words, too, and all timestamps of a year share that year's token. So a date is compared
  // with them as a range over its day instead.
  const isTime = readInstant(text) !== undefined;
  const filter = [lacksScale('number'), ...(isTime ? [lacksScale('date')] : [])];
  const day = isTime && isDate(text) ? compareDays(leaf, text, text) : [];
  const words = { bool: { must: [on('words')], filter } };
  return { query: { dis_max: { queries: [words, whole.query, ...day] } } };
}

const comparePattern = ({ isLiteral, on }: Leaf): Comparison => ({
  query: isLiteral ? on('text') : { dis_max: { queries: [on('words'), on('text')] } },
});

type ReadBound = (value: FieldValue, bound: string) => FieldValue | undefined;

/** Returns undefined unless the bounds are all numbers, or all dates and timestamps. */
export function compareRange({ bounds, boost }: Pick<Leaf, 'bounds' | 'boost'>): Comparison | undefined {
  const compareOn = (scale: Scale, read: ReadBound): Comparison | undefined => {
    const indexed = bounds.map(([bound, value]) => [bound, read(value, bound)]);
    if (indexed.some(([, value]) => value === undefined)) return undefined;
    const field = toEntryField(formFields[scale]);
    return { query: { range: { [field]: { ...Object.fromEntries(indexed), ...boost } } }, scale };
  };
  return compareOn('number', readNumber) ?? compareOn('date', readInstantBound);
}

/**
 * Returns a clause for the instants from the beginning of one date to the end of another; none if those are no dates.
 */
export function compareDays(leaf: Leaf, first: string, last: string): Query[] {
  const comparison = compareRange({ ...leaf, bounds: Object.entries({ gte: first, lte: last }) });
  return comparison === undefined ? [] : [comparison.query];
}

/** The kinds of clauses in which the schema allows a custom field or an attribute. */
export type EntryKind = Exclude<LeafKind, 'multi_match' | 'ids' | 'parent_id' | 'match_all'>;

export const comparisons: Record<EntryKind, (leaf: Leaf) => Comparison | undefined> = {
  match: compareWords,
  match_phrase: compareWords,
  term: compareTerm,
  terms: compareExactly,
  range: compareRange,
  prefix: ({ on }) => ({ query: on('text') }),
  wildcard: comparePattern,
  fuzzy: comparePattern,
  exists: ({ boost }) => ({ query: { match_all: boost } }),
};
