/** Reads a header as words, so that `med.ded.indv`, `MEDDEDIND`, and `Medical Deductable (Single)` are the same. */
import { countTypos } from '../../../../src/lib/count-typos.ts';
import { phrases, phraseWords, spellings } from './spellings.ts';
import { amounts, amountWords, dentalServices, fields, fillers, priceWords, services } from './vocabulary.ts';

export type Words = readonly string[];

/** A longer cell is prose, not a header. */
const maxHeaderLength = 120;
/** Typos are corrected only in words this long. In a shorter word, one changed letter often makes another word. */
const minTypoLength = 8;

function split(text: string): string[] {
  const spaced = text
    // Salesforce ends the names of a company's fields with `__c`.
    .replaceAll(/__[cr]\b/g, '')
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll(/([A-Z])([A-Z][a-z]{2})/g, '$1 $2')
    .toLowerCase()
    .replaceAll(/\bco[-_ ](?=pay|ins)/g, 'co')
    .replaceAll(/\(s\)|['’]s\b/g, '')
    .replaceAll(/\b(?:employee|ee|self) ?\+ ?(?=fam)/g, '')
    .replaceAll('&', ' and ')
    .replaceAll('+', ' and ')
    .replaceAll('#', ' number ')
    .replaceAll('%', ' percent ')
    .replaceAll('$', ' dollar ');
  return spaced.match(/\p{L}+|\d+/gu) ?? [];
}

const entryTexts = [...fields, ...amounts, ...services, ...dentalServices].map(([, ...texts]) =>
  texts.join(' '),
);
const known = new Set(
  [...entryTexts, fillers, amountWords, priceWords, phraseWords, ...spellings.keys()].flatMap(split),
);
const longWords = [...known].filter((word) => word.length >= minTypoLength);

function findKnown(word: string): string | undefined {
  const singular = word.length > 3 ? word.replace(/s$/, '') : word;
  return [singular, word].find((each) => known.has(each));
}

function correctTypo(word: string): string | undefined {
  if (word.length < minTypoLength || word === 'employer') return undefined;
  return longWords.find((each) => Math.abs(each.length - word.length) <= 1 && countTypos(word, each, 1) <= 1);
}

/** Splits `planid` or `oopmax`, if it consists of known words alone. */
function splitCompound(word: string): Words | undefined {
  // `beginnings[n]` is the shortest list of known words that spells the first n letters.
  const beginnings: (Words | undefined)[] = [[]];
  for (let end = 2; end <= word.length; end++) {
    for (let start = 0; start <= end - 2; start++) {
      const before = beginnings[start];
      const last = before && findKnown(word.slice(start, end));
      if (before && last && before.length + 1 < (beginnings[end]?.length ?? Infinity))
        beginnings[end] = [...before, last];
    }
  }
  const words = beginnings[word.length];
  // `er` and `ed` abbreviate "emergency," but in `planer` and `coded`, they are only suffixes.
  return ['er', 'ed'].includes(words?.at(-1) ?? '') ? undefined : words;
}

/** Returns the words of a header in the spelling of `vocabulary.ts`. Unknown ones stay as they are. */
export function toWords(header: string): Words {
  if (header.length > maxHeaderLength) return [];
  let text = split(header)
    .flatMap((word) => findKnown(word) ?? splitCompound(word) ?? correctTypo(word) ?? word)
    .map((word) => spellings.get(word) ?? word)
    .join(' ');
  for (const [written, word] of phrases) text = text.replace(written, word);
  return text.split(' ').filter(Boolean);
}

/** @param wanted words separated by spaces */
export const hasAny = (words: Words, wanted: string): boolean =>
  wanted.split(' ').some((word) => words.includes(word));
