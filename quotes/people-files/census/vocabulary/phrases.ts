/**
 * The notation of the tables in this folder. A list has phrases between commas, in lowercase:
 *
 * - `annual/yearly pay` is "annual pay" or "yearly pay".
 * - `[base] pay` is "base pay" or "pay".
 * - `waiv*` is anything that begins so.
 * - `child {n}` has any number.
 */
import { squash } from '../../../../files/sheets/header.ts';

function expand(list: string): string[] {
  return list.split(',').flatMap((phrase) => {
    let texts = [''];
    for (const part of phrase.trim().split(' ')) {
      const words = part.startsWith('[') ? ['', ...part.slice(1, -1).split('/')] : part.split('/');
      texts = texts.flatMap((text) => words.map((word) => `${text} ${word}`.trim()));
    }
    return texts.filter(Boolean);
  });
}

/** Returns a function that finds the first entry whose list has a whole text. Case, spaces and punctuation don't count. */
export function toReader<const Value>(table: readonly (readonly [Value, string])[]) {
  const entries = table.flatMap(([value, list]) =>
    expand(list).map((text) => [text.replaceAll(' ', ''), value] as const),
  );
  const whole = new Map(entries.toReversed());
  const beginnings = entries.flatMap(([text, value]) =>
    text.endsWith('*') ? { start: text.slice(0, -1), value } : [],
  );
  return (text: string): Value | undefined => {
    const plain = squash(text.normalize('NFKD'));
    return (
      whole.get(plain) ??
      whole.get(plain.replaceAll(/\d+/g, '{n}')) ??
      beginnings.find(({ start }) => plain.startsWith(start))?.value
    );
  };
}

/** Returns a function that tells whether a list has a whole text. */
export function isOneOf(list: string): (text: string) => boolean {
  const read = toReader([[true, list]]);
  return (text) => read(text) ?? false;
}

/** Returns a text as lowercase words between single spaces. */
export const toWords = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, ' ')
    .trim();

/** Like `toWords`, but also splits `DLExpirationDate` and `Child2`. */
export const toHeaderWords = (header: string): string =>
  toWords(
    header
      .replace('#', ' number ')
      .replaceAll(/(?<=[a-z])(?=[A-Z\d])|(?<=[A-Z\d])(?=[A-Z][a-z]{2})|(?<=[A-Z])(?=\d)/g, ' '),
  );

/** Phrases that may stand anywhere in a text, as whole words. */
export interface Topic {
  readonly isIn: (text: string) => boolean;
  /** Returns the other words. */
  readonly removeFrom: (text: string) => string;
}

export function toTopic(list: string): Topic {
  const phrases = expand(list)
    .toSorted((a, b) => b.length - a.length)
    .map((text) => text.replace('*', '\\w*').replace('{n}', '\\d+'));
  const pattern = new RegExp(`\\b(?:${phrases.join('|')})\\b`, 'g');
  return {
    isIn: (text) => toWords(text).search(pattern) >= 0,
    removeFrom: (text) => toWords(toWords(text).replaceAll(pattern, '')),
  };
}
