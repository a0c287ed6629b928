/**
 * Finds words such as "not", "between", and "under" in a search text that have become part of no filter. It is not
 * enough to search for them in names: a search drops signs, completes "no" to "North", and finds "no vision" in "No
 * Deductible + Vision".
 */
import { hasTooManyValues } from './allowed-values.ts';
import { beginsPair, beginsWord, isNorOfName, listNames, withNeighbor } from './beginnings.ts';
import { afterJoiningBut, negation } from './everyday-words.ts';
import { year } from './facts.ts';
import { findKind } from './negations.ts';
import { hasRun, type Meaning, matchRuns, type Run, type Vocabulary, type Word } from './phrase.ts';
import { level } from './spans.ts';

const number = String.raw`(?:\$\d|(?!${year})\d{1,4}(?!\d))`;

/** Words and signs that change what the text asks for, unless a name has them together with a neighboring word. */
const operators = [
  negation,
  String.raw`[<>]=?|\x2b|but(?!${afterJoiningBut})|excluded|than|between|to$|up(?= to)|(?<=(?:^| )(?:and|or|${level}) |\dk? )up`,
  `(?:from|around|about|near|(?<!\\dk? )(?:to|through))(?= ${number})`,
].join('|');

/** Words that act like `operators`, but also occur in names such as Max Saver. */
const comparatives = [
  'above|after|before|below|better|beyond|down|earlier|exceeding|fewer|greater|higher|later|least|less|lower|max',
  'maximum|min|minimum|more|most|newer|older|onwards?|over|post|pre|prior|since|till|under|until|within|worse',
].join('|');

const toPair = (keys: readonly string[], { start, end }: Run): readonly string[] =>
  keys.slice(start, end + 1);

/**
 * Pairs each operator or comparative that is typed in letters with the next word, as in `non preferred`.
 * `findVocabulary` asks whether a service has the pair in its name.
 */
export function listPairs(words: readonly Word[]): string[] {
  const keys = words.map(({ key }) => key);
  return findSpelledOut(words)
    .filter((run) => run.end < keys.length)
    .map((run) => toPair(keys, run).join(' '));
}

/**
 * Pairs each operator or comparative that is typed in letters with its neighbor, both as typed. `findVocabulary` looks
 * for names that complete the pair, as "North Star" completes `nor sta`.
 */
export const listPossibleBeginnings = (words: readonly Word[]): string[][] =>
  findSpelledOut(words)
    .map(({ start }) => withNeighbor(words, start).map(({ typed }) => typed))
    .filter((pair) => pair.length === 2);

function findSpelledOut(words: readonly Word[]): Run[] {
  const keys = words.map(({ key }) => key);
  return matchRuns(keys, `${operators}|${comparatives}`).filter(({ start }) => isSpelledOut(words[start]));
}

const isSpelledOut = (word: Word | undefined): boolean => /^\p{L}/u.test(word?.typed ?? '');

/**
 * Returns the runs that were not understood. A run is a sequence of consecutive words. None of them cuts through the
 * words of a parsed filter or name.
 */
export function findUnread(
  words: readonly Word[],
  meanings: readonly Meaning[],
  vocabulary: Vocabulary,
): Run[] {
  // A single word has nothing to apply to, and may be the beginning of a name.
  if (words.length === 1) return [];
  const keys = words.map(({ key }) => key);
  const names = listNames(vocabulary);
  const meaningAt = (at: number) => meanings.find(({ start, end }) => start <= at && at < end);
  const isLeftOver = ({ start }: Run) => meaningAt(start)?.keys.length === 1 && !meaningAt(start)?.filter;
  const isInName = (run: Run) => {
    const pair = run.end < keys.length ? toPair(keys, run) : keys.slice(-2);
    const isFound = vocabulary.knownPairs?.has(pair.join(' ')) || names.some((parts) => hasRun(parts, pair));
    const isBegun = beginsPair(words, run.start, names) || isNorOfName(words, run.start, vocabulary);
    return (isFound || isBegun) && isSpelledOut(words[run.start]);
  };
  const isNumber = (at: number) => /^\$?\d/.test(keys[at] ?? '');
  const compares = ({ start, end }: Run) =>
    !(vocabulary.known.has(words[start]?.typed ?? '') || beginsWord(words[start], names)) ||
    isNumber(end) ||
    isNumber(start - 1) ||
    /^(?:and|or|at)$/.test(keys[start - 1] ?? '');
  const isUnreadLink = ({ start, end, keys: [key] }: Run) => {
    const [before, after] = [meaningAt(start - 1), meaningAt(end)];
    if (before === undefined || after === undefined) return false;
    // All filters must hold, so a list cannot have "gold or not HMO".
    if (key === 'or') return isRestriction(before) || isRestriction(after);
    const isOrdered = (at: number) => isNumber(at) || matchRuns(keys.slice(at, at + 1), level).length > 0;
    if (before.filter === undefined && after.filter === undefined) return false;
    return findKind(before) === findKind(after) || (isOrdered(start - 1) && isOrdered(end));
  };
  /** Adds what a word applies to: the next meaning that is not ignored or, at the end, the one before it. */
  const withOperand = ({ start, end, keys: [key] }: Run) => {
    const significant = meanings.filter(({ filter, name }) => filter ?? name);
    const next = key === '+' ? undefined : significant.find((meaning) => meaning.start >= end);
    if (next !== undefined) return { start, end: next.end };
    const isLast = key === '+' || end === keys.length;
    return isLast
      ? { start: significant.findLast((meaning) => meaning.end <= start)?.start ?? start, end }
      : { start, end: keys.length };
  };
  const withBothSides = ({ start, end }: Run) => ({
    start: meaningAt(start - 1)?.start ?? start,
    end: meaningAt(end)?.end ?? end,
  });
  const find = (pattern: string) =>
    matchRuns(keys, pattern).filter((run) => isLeftOver(run) && !isInName(run));
  return [
    ...[...find(operators), ...find(comparatives).filter(compares)].map(withOperand),
    ...find('to|through|or').filter(isUnreadLink).map(withBothSides),
    ...meanings.filter(hasTooManyValues),
  ].map(({ start, end }) => ({ start, end, keys: keys.slice(start, end) }));
}

const isRestriction = (meaning: Meaning): boolean =>
  meaning.allowed !== undefined || /(?:Min|Max)$/.test(findKind(meaning) ?? '');
