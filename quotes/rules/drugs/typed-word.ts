/** Compares a typed word with the words of names, despite a typo. */
import { countTypos } from '../../../src/lib/count-typos.ts';
import { completeWord, forms, salts, toStandardWord } from './label-words.ts';

export interface TypedWord {
  /** In its standard spelling. */
  readonly word: string;
  /** How badly a word fits: 0 if they are equal, and Infinity if it does not fit. */
  rate(word: string): number;
}

export const typoPenalty = 100;
const prefixPenalty = 1;
const maxLetters = 30;

/** A salt or form fits only itself, unless it comes first: "la" may become Lantus. */
export function toTypedWord(whole: string, isFirst: boolean): TypedWord {
  const typed = whole.slice(0, maxLetters);
  const standard = isFirst && forms.has(toStandardWord(typed)) ? typed : toStandardWord(typed);
  const isComplete = !isFirst && (salts.has(standard) || forms.has(standard));
  const completions = isFirst || typed.length < 3 ? [] : completeWord(typed);
  const maxTypos = typed.length < 4 ? 0 : typed.length < 8 ? 1 : 2;
  const known = new Map<string, number>();
  const compare = (word: string): number => {
    if (word === standard) return 0;
    if (isComplete) return Infinity;
    if (word.startsWith(typed) || completions.includes(word)) return prefixPenalty;
    const typos = countTypos(typed, word, maxTypos);
    return typos > maxTypos ? Infinity : typos * typoPenalty + Math.abs(word.length - typed.length) / 10;
  };
  return {
    word: standard,
    rate(word) {
      const score = known.get(word) ?? compare(word);
      known.set(word, score);
      return score;
    },
  };
}
