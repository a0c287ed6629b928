import { ExplainedError } from '../../lib/explained-error.ts';
import { parseCsv } from './csv.ts';
import { type NamedFile, nameOf, peek, readChunks, toUtf8 } from './decode.ts';
import type { Cell } from './row.ts';
import { readWorkbook } from './workbook.ts';

type Rows = readonly (readonly Cell[])[];

/** A CSV file or a sheet. Its rows can be read several times; `header.ts` does that. */
export interface Table {
  readonly file: string;
  /** In a workbook. */
  readonly sheet?: string | undefined;
  /** The first rows, among which the header must be. */
  readonly beginning: Rows;
  /** Yields all rows from the first, including blank ones. */
  batches(): AsyncIterable<Rows> | Iterable<Rows>;
  rows(): AsyncIterable<readonly Cell[]> | Iterable<readonly Cell[]>;
}

/** A title and blank rows may stand above the header. */
const maxRowsAboveHeader = 20;
/** How much of a file may show what it is. */
const maxBeginningBytes = 65_536;

/**
 * Opens the tables of a file: CSV, or the visible sheets of a workbook. Returns undefined for other text, such as JSON.
 *
 * @throws {ExplainedError} if the file is neither text nor a workbook
 */
export async function openTables(file: NamedFile): Promise<readonly Table[] | undefined> {
  const raw = await peek(readChunks(file), (bytes) => bytes.length >= maxBeginningBytes);
  const start = new TextDecoder('latin1').decode(raw.beginning);
  if (start.startsWith('PK\u0003\u0004')) {
    if (/^[ -~]+\.(csv|txt|json|ndjson)/i.test(start.slice(30)))
      throw new ExplainedError(`${nameOf(file)} is a zip archive. Unpack it first.`);
    return await openWorkbook(file);
  }
  if (start.startsWith('\u00D0\u00CF\u0011\u00E0')) return await openWorkbook(file);
  const { beginning } = await peek(toUtf8(raw.whole), (bytes) => bytes.length >= maxBeginningBytes);
  const delimiter = findDelimiter(new TextDecoder().decode(beginning).trimStart());
  return delimiter === undefined
    ? undefined
    : [await toTable(nameOf(file), undefined, () => parseCsv(file, delimiter))];
}

/** Returns the sign that separates the most words in one of the first lines. Amounts have commas, too; a header has none. */
function findDelimiter(text: string): string | undefined {
  if (/^[[{]/.test(text)) return undefined;
  const lines = text.replaceAll(/"[^"]*"/g, 'text').split(/\r?\n|\r/, maxRowsAboveHeader + 1);
  const countWords = (line: string, delimiter: string) =>
    line.split(delimiter).filter((cell) => /^[a-z]/i.test(cell.trim())).length;
  let best: { delimiter?: string; words: number } = { words: 1 };
  for (const delimiter of [',', ';', '\t', '|']) {
    const words = Math.max(...lines.map((line) => countWords(line, delimiter)));
    if (words > best.words) best = { delimiter, words };
  }
  return best.delimiter;
}

async function openWorkbook(file: NamedFile): Promise<readonly Table[]> {
  const sheets = await readWorkbook(file);
  return await Promise.all(sheets.map((sheet) => toTable(nameOf(file), sheet.name, () => [[...sheet.rows]])));
}

/** Makes a table of rows that can be read several times. */
export async function toTable(
  file: string,
  sheet: string | undefined,
  batches: Table['batches'],
): Promise<Table> {
  const beginning: (readonly Cell[])[] = [];
  for await (const rows of batches()) {
    beginning.push(...rows.slice(0, maxRowsAboveHeader + 1 - beginning.length));
    if (beginning.length > maxRowsAboveHeader) break;
  }
  async function* rows() {
    for await (const batch of batches()) yield* batch;
  }
  return { file, sheet, beginning, batches, rows };
}
