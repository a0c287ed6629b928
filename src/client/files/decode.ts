import { ExplainedError } from '../../lib/explained-error.ts';
import { splitMembers } from './gzip-members.ts';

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
 * Yields the text of a file in UTF-8, whether it was saved in UTF-8 or UTF-16, and compressed with gzip or not. Nothing
 * marks other encodings, such as Latin-1, so their bytes are yielded as they are: they are not valid UTF-8. A byte order
 * mark of UTF-8 is kept.
 *
 * @throws {ExplainedError} if the file is not text
 */
export async function* toUtf8(source: Chunks): AsyncGenerator<Uint8Array, void, undefined> {
  const { beginning, whole } = await peek(source, (bytes) => bytes.length >= 4);
  const hex = toHex(beginning.subarray(0, 4));
  const other = others.find(([mark]) => hex.startsWith(mark));
  if (other !== undefined) throw new ExplainedError(`The file is ${other[1]}. Save it as text in UTF-8.`);
  if (hex.startsWith('1f8b')) yield* toUtf8(unpack(whole));
  // JSON begins with an ASCII character, so a zero byte reveals UTF-16 even without a byte order mark.
  else if (/^(?:fffe|(?!00)..00)/.test(hex)) yield* decode(whole, 'utf-16le');
  else if (/^(?:feff|00(?!00))/.test(hex)) yield* decode(whole, 'utf-16be');
  else yield* whole;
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

/**
 * Yields the text without a byte order mark.
 *
 * @throws {ExplainedError} if the bytes are not valid UTF-8
 */
export async function* requireUtf8(source: Chunks): AsyncGenerator<string, void, undefined> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const decode = (chunk?: Uint8Array) => {
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined });
    } catch (cause) {
      const hint = 'In Excel, save it as "CSV UTF-8"; in an editor, with the encoding UTF-8.';
      throw new ExplainedError(`The file has characters that are not valid UTF-8. ${hint}`, { cause });
    }
  };
  for await (const chunk of source) yield decode(chunk);
  yield decode();
}

/** Limits a Windows-1252 file, which is converted in memory. */
const maxWindowsBytes = 64 * 2 ** 20;

/**
 * Converts a file from Windows-1252, the encoding of Excel's "CSV", to UTF-8. Returns undefined if the file is already
 * in Unicode, is binary, or is too large.
 */
export async function fromWindows1252(file: NamedFile): Promise<NamedFile | undefined> {
  if (file.size > maxWindowsBytes) return undefined;
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Workbooks, archives and UTF-16 contain zero bytes, and `efbbbf` is the byte order mark of UTF-8.
  if (bytes.includes(0) || toHex(bytes.subarray(0, 3)) === 'efbbbf') return undefined;
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return undefined;
  } catch {
    return new File([new TextDecoder('windows-1252').decode(bytes)], nameOf(file));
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
  // Unlike browsers, Bun reads all concatenated members of a gzip file by itself.
  const members = 'Bun' in globalThis ? [packed] : splitMembers(packed);
  try {
    for await (const member of members)
      yield* readStream(toStream(member).pipeThrough(new DecompressionStream('gzip') as never));
  } catch (cause) {
    throw new ExplainedError('The gzip file is damaged or incomplete.', { cause });
  }
}

async function* decode(source: Chunks, encoding: 'utf-16le' | 'utf-16be'): Chunks {
  const decoder = new TextDecoder(encoding, { fatal: true });
  const encoder = new TextEncoder();
  try {
    for await (const chunk of source) yield encoder.encode(decoder.decode(chunk, { stream: true }));
    yield encoder.encode(decoder.decode());
  } catch (cause) {
    throw new ExplainedError('The file begins like UTF-16, but is not valid. Save it in UTF-8.', { cause });
  }
}
