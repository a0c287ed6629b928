import type { Chunks } from './decode.ts';
import type { FileLine } from './file-line.ts';

const quote = 0x22;
const backslash = 0x5c;
const lineFeed = 0x0a;
const space = 0x20;
/** `[` and `{` differ only in this bit, and so do `]` and `}`. */
const braceBit = 0x20;
const openBrace = 0x7b;
const closeBrace = 0x7d;
/** Between objects: white space, commas, the brackets of a list, and a byte order mark. */
const between: ReadonlySet<number> = new Set(new TextEncoder().encode(' \t\r\n,[]\uFEFF'));

/**
 * Splits a JSON text of any length into its objects, and yields each as a single line. The objects may be in an array,
 * or follow each other. Checking the syntax is left to the API. A JSON string cannot contain a line break, so an object
 * with an unclosed string is cut off at the end of that line.
 */
export async function* splitJson(
  source: Chunks,
  maxBytes: number,
): AsyncGenerator<FileLine, void, undefined> {
  let parts: Uint8Array[] = [];
  let length = 0;
  let number = 0;
  let passed = 0;
  let line = 1;
  let firstLine = 1;
  let lineBreaks: number[] = [];
  let depth = 0;
  let isInside = false;
  let isInString = false;
  let isEscaped = false;
  const add = (part: Uint8Array): void => {
    length += part.length;
    if (length <= maxBytes) parts.push(part);
    else parts = [];
  };
  const end = (at: number): FileLine => {
    number += 1;
    const bytes = length <= maxBytes ? join(parts, length) : undefined;
    const origin = { firstLine, lineBreaks };
    parts = [];
    lineBreaks = [];
    length = depth = 0;
    isInside = isInString = isEscaped = false;
    return { number, bytes, end: passed + at, origin };
  };
  for await (const chunk of source) {
    // A copy, in which line breaks become spaces.
    const text = Uint8Array.from(chunk);
    let from = 0;
    for (let at = 0; at < text.length; at += 1) {
      const byte = text[at] as number;
      if (byte === lineFeed) line += 1;
      if (!isInside) {
        if (between.has(byte)) continue;
        isInside = true;
        firstLine = line;
        from = at;
      }
      if (byte === lineFeed) {
        if (isInString || depth === 0) {
          add(text.subarray(from, at));
          yield end(at);
        } else {
          text[at] = space;
          if (length <= maxBytes) lineBreaks.push(length + at - from);
        }
      } else if (isEscaped) isEscaped = false;
      else if (byte === backslash) isEscaped = isInString;
      else if (byte === quote) isInString = !isInString;
      else if (isInString) continue;
      else if ((byte | braceBit) === openBrace) depth += 1;
      else if ((byte | braceBit) === closeBrace) {
        depth -= 1;
        if (depth > 0) continue;
        add(text.subarray(from, at + 1));
        yield end(at + 1);
      }
    }
    if (isInside) add(text.subarray(from));
    passed += chunk.length;
  }
  if (isInside) yield end(0);
}

function join(parts: readonly Uint8Array[], length: number): Uint8Array {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
