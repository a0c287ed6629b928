const abbreviations: ReadonlyMap<string, string> = new Map([
  ['st', 'saint'],
  ['ste', 'sainte'],
  ['ft', 'fort'],
  ['mt', 'mount'],
]);

/** Splits a text into lowercase words without accents and punctuation. */
export function toWords(text: string): string[] {
  const plain = text.normalize('NFKD').replaceAll(/[\p{M}'’.]/gu, (mark) => (mark === '.' ? ' ' : ''));
  return plain.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Returns what all spellings of a name share: `St. Louis` and `Saint Louis`, or `De Kalb` and `DeKalb`. */
export const toKey = (words: readonly string[]): string =>
  words.map((word) => abbreviations.get(word) ?? word).join('');
