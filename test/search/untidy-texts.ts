/** Derives what people may type from the words of a plan's insurer and name. */
import type { Random } from '../../workshop/chaos/random.ts';

type Change = (words: readonly string[], random: Random) => string[];

/** Changes one word of five or more letters, at a position inside it. */
function changeWord(
  words: readonly string[],
  random: Random,
  change: (head: string, tail: string) => string,
) {
  const word = random.pick(words.filter((each) => /^[a-z]{5,}$/.test(each)));
  const at = random.integer(1, word.length - 2);
  return words.with(words.indexOf(word), change(word.slice(0, at), word.slice(at)));
}

export const changes: Readonly<Record<string, Change>> = {
  joining(words, random) {
    const pairs = [...words.keys()].filter((at) => at > 0 && /[a-z]$/.test(words[at - 1]));
    if (pairs.length === 0) return [...words];
    const at = random.pick(pairs);
    return words.toSpliced(at - 1, 2, words[at - 1] + words[at]);
  },
  splitting: (words, random) => changeWord(words, random, (head, tail) => `${head} ${tail}`),
  reordering: (words, random) => random.shuffled(words),
  mistyping: (words, random) =>
    changeWord(words, random, (head, tail) => {
      const letter = random.pick([...'abcdefghijklmnopqrstuvwxyz']);
      const swapped = tail[1] + tail[0] + tail.slice(2);
      return head + random.pick([tail.slice(1), letter + tail, letter + tail.slice(1), swapped]);
    }),
};

/** The insurer and the beginning of the name. */
export const listTidyWords = ({ issuer, planName }): string[] =>
  `${issuer.trim()} ${planName.split(/\s+/).slice(0, 6).join(' ')}`.toLowerCase().split(/\s+/);
