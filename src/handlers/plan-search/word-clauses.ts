/** The clauses of the `match` family. Each becomes a clause for each of its fields. */
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import { member } from '../search/compilation.ts';
import { allOf, anyOf, bestOf, nothing } from './combinations.ts';
import {
  matchPhrase,
  matchUnfinishedPhrase,
  matchUnfinishedWords,
  matchWords,
  type SearchedField,
  type SearchField,
  splitWords,
  toSearchedField,
  type Words,
} from './field-words.ts';
import { findList, readField, readFieldAndOperand } from './fields.ts';
import { ignored } from './ignored-options.ts';
import { readChoice, readOptions } from './options.ts';
import type { Place, TranslateClause } from './place.ts';
import { listItems, type Translation } from './translation.ts';

const maxFields = 10;
const maxBoost = 1_000;

/** The types of `multi_match`: how each field is searched, and how their scores are combined. */
const types = {
  best_fields: { search: matchWords, combine: bestOf, allowsTypos: true },
  most_fields: { search: matchWords, combine: anyOf, allowsTypos: true },
  cross_fields: { search: matchWords, combine: bestOf, allowsTypos: false },
  phrase: { search: matchPhrase, combine: bestOf, allowsTypos: false },
  bool_prefix: { search: matchUnfinishedWords, combine: anyOf, allowsTypos: true },
  phrase_prefix: { search: matchUnfinishedPhrase, combine: bestOf, allowsTypos: false },
};
type Type = keyof typeof types;
// `Object.keys` forgets the names.
const typeNames = Object.keys(types) as [Type, ...Type[]];

const matchOptions = ['query', 'operator', 'fuzziness', 'prefix_length', 'boost'] as const;
const phraseOptions = ['query', 'slop', 'boost'] as const;
const multiMatchOptions = [...matchOptions, 'fields', 'type', 'slop', 'tie_breaker'] as const;
type OptionName = (typeof multiMatchOptions)[number];

export const wordClauses: Readonly<Record<string, TranslateClause>> = {
  match: inOneField('best_fields', matchOptions),
  match_phrase: inOneField('phrase', phraseOptions),
  match_bool_prefix: inOneField('bool_prefix', matchOptions),
  match_phrase_prefix: inOneField('phrase_prefix', phraseOptions),
  multi_match: translateMultiMatch,
};

function inOneField(type: Type, supported: readonly OptionName[]): TranslateClause {
  return (translation, given, place) => {
    const { field, operand = null } = readFieldAndOperand(translation, given, place.at) ?? {};
    if (field === undefined) return nothing();
    const isShorthand = !isObject(operand);
    const options = readOptions(
      translation,
      isShorthand ? { query: operand } : operand,
      field.at,
      supported,
      ignored.words,
    );
    const words = readWords(translation, options, field.at, isShorthand);
    const searched = toSearchedField(field, readBoost(translation, options.boost, field.at));
    return words ? anyOf(searchEach(words, [searched], types[type].search, place)) : nothing();
  };
}

function translateMultiMatch(translation: Translation, given: Json, place: Place): JsonObject {
  const { at } = place;
  const options = readOptions(translation, given, at, multiMatchOptions, ignored.words);
  const type = readChoice(translation, options.type, member(at, 'type'), typeNames);
  const { search, combine, allowsTypos } = types[type];
  const { tie_breaker: tieBreaker } = options;
  if (tieBreaker !== undefined && !(typeof tieBreaker === 'number' && tieBreaker >= 0 && tieBreaker <= 1))
    translation.fault(member(at, 'tie_breaker'), 'must be a number from 0 to 1');
  const boost = readBoost(translation, options.boost, at);
  const fields = readWeightedFields(translation, options.fields, member(at, 'fields'), boost);
  const words = readWords(translation, options, at);
  if (words === undefined) return nothing();
  if (words.typos !== undefined && !allowsTypos)
    translation.fault(member(at, 'fuzziness'), `is not supported with the type ${type}; use best_fields`);
  if (type === 'cross_fields') return searchAcross(words, fields, place, tieBreaker);
  const clauses = searchEach(words, fields, search, place);
  return tieBreaker === undefined ? combine(clauses) : bestOf(clauses, tieBreaker);
}

/** Returns undefined for an empty text, which matches nothing, and after a fault. */
function readWords(
  translation: Translation,
  options: { readonly [Name in OptionName]?: Json },
  at: string,
  isShorthand = false,
): Words | undefined {
  const { query, slop, fuzziness = 0, prefix_length = 0 } = options;
  const operator = readChoice(translation, options.operator, member(at, 'operator'), ['or', 'and']);
  if (query === undefined || typeof query === 'object') {
    translation.fault(isShorthand ? at : member(at, 'query'), 'must be one text, number, or boolean');
    return undefined;
  }
  if (query === '') return undefined;
  const asksForTypos = fuzziness !== 0 && fuzziness !== '0';
  const typos = asksForTypos && translation.allowsTypos ? { fuzziness, prefix_length } : undefined;
  return { translation, at, isShorthand, query, operator, slop, typos };
}

const isBoost = (value: Json): value is number => typeof value === 'number' && value > 0 && value <= maxBoost;

/** @param at the pointer of the object that has it */
export function readBoost(translation: Translation, given: Json | undefined, at: string): number {
  if (given === undefined || isBoost(given)) return given ?? 1;
  translation.fault(member(at, 'boost'), `must be a number above 0, and at most ${maxBoost}`);
  return 1;
}

/** Reads fields such as `planName^3`. As in Elasticsearch, a repeated field has its last weight. */
export function readWeightedFields(
  translation: Translation,
  given: Json | undefined,
  listAt: string,
  clauseBoost: number,
): SearchedField[] {
  const items = listItems(given, listAt);
  if (items.length === 0 || items.length > maxFields)
    translation.fault(listAt, `must name 1 to ${maxFields} fields, such as planName and benefits.name`);
  const fields = new Map<string, SearchedField>();
  for (const { value, at } of items.slice(0, maxFields)) {
    const [name, weight = '1', ...surplus] = typeof value === 'string' ? value.split('^') : [];
    const boost = Number(weight) * clauseBoost;
    if (!isBoost(boost) || surplus.length > 0)
      translation.fault(
        at,
        `must have a weight above 0, and with the boost at most ${maxBoost}, as in planName^3`,
      );
    const field = readField(translation, name, at);
    if (field !== undefined) fields.set(field.written, toSearchedField(field, boost));
  }
  return [...fields.values()];
}

/**
 * Returns a clause for each field. That of a list's field is put in `nested` if its parts must match the same item. So
 * it is if the words may also be outside of the list: such a search box is about no particular item, and the compiler
 * must not take it for ambiguous beside a selected facet of that list.
 */
export function searchEach(
  words: Words,
  fields: readonly SearchedField[],
  search: SearchField,
  place: Place,
): JsonObject[] {
  // The first has been counted with the clause itself.
  if (fields.length === 0 || !words.translation.admit('clauses', place.at, fields.length - 1)) return [];
  const lists = fields.map(({ name }) => findList(name, place.path));
  const isSpread = words.isOneOfSeveral || lists.some((list) => list !== lists[0]);
  return fields.map((field, index) => {
    const query = search(words, field);
    const path = lists[index];
    return path !== undefined && (isSpread || 'bool' in query) ? { nested: { path, query } } : query;
  });
}

/** Up to this many clauses, `cross_fields` scores each optional word by its best field. */
const maxScoringClauses = 12;

/** As in Elasticsearch's `cross_fields`, each word may be in any text, but another field must have the whole value. */
function searchAcross(
  words: Words,
  fields: readonly SearchedField[],
  place: Place,
  tieBreaker: Json | undefined,
): JsonObject {
  const texts = fields.filter(({ comparedAs }) => comparedAs === 'words');
  const others = fields.filter(({ comparedAs }) => comparedAs !== 'words');
  const singleWords = splitWords(words);
  const needsAll = words.operator === 'and';
  // With optional words, one clause for each field finds the same plans, and keeps a long text within the limits.
  const splits = texts.length > 1 && (needsAll || singleWords.length * texts.length <= maxScoringClauses);
  if (!splits) return bestOf(searchEach(words, fields, matchWords, place), tieBreaker);
  if (!words.translation.admit('clauses', place.at, singleWords.length)) return nothing();
  const byWord = singleWords.map((query) =>
    bestOf(searchEach({ ...words, query, isOneOfSeveral: needsAll }, texts, matchWords, place), tieBreaker),
  );
  return bestOf(
    [needsAll ? allOf(byWord) : anyOf(byWord), ...searchEach(words, others, matchWords, place)],
    tieBreaker,
  );
}
