import type { CustomWords } from '../lists/custom-words.ts';
import { negation } from './everyday-words.ts';
import { matchRuns, type Vocabulary } from './phrase.ts';
import type { Reading } from './read-phrase.ts';
import { toWordsWithSigns } from './signs.ts';

/** Returns the original words of a parsed search text, because custom fields must be searched for what was typed. */
export function toCustomWords(
  text: string,
  vocabulary: Vocabulary,
  { ignored, findsNothing }: Reading,
): CustomWords {
  const words = toWordsWithSigns(text, vocabulary);
  const spellings = new Map(words.map(({ key, typed }) => [key, typed]));
  // If the text has a sign such as a minus, it is not searched as typed: the index drops signs, so `-hmo` would find
  // what it excludes. The dash of a range such as `2025-2027` is allowed, because a custom value may have it.
  if (words.some(({ key, typed }) => key !== 'to' && !/[\p{L}\p{N}]/u.test(typed))) return { spellings };
  const keys = words.map(({ key }) => key);
  const isLiteral = findsNothing === true || matchRuns(keys, negation).length > 0;
  const filler = new Set(isLiteral ? [] : ignored.flatMap((run) => run.split(' ')));
  const significant = text.split(/\s+/).filter((word) => word !== '' && !filler.has(word));
  return { typed: significant.join(' '), isLiteral, spellings };
}
