/** Compares a typed word with the words of names, despite a typo. */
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

/** Counts the wrong, missing, extra and swapped letters between `typed` and the closest beginning of `word`. */
export function countTypos(typed: string, word: string, most: number): number {
  const length = Math.min(word.length, typed.length + most);
  let [older, last]: number[][] = [[], Array.from({ length: length + 1 }, (_, at) => at)];
  for (let i = 1; i <= typed.length; i++) {
    const row = [i];
    for (let j = 1; j <= length; j++) {
      const isSwap = typed[i - 1] === word[j - 2] && typed[i - 2] === word[j - 1];
      row[j] = Math.min(
        (last?.[j] ?? Infinity) + 1,
        (row[j - 1] ?? Infinity) + 1,
        (last?.[j - 1] ?? Infinity) + Number(typed[i - 1] !== word[j - 1]),
        isSwap ? (older?.[j - 2] ?? Infinity) + 1 : Infinity,
      );
    }
    if (Math.min(...row) > most) return Infinity;
    [older, last] = [last, row];
  }
  return Math.min(...(last ?? []));
}
