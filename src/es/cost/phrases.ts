/**
 * Counts the terms that Elasticsearch reads for a text. The index's analyzer gives a hyphenated word two spellings, and a
 * plural two forms. Where their order matters, each combination becomes a phrase of its own.
 */
import { withoutAccents } from '../lists/clauses.ts';

interface Word {
  readonly parts: number;
  readonly spellings: number;
}

/** The rules of Unicode's Annex 29, which the analyzer's tokenizer follows, too. */
const segmenter = new Intl.Segmenter('en', { granularity: 'word' });

/**
 * Counts the forms of a word: two if it may be a plural, and otherwise one. A non-ASCII Latin letter near the end
 * counts as a possible plural, because the analyzer folds several of them to an `s`, or to two letters.
 */
const countForms = (part: string): number =>
  /..s$|[\p{Script=Latin}--\p{ASCII}].?$/iv.test(withoutAccents(part.normalize('NFKC'))) ? 2 : 1;

function splitWords(text: string): string[] {
  if (/^[a-z\d ]*$/i.test(text)) return text.split(' ');
  // Replace hyphens as the character filter `hyphens` in `analysis.ts` does. "2,500" counts as two parts,
  // although the analyzer makes it one, which errs on the safe side.
  const marked = text.replaceAll(/(?<=\p{L})[-\u2010\u2011](?=\p{L})/gu, '_');
  // Unlike the segmenter, the tokenizer has no dictionary for Chinese and Japanese.
  const spaced = marked.replaceAll(/[\p{Script=Han}\p{Script=Hiragana}]/gu, ' $& ');
  return Array.from(segmenter.segment(spaced), ({ segment }) => segment);
}

function readWord(word: string): Word {
  const parts = word.match(/[\p{L}\p{M}\p{N}]+|\p{So}/gu) ?? [];
  const separate = parts.reduce((product, part) => product * countForms(part), 1);
  const joined = parts.length > 1 ? countForms(parts.join('')) : 0;
  return { parts: parts.length, spellings: separate + joined };
}

/** @param hasSlop whether the text is a phrase that allows gaps, which is expanded to every combination of spellings */
export function countTerms(text: string, hasSlop: boolean): number {
  const words = splitWords(text).map(readWord);
  if (!hasSlop || words.every(({ parts }) => parts <= 1))
    return words.reduce((sum, { parts, spellings }) => sum + parts * spellings, 0);
  const phrases = words.reduce((product, { spellings }) => product * spellings, 1);
  return phrases * words.reduce((sum, { parts }) => sum + parts, 0);
}
