/** Punctuation that means something: `-hmo`, `2025-2027`, and `silver+`. In `gold-hmo` and `heron - gold`, it does not. */
import { fold } from '../lists/clauses.ts';
import { readNumber } from './amounts.ts';
import { year } from './facts.ts';
import { matchRuns, toWords, type Vocabulary, type Word } from './phrase.ts';
import { level } from './spans.ts';

/**
 * Splits a text into words, and adds a word for each meaningful sign: `-hmo` becomes "not" and "hmo". A sign after a
 * word is skipped if a plan's name has it in the same place.
 */
export function toWordsWithSigns(text: string, { nearest }: Vocabulary): Word[] {
  const words = toWords(text);
  const names = nearest.map(({ planName }) => fold(planName));
  const isInName = (part: string) => names.some((name) => name.includes(fold(part)));
  return [...words, undefined].flatMap((next, at) => {
    const previous = words[at - 1];
    const start = previous === undefined ? 0 : previous.index + previous.typed.length;
    const gap = text.slice(start, next?.index);
    // A plus belongs to the word before it, whatever follows.
    const withNeighbors = ({ key, index }: Word) =>
      `${previous?.typed}${key === '+' ? gap.slice(0, index + 1) : gap + (next?.typed ?? '')}`;
    const signs = readGap(previous?.key ?? '', gap, next?.key ?? '')
      .filter((sign) => previous === undefined || !isInName(withNeighbors(sign)))
      .map((sign) => ({ ...sign, index: start + sign.index }));
    const isPlusOfName = next?.key === '+' && isInName(`${previous?.typed}+`);
    return next === undefined || isPlusOfName ? signs : [...signs, next];
  });
}

const dash = /^(?:[\p{Pd}−]{1,2}>?|\.{2,3}|[…→~])$/u;
const minus = /(?<=[\s,;:(/&])(?:[\p{Pd}−]{1,2}|[!¬^])["“'([]?$|!=|≠|(?<=\s)!(?=\s)/u;

/** Returns the signs between two words, with their positions in the gap. */
function readGap(previous: string, gap: string, next: string): Word[] {
  const trimmed = gap.trim();
  const toSign = (key: string, typed: string): Word => ({ key, typed, index: gap.lastIndexOf(typed) });
  if (dash.test(trimmed) && isSpan(previous, gap, next)) return [toSign('to', trimmed)];
  if (gap.trimStart() === '..' && findScale(next) !== undefined) return [toSign('<=', trimmed)];
  const signs: Word[] = [];
  const isOrdered = findScale(previous) !== undefined;
  // "Gold + Vision" and "gold+hmo" only join two words.
  const isPlus = /^\+[\s,;)]/.test(gap) || (trimmed === '+' && (next === '' || previous.startsWith('$')));
  if (isOrdered && isPlus) signs.push(toSign('+', '+'));
  const [negation] = minus.exec(previous === '' ? ` ${gap}` : gap) ?? [];
  if (negation !== undefined && next !== '') signs.push(toSign('not', negation));
  else if (/^[~≈]$/.test(trimmed) && findScale(next) === 'amount') signs.push(toSign('around', trimmed));
  return signs;
}

function findScale(key: string): 'level' | 'year' | 'amount' | undefined {
  if (matchRuns([key], level).length > 0) return 'level';
  if (matchRuns([key], year).length > 0) return 'year';
  // A number with a leading zero is part of an ID or a date.
  return /^\$?(?!0\d)\d[\d.]*k?$/.test(key) ? 'amount' : undefined;
}

function isSpan(previous: string, gap: string, next: string): boolean {
  const scale = findScale(previous);
  const isTight = gap === gap.trim();
  if (scale === 'year' && isTight && /^[2-4]\d$/.test(next)) return true;
  // "2026-" is a span without its end.
  if (scale !== undefined && next === '') return true;
  // "2026- gold" also has a span without its end. In "Gold- HMO", the dash only separates two words.
  if (scale !== findScale(next)) return (scale === 'year' || scale === 'amount') && /^\S+\s/.test(gap);
  if (scale === undefined) return false;
  const isAscending = readNumber(previous) < readNumber(next);
  // "Gold 1500 - $500 deductible" has two separate amounts.
  if (scale === 'amount') return isTight || isAscending;
  // The last dash of "2025-2027 -2026" and of "bronze to gold -silver" is a minus.
  return !minus.test(gap) || isAscending;
}
