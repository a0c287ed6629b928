/** Builds the clauses that search one field for what a person has typed. */

import { fold } from '../../es/lists/clauses.ts';
import type { Json, JsonObject } from '../../lib/json/value.ts';
import { hasCase, isLabel } from '../compiler/letter-case.ts';
import { isLongText } from '../compiler/long-phrases.ts';
import { resolvePath } from '../compiler/resolve-path.ts';
import { toValue } from '../compiler/spellings.ts';
import { allOf, bestOf, nothing, someOf } from './combinations.ts';
import { type Field, toComparedField } from './fields.ts';
import type { CountRequired } from './minimum-matches.ts';
import { withoutBeginnings, withoutPhrases } from './simplifications.ts';
import type { Translation } from './translation.ts';

export interface SearchedField extends Field {
  readonly boost: number;
  /** A `label`, such as `planType`, is compared as a whole value, ignoring case. */
  readonly comparedAs: 'words' | 'label' | 'exact';
}

/** A text, and how to search for it. */
export interface Words {
  readonly translation: Translation;
  /** The pointer of the object with the options. */
  readonly at: string;
  /** Whether the client wrote only the text instead of an object, as in `{ match: { planName: 'gold' } }`. */
  readonly isShorthand?: boolean;
  /** Whether this is one of several required texts of a clause, each of which may match in a different field. */
  readonly isOneOfSeveral?: boolean;
  readonly query: string | number | boolean;
  readonly operator: 'or' | 'and';
  /** Returns how many words must match. Set if the operator is `or` and the clause has `minimum_should_match`. */
  readonly countRequired?: CountRequired | undefined;
  /** Whether the clause is scored rather than a filter. Filters allow fewer of the steps in `simplifications.ts`. */
  readonly isScored?: boolean | undefined;
  readonly slop?: Json | undefined;
  /** `fuzziness` and `prefix_length`, if typos are allowed. */
  readonly typos?: JsonObject | undefined;
}

export type SearchField = (words: Words, field: SearchedField) => JsonObject;

/** Chooses the comparison that people expect from Elasticsearch's default mapping, where only `.keyword` is exact. */
export function toSearchedField(field: Field, boost: number): SearchedField {
  const { name, written } = field;
  if (written === 'issuer')
    return { ...field, name: 'issuer.text', type: 'text', boost, comparedAs: 'words' };
  if (resolvePath(name).type === 'text') return { ...field, boost, comparedAs: 'words' };
  const comparedAs = isLabel(name) && !written.endsWith('.keyword') ? 'label' : 'exact';
  return { ...toComparedField(field), boost, comparedAs };
}

export const hasWord = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);
export const splitWords = ({ query }: Words): string[] => String(query).split(/\s/).filter(hasWord);

/** Combines the clauses for the words of a text, as its operator and its `minimum_should_match` say. */
export const combineWords = ({ operator, countRequired }: Words, clauses: JsonObject[]): JsonObject =>
  operator === 'and' ? allOf(clauses) : someOf(clauses, countRequired?.(clauses.length) ?? 1);

/** Whether the matching words must be counted, for which each needs a clause of its own. */
export const countsWords = (words: Words): boolean =>
  (words.countRequired?.(splitWords(words).length) ?? 1) > 1;

function matchEachWord(words: Words, field: SearchedField): JsonObject[] {
  const all = splitWords(words);
  if (!words.translation.admit('clauses', words.at, all.length)) return [];
  return all.map((query) =>
    matchWords({ ...words, query, operator: 'and', countRequired: undefined }, field),
  );
}

export const matchWords: SearchField = (words, field) => {
  if (field.comparedAs === 'words' && countsWords(words))
    return combineWords(words, matchEachWord(words, field));
  const { typos, countRequired } = words;
  // `minimum_should_match` counts words between spaces, so a single word such as "x-ray" needs all of its tokens.
  const operator = countRequired && splitWords(words).length === 1 ? 'and' : words.operator;
  const query = toOperand(words, field);
  if (typeof query !== 'string') return toLeaf('match', words, field, { query });
  if (field.comparedAs === 'words') return toLeaf('match', words, field, { query, operator, ...typos });
  // A label with `.keyword` becomes a `term`, because the compiler's advice takes a `match` on a label to ignore case.
  if (field.comparedAs === 'exact' && (typos || !isLabel(field.name)))
    return toLeaf('match', words, field, { query, ...typos });
  const whole = toLeaf('term', words, field, toWholeValue(query, field));
  // Keep the case-insensitive `term`, too, because a fuzzy clause counts each difference in case as a typo.
  return typos ? bestOf([whole, toLeaf('match', words, field, { query, ...typos })]) : whole;
};

export const matchPhrase: SearchField = (words, field) => {
  const query = toOperand(words, field);
  if (field.comparedAs !== 'words' || typeof query !== 'string') return matchWords(words, field);
  const mayBeSimplified = words.isScored && isLongText(resolvePath(field.name));
  if (
    mayBeSimplified &&
    withoutPhrases.some((each) => query.length > each.length && words.translation.simplifies(each))
  )
    return toLeaf('match', words, field, { query, operator: 'and' });
  return toLeaf('match_phrase', words, field, {
    query,
    ...(words.slop !== undefined && { slop: words.slop }),
  });
};

/** Letters that the index folds to ASCII, although they have no accent to remove. */
const plainLetters = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ð: 'd', þ: 'th', ł: 'l', ı: 'i' }),
);
const toIndexedLetters = (text: string) =>
  fold(text).replaceAll(/\P{ASCII}/gu, (letter) => plainLetters.get(letter) ?? letter);

export const matchPattern: SearchField = (words, field) => {
  const pattern = String(words.query);
  const options =
    field.comparedAs === 'words' ? { value: toIndexedLetters(pattern) } : toWholeValue(pattern, field);
  return toLeaf('wildcard', words, field, options);
};

export const matchUnfinishedWords: SearchField = (words, field) => {
  const clauses = listUnfinished(words, field, words.countRequired ? matchEachWord : matchWords);
  return orBeginning(combineWords(words, clauses), words, field);
};

export const matchUnfinishedPhrase: SearchField = (words, field) =>
  orBeginning(allOf(listUnfinished(words, field, matchPhrase)), words, field);

/** Adds a `prefix` alternative for numbers and dates in a custom field, which are not indexed as words. */
function orBeginning(clause: JsonObject, words: Words, field: SearchedField): JsonObject {
  const value = String(words.query);
  const mayBeNumber = field.type === 'any' && field.comparedAs === 'words' && /^[\d.-]+$/.test(value);
  return mayBeNumber ? bestOf([clause, toLeaf('prefix', words, field, { value })]) : clause;
}

/** The index has the parts of "x-ray" as words, but "2,500" and "O'Brien" each as one. */
const indexedWord = /\p{N}[\p{L}\p{N},]*|\p{L}[\p{L}\p{M}\p{N}'’]*/gu;

/**
 * Returns a clause for a text's last word, which may be incomplete, and one for the words before it. Elasticsearch
 * would complete a phrase only with the first 50 matching words in the term dictionary, which all organizations share.
 * So here the last word is a wildcard, which tries every word, and counts toward the limits on patterns.
 */
function listUnfinished(
  words: Words,
  field: SearchedField,
  matchFinished: SearchField | typeof matchEachWord,
): JsonObject[] {
  const text = String(words.query);
  if (field.comparedAs !== 'words') return [toLeaf('prefix', words, field, toWholeValue(text, field))];
  const last = [...text.matchAll(indexedWord)].at(-1);
  if (last === undefined) return [nothing()];
  if (words.isScored && words.translation.simplifies(withoutBeginnings))
    return [matchFinished(words, field)].flat();
  const [word] = last;
  const forms = [matchPattern({ ...words, query: `${word.replaceAll(/[,'’]/g, '')}*` }, field)];
  // A wildcard is not analyzed, so "visits*" would miss "visit", and "womens*" the indexed "women" of "Women's".
  if (/[^a-z\d]|s$/i.test(word))
    forms.push(matchWords({ ...words, query: word, operator: 'and', typos: undefined }, field));
  const before = text.slice(0, last.index).trim();
  return [
    ...(hasWord(before) ? [matchFinished({ ...words, query: before }, field)].flat() : []),
    bestOf(forms),
  ];
}

const toOperand = ({ query }: Words, { type }: Field): Json =>
  type === 'text' || type === 'keyword' ? String(query) : toValue(query, type);

function toWholeValue(text: string, { comparedAs }: SearchedField): JsonObject {
  const isFolded = comparedAs === 'label' && hasCase(text);
  return { value: text, ...(isFolded && { case_insensitive: true }) };
}

function toLeaf(kind: string, words: Words, field: SearchedField, given: JsonObject): JsonObject {
  const { translation, at, isShorthand } = words;
  const options = field.boost === 1 ? given : { ...given, boost: field.boost };
  // Record the origin for error messages. The client wrote `query`, so a fault must not point to our option `value`.
  if (isShorthand || 'value' in options) translation.derived(field.at, options);
  else translation.copied(at, options, field.at === at ? undefined : field.written);
  return translation.derived(field.at, { [kind]: { [field.name]: options } });
}
