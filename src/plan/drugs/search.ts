/** Finds drugs by brand or generic name, despite a typo. It runs on the shopper's device. */
import type { DrugNames } from '../types.ts';
import type { DrugName } from './catalog.ts';

export interface DrugMatch extends DrugName {
  /** Whether a word had to be corrected. */
  readonly hasTypo: boolean;
  /** Lower is better. */
  readonly score: number;
}

const maxWords = 8;
const maxLetters = 30;
/** A match in the ingredients of a brand ranks after one in a name, and a typo after both. */
const penalty = { prefix: 1, alias: 2, typo: 100 };

/** Splits `20mg` as well, and ignores accents. */
const toWords = (text = ''): string[] =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replaceAll(/\p{M}|(?<=\d),(?=\d{3})/gu, '')
    .match(/[a-z]+|\d*\.?\d+/g) ?? [];

const isNumber = (word: string): boolean => /\d/.test(word);

/**
 * Returns a search that gives the best matches first. Each has the current products that fit: `lipitor 20` has only
 * those of that strength.
 */
export function openSearch({ items }: DrugNames): (query: string, limit: number) => DrugMatch[] {
  const entries = items.map((item) => ({
    item,
    words: toWords(item.name),
    aliases: [...toWords(item.genericName), ...toWords(item.synonym)],
  }));
  return (query, limit) => {
    const asked = toWords(query).slice(0, maxWords).map(toMatcher);
    const found = entries.flatMap(({ item, words, aliases }) => {
      const scores = asked.map(({ rate }) =>
        Math.min(...words.map(rate), ...aliases.map((alias) => rate(alias) + penalty.alias)),
      );
      const [first = Infinity] = scores;
      if (first === Infinity) return [];
      // The words that the name lacks must describe the product.
      const rest = asked.filter((_, at) => scores[at] === Infinity);
      const products = item.products.filter(({ strength, isRetired }) => {
        const own = rest.length === 0 ? [] : toWords(strength);
        return !isRetired && rest.every(({ rate }) => own.some((word) => rate(word) < penalty.typo));
      });
      const score = scores.reduce((sum, each) => (each === Infinity ? sum : sum + each), 0);
      const isLeading = asked[0]?.rate(words[0] ?? '') === first;
      return products.length === 0 ? [] : [{ item, products, score: score + (isLeading ? 0 : 0.5) }];
    });
    return found
      .sort((a, b) => a.score - b.score || a.item.name.length - b.item.name.length)
      .slice(0, limit)
      .map(({ item, products, score }) => ({ ...item, products, score, hasTypo: score >= penalty.typo }));
  };
}

/** `rate` returns how badly a word fits what was typed: 0 if they are equal, and Infinity if it does not fit. */
function toMatcher(whole: string): { rate(word: string): number } {
  const typed = whole.slice(0, maxLetters);
  const maxTypos = typed.length < 4 ? 0 : typed.length < 8 ? 1 : 2;
  const known = new Map<string, number>();
  const compare = (word: string): number => {
    if (word === typed) return 0;
    if (isNumber(typed)) return Infinity;
    if (word.startsWith(typed)) return penalty.prefix;
    const typos = countTypos(typed, word, maxTypos);
    return typos > maxTypos ? Infinity : typos * penalty.typo + Math.abs(word.length - typed.length) / 10;
  };
  return {
    rate(word) {
      const score = known.get(word) ?? compare(word);
      known.set(word, score);
      return score;
    },
  };
}

/** Counts the wrong, missing, extra and swapped letters between `typed` and the closest beginning of `word`. */
function countTypos(typed: string, word: string, most: number): number {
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
