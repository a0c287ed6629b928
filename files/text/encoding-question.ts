/**
 * Nothing in a file says whether a byte is the "ñ" of a Mac or the "–" of Windows, and no library guesses that well
 * enough. So a person is asked, and is shown a word as each encoding reads it.
 */
import { ExplainedError } from '../../src/lib/explained-error.ts';

export interface EncodingReading {
  /** A name from the WHATWG Encoding Standard, such as `windows-1252`. */
  readonly encoding: string;
  readonly word: string;
}

export interface EncodingQuestion {
  /** Inside an archive, its name is `archive.zip/path`. */
  readonly file: string;
  readonly line: number;
  readonly readings: readonly EncodingReading[];
}

/** A question, with its answer once there is one. */
export type EncodingChoice = EncodingQuestion & { readonly chosen?: string };

/** Returns the encoding that the user has named for a file, by the name that an `EncodingQuestion` gives it. */
export type FindEncoding = (file: string) => string | undefined;

export const saveAsUtf8 = 'In Excel, save it as "CSV UTF-8"; in an editor, with the encoding UTF-8.';

/** A file is not in UTF-8, but can be read if the user names its encoding. The caller says how to do that. */
export class EncodingError extends ExplainedError {
  readonly question: EncodingQuestion;

  constructor(question: EncodingQuestion) {
    super(`Line ${question.line} of ${question.file} is not in UTF-8. ${saveAsUtf8}`);
    this.question = question;
  }
}

/**
 * Returns a decoder for any encoding of the WHATWG Encoding Standard. The cast is needed because Bun's types list only
 * three of them.
 *
 * @throws {RangeError} if there is no such encoding
 */
export const createDecoder = (encoding: string, options?: { readonly fatal: boolean }): TextDecoder =>
  new TextDecoder(encoding as 'utf-8', options);

/** Excel saves its plain "CSV" in these, on Windows and on a Mac. */
const excelEncodings = ['windows-1252', 'macintosh'];
const maxWordLength = 40;

const readAs = (encodings: readonly string[], bytes: Uint8Array): EncodingReading[] =>
  encodings.map((encoding) => ({ encoding, word: createDecoder(encoding).decode(bytes) }));

/** Returns the first word outside ASCII as Excel's encodings read it, but prefers one that tells them apart. */
export function readFirstWord(bytes: Uint8Array): EncodingReading[] {
  // This encoding has one character for each byte, so positions in the text are those of the bytes.
  const text = new TextDecoder('windows-1252').decode(bytes);
  let first: EncodingReading[] | undefined;
  for (const { 0: word, index } of text.matchAll(/[\w\u0080-\uffff]+/g)) {
    const at = word.search(/\W/);
    if (at === -1) continue;
    // A sign by itself, such as the dash in "Gold – HSA", can be judged only between its neighbors.
    const isSign = !/\w/.test(word);
    const before = isSign ? (/\b\w+ $/.exec(text.slice(Math.max(0, index - 15), index))?.[0] ?? '') : '';
    const after = isSign ? (/^ \w+/.exec(text.slice(index + word.length).slice(0, 15))?.[0] ?? '') : '';
    const start = index - before.length + Math.max(0, at - maxWordLength / 2);
    const end = Math.min(index + word.length + after.length, start + maxWordLength);
    const readings = readAs(excelEncodings, bytes.subarray(start, end));
    if (readings[0]?.word !== readings[1]?.word) return readings;
    first ??= readings;
  }
  return first ?? [];
}

/** Returns the first word of a file in both byte orders of UTF-16. */
export const readAsUtf16 = (beginning: Uint8Array): EncodingReading[] =>
  readAs(['utf-16le', 'utf-16be'], beginning.subarray(0, 256)).map(({ encoding, word }) => ({
    encoding,
    word: /\p{L}[\p{L} ]{0,11}/u.exec(word)?.[0] ?? '',
  }));
