/**
 * An unfinished word in a search text can look like a negation ("nor") or a bound ("pre"). These functions detect when
 * it is the beginning of a name instead: `nor sta` for "North Star", or `pre sil` for "Premier Silver".
 */
import { fold } from '../lists/clauses.ts';
import { emptyWords, negation } from './everyday-words.ts';
import { matchRuns, toParts, type Vocabulary, type Word } from './phrase.ts';

/** Returns the words of each name that resembles the text: a plan's name after its insurer's, or a service's name. */
export const listNames = ({ nearest, serviceNames = [] }: Vocabulary): string[][] =>
  [...nearest.map(({ issuer, planName }) => `${issuer} ${planName}`), ...serviceNames].map(toParts);

const begins = ({ typed }: Word, part = ''): boolean => part.startsWith(fold(typed));

/** Whether the word begins any word of these names. */
export const beginsWord = (word: Word | undefined, names: readonly string[][]): boolean =>
  word !== undefined && names.some((parts) => parts.some((part) => begins(word, part)));

/** Whether the word is a "nor" that has no negation anywhere before it, and that begins a name such as "North". */
export function isNorOfName(words: readonly Word[], at: number, vocabulary: Vocabulary): boolean {
  if (words[at]?.key !== 'nor') return false;
  const earlierKeys = words.slice(0, at).map(({ key }) => key);
  if (matchRuns(earlierKeys, negation).length > 0) return false;
  return beginsWord(words[at], listNames(vocabulary));
}

/** Returns a word with the next one or, if it is the last, with the one before it. */
export const withNeighbor = (words: readonly Word[], at: number): Word[] =>
  at + 1 < words.length ? words.slice(at, at + 2) : words.slice(-2);

/** Whether a word and its neighbor are the beginnings of consecutive words of a name. */
export function beginsPair(words: readonly Word[], at: number, names: readonly string[][]): boolean {
  const [first, second] = withNeighbor(words, at);
  // "Over 500" is not the beginning of "Overlake 5000".
  if (first === undefined || second === undefined || !/^\p{L}/u.test(second.key)) return false;
  // Neither is `not in houston` the beginning of "Not Included".
  if (emptyWords.has(second.key) && second !== words.at(-1)) return false;
  const completes = (part: string, next = '') => {
    if (!begins(first, part) || !begins(second, next)) return false;
    // Before a finished word, a negation means what it says: `no vision` must not find "North Vision".
    const isFinished = next === second.key || next === `${second.key}s`;
    return part === first.key || !isFinished;
  };
  return names.some((parts) => parts.some((part, index) => completes(part, parts[index + 1])));
}
