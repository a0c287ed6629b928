import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { createDecoder, EncodingError, readAsUtf16, readFirstWord, saveAsUtf8 } from './encoding-question.ts';

export type Chunks = AsyncIterable<Uint8Array>;

/** A file with its name: `Bun.file(path)`, or a `File` of a browser. */
export type NamedFile = Blob & { readonly name?: string };

/** Returns the name of a file without its folder. */
export const nameOf = ({ name = '' }: NamedFile): string => name.split(/[/\\]/).at(-1) ?? '';

export const readChunks = (file: Blob): Chunks => readStream(file.stream());

/** Yields the chunks of a stream, which not every browser can iterate over. */
export async function* readStream(stream: ReadableStream<Uint8Array>): Chunks {
  const reader = stream.getReader();
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      yield value;
    }
  } finally {
    // If the stream has failed, `read` has already thrown the same error.
    reader.cancel().catch(() => {});
  }
}

export const toHex = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The signatures of binary files, in hexadecimal. */
const others: readonly (readonly [beginning: string, name: string])[] = [
  ['504b0304', 'a spreadsheet or another zip archive'],
  ['d0cf11e0', 'an old spreadsheet'],
  ['28b52ffd', 'compressed with zstd'],
  ['fd377a58', 'compressed with xz'],
  ['425a68', 'compressed with bzip2'],
  ['25504446', 'a PDF'],
];

/**
 * Yields the text of a file as UTF-8, and unpacks gzip. The file's encoding is that of its byte order mark, or else
 * `encoding`, and is never guessed. UTF-8 is passed on as it is, with any mark, so that a reader of JSON can refuse a
 * single line. Other readers check it with `requireUtf8`.
 *
 * @throws {ExplainedError} if the file is not text
 */
export async function* toUtf8(
  source: Chunks,
  encoding = 'utf-8',
): AsyncGenerator<Uint8Array, void, undefined> {
  const { beginning, whole } = await peek(source, (bytes) => bytes.length >= 4);
  const hex = toHex(beginning.subarray(0, 4));
  const other = others.find(([mark]) => hex.startsWith(mark));
  if (other !== undefined) throw new ExplainedError(`The file is ${other[1]}. Save it as text in UTF-8.`);
  if (hex.startsWith('1f8b')) return yield* toUtf8(unpack(whole), encoding);
  const decoder = createDecoder(getBOMEncoding(beginning) ?? encoding, { fatal: true });
  // UTF-16 without a mark is valid UTF-8, but every other character is NUL.
  if (!decoder.encoding.startsWith('utf-16') && beginning.subarray(0, 2).includes(0))
    throw new EncodingError({ file: 'the file', line: 1, readings: readAsUtf16(beginning) });
  yield* decoder.encoding === 'utf-8' ? whole : convert(whole, decoder);
}

/**
 * Reads a whole text file.
 *
 * @throws {ExplainedError} if it is not text, too long, or in another encoding
 */
export async function readText(source: Chunks, maxLength = Infinity): Promise<string> {
  let text = '';
  for await (const part of requireUtf8(toUtf8(source))) {
    text += part;
    if (text.length > maxLength)
      throw new ExplainedError(`The file is larger than ${maxLength / 2 ** 20} MiB.`);
  }
  return text;
}

/** How much of the earlier chunks is kept, so that an error can show a word that began there. */
const keptBytes = 32;

/**
 * Yields the text without a byte order mark.
 *
 * @throws {ExplainedError} with the line, if the bytes are not valid UTF-8 or have a NUL character
 */
export async function* requireUtf8(source: Chunks): AsyncGenerator<string, void, undefined> {
  const strict = new TextDecoder('utf-8', { fatal: true });
  // The strict decoder does not say where it failed. This one puts U+FFFD there.
  const lenient = new TextDecoder('utf-8', { ignoreBOM: true });
  let line = 1;
  let isAscii = true;
  let kept: Uint8Array = new Uint8Array();
  const advance = (text: string) => {
    const isWithinCrLf = kept.at(-1) === 0x0d && text.startsWith('\n');
    line += (text.match(/\r\n?|\n/g)?.length ?? 0) - Number(isWithinCrLf);
    isAscii &&= !/\P{ASCII}/u.test(text);
  };
  const decode = (chunk: Uint8Array, stream: boolean): string => {
    const text = lenient.decode(chunk, { stream });
    const valid = tryDecode(strict, chunk, stream);
    const fault = valid === undefined ? text.indexOf('\uFFFD') : text.indexOf('\0');
    advance(fault === -1 ? text : text.slice(0, fault));
    if (valid === undefined)
      // After a byte order mark or another character in UTF-8, no other encoding would read the whole file correctly.
      throw isAscii
        ? new EncodingError({ file: 'the file', line, readings: readFirstWord(concat(kept, chunk)) })
        : new ExplainedError(
            `The file is in UTF-8, except for a character in line ${line}. Type that character again, and save the file.`,
          );
    if (fault !== -1)
      throw new ExplainedError(`Line ${line} has a NUL character, which is not text. Remove it.`);
    kept = concat(kept, chunk.subarray(-keptBytes)).subarray(-keptBytes);
    return valid;
  };
  for await (const chunk of source) yield decode(chunk, true);
  yield decode(new Uint8Array(), false);
}

/** Returns undefined if a decoder with `fatal` refuses the bytes. */
function tryDecode(decoder: TextDecoder, bytes: Uint8Array, stream: boolean): string | undefined {
  try {
    return decoder.decode(bytes, { stream });
  } catch {
    return undefined;
  }
}

/** Peeks at a source until `isEnough`. Returns those bytes, and a source that starts over with them. */
export async function peek(
  source: Chunks,
  isEnough: (beginning: Uint8Array) => boolean,
): Promise<{ readonly beginning: Uint8Array; readonly whole: Chunks }> {
  const rest = source[Symbol.asyncIterator]();
  let beginning: Uint8Array = new Uint8Array();
  while (!isEnough(beginning)) {
    const { done, value } = await rest.next();
    if (done === true) break;
    // Avoid copying the first chunk, which is usually enough, and may be large.
    beginning = beginning.length === 0 ? value : concat(beginning, value);
  }
  async function* whole() {
    try {
      yield beginning;
      yield* { [Symbol.asyncIterator]: () => rest };
    } finally {
      await rest.return?.();
    }
  }
  return { beginning, whole: whole() };
}

function concat(first: Uint8Array, second: Uint8Array): Uint8Array {
  const both = new Uint8Array(first.length + second.length);
  both.set(first);
  both.set(second, first.length);
  return both;
}

/** `ReadableStream.from`, which not every browser has. */
export function toStream(source: Chunks): ReadableStream<Uint8Array> {
  const chunks = source[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
  });
}

async function* unpack(packed: Chunks): Chunks {
  try {
    yield* readStream(toStream(packed).pipeThrough(new DecompressionStream('gzip') as never));
  } catch (cause) {
    // Bun reads all members of a gzip file, as after `cat a.gz b.gz`. A browser fails after the first, as for damage.
    const joined = 'Or it is several gzip files in one, which a browser cannot read. Then unpack it first.';
    const damaged = 'The gzip file is damaged or incomplete.';
    throw new ExplainedError('Bun' in globalThis ? damaged : `${damaged} ${joined}`, { cause });
  }
}

async function* convert(source: Chunks, decoder: TextDecoder): Chunks {
  const encoder = new TextEncoder();
  const encode = (chunk: Uint8Array, stream: boolean): Uint8Array => {
    const text = tryDecode(decoder, chunk, stream);
    if (text === undefined)
      throw new ExplainedError(`The file is not valid ${decoder.encoding.toUpperCase()}. ${saveAsUtf8}`);
    return encoder.encode(text);
  };
  for await (const chunk of source) yield encode(chunk, true);
  yield encode(new Uint8Array(), false);
}
