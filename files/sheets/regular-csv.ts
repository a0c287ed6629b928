/**
 * Splits the records of a CSV file that a program has written by RFC 4180, several times as fast as csv-parse, which
 * looks at each byte. It stops at the first irregular record, and leaves the rest to csv-parse.
 */
import type { Chunks } from '../text/decode.ts';
import { isMalformed, markMalformed } from './malformed-records.ts';

const lineFeed = 0x0a;
const quote = 0x22;
const maxRecordBytes = 65_536;
const maxChunkBytes = 32_768;

/** Each record is decoded by itself. A substring of a longer text would keep that whole text in memory. */
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** The cells of a record. `open` means that the text ends within quotes, and `irregular` that it needs csv-parse. */
type Split = string[] | 'open' | 'irregular';

/** Yields the records of each chunk of UTF-8. At the first record that needs csv-parse, yields `irregular` and ends. */
export async function* splitRegularCsv(
  source: Chunks,
  delimiter: string,
): AsyncGenerator<string[][] | 'irregular', void, undefined> {
  let rest = new Uint8Array();
  let isFirst = true;
  const split = (bytes: Uint8Array): Split => {
    const text = decode(bytes);
    if (text === undefined || text.includes('\0')) return 'irregular';
    return splitRecord(isFirst ? text.replace(/^\uFEFF/, '') : text, delimiter);
  };
  for await (const chunk of toSmallChunks(source)) {
    const bytes = new Uint8Array(rest.length + chunk.length);
    bytes.set(rest);
    bytes.set(chunk, rest.length);
    const records: string[][] = [];
    let start = 0;
    let end = bytes.indexOf(lineFeed);
    while (end !== -1) {
      const record = split(bytes.subarray(start, end));
      if (record === 'irregular') return yield record;
      if (record === 'open') {
        const closing = bytes.indexOf(quote, end);
        end = closing === -1 ? -1 : bytes.indexOf(lineFeed, closing);
        continue;
      }
      records.push(record);
      isFirst = false;
      start = end + 1;
      end = bytes.indexOf(lineFeed, start);
    }
    rest = bytes.subarray(start);
    if (rest.length > maxRecordBytes) return yield 'irregular';
    yield records;
  }
  if (rest.length === 0) return;
  const last = split(rest);
  // A file with a single unterminated record is left to csv-parse, too. It is small, and may be only a byte order mark.
  yield typeof last === 'string' || isFirst ? 'irregular' : [last];
}

/** Splits large chunks, whose cells would survive a minor garbage collection and then stay until a full one. */
async function* toSmallChunks(source: Chunks): Chunks {
  for await (const chunk of source)
    for (let at = 0; at < chunk.length; at += maxChunkBytes) yield chunk.subarray(at, at + maxChunkBytes);
}

/** Returns undefined for a record that is too long, or not valid UTF-8. */
function decode(bytes: Uint8Array): string | undefined {
  try {
    return bytes.length > maxRecordBytes ? undefined : decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Whether the text of one record, with or without its line end, has a quotation mark where RFC 4180 allows none. */
export function hasMisplacedQuote(text: string, delimiter: string): boolean {
  if (!text.includes('"')) return false;
  const record = splitRecord(text.endsWith('\n') ? text.slice(0, -1) : text, delimiter);
  return typeof record === 'string' || isMalformed(record);
}

/** @param text a record without its final line feed */
function splitRecord(text: string, delimiter: string): Split {
  const line = text.endsWith('\r') ? text.slice(0, -1) : text;
  const hasReturn = line.includes('\r');
  if (!hasReturn && !line.includes('"')) return line.split(delimiter);
  const cells: string[] = [];
  for (let start = 0, end = 0; start <= line.length; start = end + 1) {
    if (line[start] === '"') {
      end = findClosingQuote(line, start) + 1;
      if (end === 0) return 'open';
      if (end < line.length && line[end] !== delimiter) return 'irregular';
      cells.push(line.slice(start + 1, end - 1).replaceAll('""', '"'));
    } else {
      end = line.indexOf(delimiter, start);
      if (end === -1) end = line.length;
      const cell = line.slice(start, end);
      if (hasReturn && cell.includes('\r')) return 'irregular';
      if (cell.includes('"')) markMalformed(cells);
      cells.push(cell);
    }
  }
  return cells;
}

/** Returns -1 if the quote is never closed. */
function findClosingQuote(line: string, opening: number): number {
  let at = line.indexOf('"', opening + 1);
  while (at !== -1 && line[at + 1] === '"') at = line.indexOf('"', at + 2);
  return at;
}
