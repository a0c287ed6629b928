/** Finds the words of a search box in a plan's custom fields. */
import type { Query } from '../client.ts';
import { entriesPath, hasName, hasWords, toEntryField } from '../entries.ts';
import { skipTimestamps } from '../timestamp-words.ts';
import { anyOf, nameHas, nameIs } from './clauses.ts';

/**
 * The original words of a search text, before `phrases/` parsed it into filters. The object is empty if the text is
 * searched without parsing.
 */
export interface CustomWords {
  /**
   * The text without filler words. Parsing turns `MN` into a state filter, but a custom field may have it as a word.
   */
  readonly typed?: string;
  /** Whether `typed` matches only as consecutive words of one value. "No HSA" must not find "no" and "HSA" apart. */
  readonly isLiteral?: boolean;
  /** Maps each normalized word to the word that was typed, such as `virtual` to `telehealth`. */
  readonly spellings?: ReadonlyMap<string, string>;
}

const wordsField = toEntryField('words');

const inCustom = (query: Query): Query => ({
  nested: {
    path: entriesPath,
    query: { bool: { filter: [hasName('custom'), query] } },
    score_mode: 'none',
    ignore_unmapped: true,
  },
});

/** Numbers, dates, and booleans have no words, so a text also matches as a whole value. */
function hasValueOr(text: string, byWords: Query): Query {
  // Every word of a timestamp has a digit, so other texts need no further clauses.
  const inTexts = /\d/.test(text) ? skipTimestamps(byWords) : byWords;
  return inCustom(anyOf([{ term: { [toEntryField('text')]: text } }, ...(hasWords(text) ? [inTexts] : [])]));
}

/** Matches plans with a field that has all words of the text. */
export const customIs = (text: string): Query => hasValueOr(text, nameIs(text, wordsField));

/**
 * Like `customIs`, but the last word may be incomplete if it ends with three letters. So `MI` does not find Miller, and
 * 41 does not find 4100.
 */
export const customHas = (text: string): Query =>
  /\p{L}{3}$/u.test(text) ? hasValueOr(text, nameHas(text, wordsField)) : customIs(text);

export const customHasPhrase = (text: string): Query =>
  hasValueOr(text, { match_phrase: { [wordsField]: text } });
