/**
 * Other ways to write a text, for the names that the analyzer in `analysis.ts` would miss. They are added to a search, so
 * a new rule needs no rebuild of the index.
 */
import { certainThousandsComma } from '../commas.ts';

/**
 * Rules that turn a plural into its singular, or the reverse. The analyzer only removes a final "s", and not even that
 * after "ee" or "oe". The first matching rule applies.
 */
const endings: readonly (readonly [ending: RegExp, other: string])[] = [
  [/(?<=..(?:ch|sh|ss|x)|lens|virus|sinus|bonus|status|fetus)es$/, ''],
  [/(?<=..(?:ch|sh|ss|x)|lens|virus|sinus|bonus|status|fetus)$/, 'es'],
  [/(?<=.[eo]e)s$/, ''],
  [/(?<=.[eo]e)$/, 's'],
  [/(?<=.(?:thes|thos|gnos|lys))es$/, 'is'],
  [/(?<=.(?:thes|thos|gnos|lys))is$/, 'es'],
];

/** Returns the plural of a singular or the singular of a plural; undefined if the analyzer needs no help. */
function toOtherNumber(word: string): string | undefined {
  const lowercase = word.toLowerCase();
  const rule = endings.find(([ending]) => ending.test(lowercase));
  return rule && lowercase.replace(...rule);
}

/** Returns the words of a text, and what is between them. */
const splitAtWords = (text: string): string[] => text.split(/([\p{L}\p{M}\p{N}]+)/u);

/** The most words to vary in one text, because each doubles the number of combinations. */
const maxVaryingWords = 3;

/** Returns the text, and then each combination of its words' singulars and plurals that the analyzer would miss. */
export function varyPlurals(text: string): string[] {
  let texts = [''];
  for (const part of splitAtWords(text)) {
    const other = texts.length < 2 ** maxVaryingWords ? toOtherNumber(part) : undefined;
    const forms = other === undefined ? [part] : [part, other];
    texts = forms.flatMap((form) => texts.map((beginning) => beginning + form));
  }
  return texts;
}

/**
 * Splits a text at spaces, so that its words can vary one at a time: "blue cross eye glasses" becomes "blue cross eye"
 * and "glasses". Other words stay with one that varies, because a piece such as "&" would match nothing.
 */
export function splitAtVaryingWords(text: string): string[] {
  const words = text.split(' ');
  const varying = words.flatMap((word, at) => (varyPlurals(word).length > 1 ? [at] : []));
  const starts = [0, ...varying.slice(1)];
  return starts.map((start, at) => words.slice(start, starts[at + 1]).join(' '));
}

/** Punctuation within a word, except a possessive, which the analyzer removes. */
const innerPunctuation =
  /(?<=[\p{L}\p{M}\p{N}])(?!['‘’＇]s(?![\p{L}\p{N}]))[-\u2010\u2011_.,:;'‘’＇·\p{Cf}]+(?=[\p{L}\p{N}])/giu;

/**
 * Writes "check-up" as "check up". In the middle of a phrase, Lucene tries such a word only as "checkup", and then
 * expects the next word one position too early (LUCENE-7398).
 */
export const separateParts = (text: string): string =>
  text
    .split(certainThousandsComma)
    .map((piece) => piece.replaceAll(innerPunctuation, ' '))
    .join(',');
