/** Splits and compares people's names, written as `Ada M. Alder` or `ALDER, Ada M.` */
import { toWords } from '../../../src/plan/care/benefits.ts';

/** All but `written` are in lowercase and without accents. */
export interface NameParts {
  /** The first name as it is written. */
  readonly written: string;
  readonly first: string;
  /** Middle names and initials. */
  readonly middle: readonly string[];
  readonly last: string;
  /** Such as `jr`. */
  readonly suffix: string;
  /** Sorted, and without initials, so that both forms of a name have the same words. */
  readonly words: readonly string[];
}

const suffixes = /,? (jr|sr|ii|iii|iv)\b\.?/i;

const toPlainWord = (text = ''): string => toWords(text).join('');

export function splitName(name: string): NameParts {
  const [before = [], after] = name
    .replace(suffixes, '')
    .split(',')
    .map((part) => part.trim().split(/\s+/));
  const [written = '', ...middle] = after ?? (before.length > 1 ? before.slice(0, -1) : before);
  const all = toWords(name);
  const withoutInitials = all.filter((word) => !/^\p{L}$/u.test(word));
  return {
    written,
    first: toPlainWord(written),
    middle: middle.map(toPlainWord).filter(Boolean),
    last: toPlainWord(before.at(-1)),
    suffix: toPlainWord(suffixes.exec(name)?.[1]),
    words: (withoutInitials.length > 1 ? withoutInitials : all).sort(),
  };
}

/**
 * Returns `renamed` for one first name with two last names, and undefined if a name is missing. Another middle initial
 * or a `Jr.` makes another name, because that is often all that tells twins, or a father and his son, apart.
 */
export function compareNames(one: NameParts, other: NameParts): 'same' | 'renamed' | 'other' | undefined {
  if (one.words.length === 0 || other.words.length === 0) return undefined;
  const [[own = ''], [theirs = '']] = [one.middle, other.middle];
  const hasSameMiddle = own.startsWith(theirs) || theirs.startsWith(own);
  if (one.first !== other.first || !hasSameMiddle || one.suffix !== other.suffix) {
    const isReordered = one.first !== other.first && `${one.words}` === `${other.words}`;
    return isReordered ? 'same' : 'other';
  }
  return one.last === other.last || `${one.words}` === `${other.words}` ? 'same' : 'renamed';
}
