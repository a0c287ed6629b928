import { CsvError, type Options, type Parser, parse } from 'csv-parse';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Chunks, requireUtf8 } from '../text/decode.ts';
import { isMalformed, markMalformed } from './malformed-records.ts';
import { hasMisplacedQuote, splitRegularCsv } from './regular-csv.ts';
import type { Cell } from './row.ts';

/** Without `record_delimiter`, every line would have to end like the first. */
const csvFormat = {
  relax_column_count: true,
  // An unclosed quote would otherwise swallow the rest of the file.
  max_record_size: 2 ** 20,
  // Tolerates a quotation mark within a cell, because a name may contain an inch sign.
  relax_quotes: true,
  // The parser does not report where it has tolerated a misplaced quote, so each record's raw text is needed.
  raw: true,
  record_delimiter: ['\r\n', '\n', '\r'],
} satisfies Options;

/**
 * Parses the records of a CSV file in UTF-8.
 *
 * @throws {ExplainedError} while they are read, if the file is not in UTF-8 or has an unclosed quote
 */
export async function* parseCsv(
  read: () => Chunks,
  delimiter: string,
): AsyncGenerator<Cell[][], void, undefined> {
  let count = 0;
  for await (const records of splitRegularCsv(read(), delimiter)) {
    // Falls back to csv-parse, which starts over so that its error messages have the right line number.
    if (records === 'irregular') return yield* parseAnyCsv(read(), delimiter, count);
    count += records.length;
    yield records.map((record) => toCells(record, isMalformed(record)));
  }
}

/** Like `parseCsv`, but always uses csv-parse instead of the fast path. Leaves out the first `skipped` records. */
export async function* parseAnyCsv(
  source: Chunks,
  delimiter: string,
  skipped = 0,
): AsyncGenerator<Cell[][], void, undefined> {
  let records: Cell[][] = [];
  let count = 0;
  const parser = parse({ ...csvFormat, delimiter });
  parser.on('data', ({ record, raw }: { record: string[]; raw: string }) => {
    expectLength(parser, record.length);
    if (++count > skipped) records.push(toCells(record, hasMisplacedQuote(raw, delimiter)));
  });
  const ended = new Promise<void>((resolve, reject) => parser.on('end', resolve).on('error', reject));
  const write = (text: string) => new Promise<unknown>((resolve) => parser.write(text, resolve));
  try {
    for await (const text of requireUtf8(source)) {
      await Promise.race([write(text), ended]);
      yield records;
      records = [];
    }
    parser.end();
    await ended;
    yield records;
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new ExplainedError(
      `The table cannot be read: ${error.message}. Save it again as CSV in a spreadsheet.`,
      { cause: error },
    );
  }
}

/**
 * Tells the parser to expect records of this length, through its private state, since there is no option for it.
 * Otherwise, csv-parse builds and discards an error for each record whose length differs from the first, which triples
 * its time. That affects every record below a title, and federal plan files whose rows end with a comma.
 */
function expectLength(parser: Parser, length: number): void {
  Object.assign(Reflect.get(parser, 'state'), { expectedRecordLength: length });
}

function toCells(record: readonly string[], breaksRfc: boolean): Cell[] {
  const cells = record.map(toCell);
  if (breaksRfc) markMalformed(cells);
  return cells;
}

function toCell(text: string): Cell {
  // Most cells can skip both patterns, which matters with millions of them.
  if (text[0] !== "'" && !text.includes('#')) return text;
  if (/^#(?:N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!)$/.test(text.trim()))
    return { kind: 'fault', text };
  return isProtected(text) ? text.slice(1) : text;
}

/**
 * Whether a cell begins with an apostrophe that guards against formula injection, which the import removes. A
 * spreadsheet would run a text such as `=1+1`. A literal `'=` needs the guard, too, or would lose its own apostrophe.
 */
const isProtected = (cell: string): boolean => /^'+[=+\-@\t\r]/.test(cell);

/** Writes a row so that a spreadsheet takes every text as text. */
export function toCsv(cells: readonly string[]): string {
  const written = cells.map((cell) => {
    const text = isProtected(`'${cell}`) ? `'${cell}` : cell;
    return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  });
  return `${written.join(',')}\r\n`;
}
