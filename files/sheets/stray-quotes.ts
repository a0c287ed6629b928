/**
 * Finds what a stray or missing quotation mark has done to a row of a CSV file. The parser cannot tell: two stray marks
 * in different rows are valid CSV, and make one cell of everything between them.
 */
import { isMalformed } from './malformed-records.ts';
import { type Cell, textOf } from './row.ts';
import type { Table } from './table.ts';

export interface QuoteFinding {
  /** Completes "plans.csv row 3 …". It quotes no cell, because an employee census may have confidential data. */
  readonly text: string;
  /** Whether whole rows are inside a cell, so that the table must not be used. */
  readonly hasLostRows: boolean;
  /** The position of the cell, if the mark is in a single one. */
  readonly at?: number;
}

/**
 * A line with more than this fraction of the columns may be a row, too, because people who type a table leave out the
 * blank cells at the end of a row.
 */
const minShareOfRow = 0.75;
/** A line resembles a row if, in at least this fraction of the columns, both have digits or neither does. */
const minAgreement = 2 / 3;
/**
 * The fewest columns with which a table can be refused for swallowed rows. In a narrower table, a line of a multiline
 * cell, such as "Houston,TX,77004", can look like a row, so it only gets a warning.
 */
const minSureWidth = 4;

const lineBreak = /\r\n|\n|\r/;
const quoteOrLineBreak = /["\r\n]/;
const isSuspect = (cell: Cell): cell is string =>
  typeof cell === 'string' && cell !== '' && quoteOrLineBreak.test(cell);
const hasDigit = (text: string): boolean => /\d/.test(text);
const spansLines = (cell: Cell): boolean => typeof cell === 'string' && lineBreak.test(cell);

const toRefusal = (at: number): QuoteFinding => ({
  text: `has a quotation mark in column ${at + 1} that makes the next rows part of that cell. Remove the mark, or close it in the same row. If the cell really has those lines, save the table as a workbook`,
  hasLostRows: true,
});

const toWarning = (at: number): QuoteFinding => ({
  text: `seems to have a stray or missing quotation mark near column ${at + 1}, so values may be lost or in the wrong columns. Check the row in a text editor`,
  hasLostRows: false,
  at,
});

export class QuoteCheck {
  readonly #delimiter: string;
  /** The number of columns, without the blank ones at the end of the header. */
  readonly #width: number;
  readonly #widthWithBlanks: number;
  /** Whether the header has a space after each delimiter. In other files, such a space indicates prose. */
  readonly #isSpaced: boolean;

  constructor(header: readonly Cell[], delimiter: string) {
    this.#delimiter = delimiter;
    this.#width = header.findLastIndex(textOf) + 1;
    this.#widthWithBlanks = header.length;
    this.#isSpaced = header.slice(1).every((cell) => typeof cell === 'string' && cell.startsWith(' '));
  }

  check(cells: readonly Cell[]): QuoteFinding | undefined {
    if (cells.length === 1 && this.#isQuotedRow(textOf(cells[0])))
      return {
        text: 'is wholly in quotation marks, so it is read as one cell. Remove the marks around it',
        hasLostRows: false,
      };
    if (!cells.some(isSuspect)) return undefined;
    const texts = cells.map(textOf);
    let mayRefuse = this.#width >= minSureWidth;
    for (const [at, cell] of cells.entries()) {
      if (!isSuspect(cell)) continue;
      const share = this.#measureRowInside(cell, texts, at);
      if (share >= 1 && mayRefuse && !this.#listsCodes(cell)) {
        // In valid CSV, a line with more values than the table has columns may be a list that belongs in the cell, such
        // as `5,10,15,20,25,30` in a table of four columns. So refuse the table only if the cell still seems to contain
        // a row after such lines are blanked.
        const evidence = isMalformed(cells) ? cell : this.#blankWideLines(cell);
        if (this.#measureRowInside(evidence, texts, at) >= 1) return toRefusal(at);
      }
      if (share > minShareOfRow || this.#hidesExactRows(cell, texts, at)) return toWarning(at);
      if (!this.#hasMovedCells(cell, cells.length)) continue;
      if (isMalformed(cells)) return toWarning(at);
      // The record is valid CSV, so this cell's quotes only look misplaced. Whoever escaped them correctly may also
      // have meant the row's other quotes, so later cells get at most a warning.
      mayRefuse = false;
    }
    // In a record with a misplaced quote, any line break in a cell may be the end of a row, even if the next line does
    // not resemble a row.
    const spanning = isMalformed(cells) ? cells.findIndex(spansLines) : -1;
    return spanning === -1 ? undefined : toWarning(spanning);
  }

  /**
   * Whether a cell's delimiters separate codes, as in "Counties:\n48201,48157,48339", and not the cells of a swallowed
   * row. Below the first line, every line with several values must be a list of codes. If there is no such line, the
   * whole cell must be one list, as in "48201,48157\n48339".
   */
  #listsCodes(cell: string): boolean {
    // A list may follow a label, such as "Billing codes:".
    const lines = cell.split(lineBreak).map((line) => this.#split(line.replace(/^[a-z ]+: */i, '')));
    const laterLists = lines.slice(1).filter(({ length }) => length > 1);
    return laterLists.length === 0 ? areCodes(lines.flat()) : laterLists.every(areCodes);
  }

  /** Empties the lines below a cell's first one that have more cells than the header. */
  #blankWideLines(cell: string): string {
    return cell
      .split(lineBreak)
      .map((line, index) => (index > 0 && this.#split(line).length > this.#widthWithBlanks ? '' : line))
      .join('\n');
  }

  #isQuotedRow(text: string): boolean {
    return !lineBreak.test(text) && this.#split(text).length >= this.#width;
  }

  /** Estimates how much of a row a multiline cell has swallowed: 1 or more for a whole row, and about 0 for prose. */
  #measureRowInside(cell: string, texts: readonly string[], at: number): number {
    const lines = cell.split(lineBreak).map((line) => this.#split(line));
    const [ownRow = [], ...laterRows] = toRowsWithoutMarks(lines, texts, at);
    if (laterRows.length === 0) return 0;
    // A swallowed row may itself span lines. In a table of four columns, take the record `A,"x,1,2\nB,y\nz,3,4"`. Its
    // first line is a complete row, so the other lines are also tried as one row: `B,yz,3,4`.
    const completesRow = ownRow.length > at + 1 && ownRow.length === this.#width;
    const unbroken = completesRow
      ? [this.#split(laterRows.map((row) => row.join(this.#delimiter)).join(''))]
      : [];
    const longest = [...laterRows, ...unbroken]
      .filter((row) => isLike(row, ownRow))
      .reduce((most, row) => Math.max(most, row.length), 0);
    // If multiline prose is in the first column, its last line and the cells after it look like a row. To rule that
    // out, the record must also have enough cells for two rows.
    const cellCount = laterRows.reduce((sum, row) => sum + row.length - 1, ownRow.length + 1);
    const width = Math.max(Math.min(this.#width, texts.length), this.#width / 2, 2);
    return Math.min(longest, cellCount / 2) / width;
  }

  /**
   * Whether a cell yields complete rows when it is split at every delimiter. `#split` can miss such rows, because it
   * takes the two cells "$25,100" for one amount.
   */
  #hidesExactRows(cell: string, texts: readonly string[], at: number): boolean {
    const lines = cell.split(lineBreak).map((line) => line.split(this.#delimiter));
    const [ownRow = [], ...laterRows] = toRowsWithoutMarks(lines, texts, at);
    const isWhole = ({ length }: readonly string[]) =>
      length >= this.#width && length <= this.#widthWithBlanks;
    return isWhole(ownRow) && laterRows.some((row) => isWhole(row) && isLike(row, ownRow));
  }

  /** Splits a line into cells, but not at the commas of a sentence such as "Up to $1,500, once a year." */
  #split(line: string): string[] {
    if (this.#isSpaced) return line.split(this.#delimiter);
    return line
      .replaceAll(/(?<=[$ ]\d{1,3}),(?=\d{3}\b)/g, '')
      .replaceAll(`${this.#delimiter} `, ' ')
      .split(this.#delimiter);
  }

  /** Whether a stray quote has joined cells within a row, or split one. The parser leaves such quotes in the text. */
  #hasMovedCells(cell: string, cellCount: number): boolean {
    const isUnpaired = cell.split('"').length % 2 === 0;
    // A delimiter before a quote suggests the start of a cell, unless a space follows, as in the prose `"no," he said`.
    const opensCell = cell.replaceAll('" ', ' ').includes(`${this.#delimiter}"`);
    const reachesNextMark = opensCell || /[\r\n]"/.test(cell);
    if (isUnpaired && opensCell) return true;
    if (cell.startsWith('"') && reachesNextMark)
      return isUnpaired || cellCount !== this.#widthWithBlanks || !cell.endsWith('"');
    // After a digit, the mark may stand for inches.
    const endsSentence = !this.#isSpaced && cell.startsWith(' ') && /\D"$/.test(cell);
    return isUnpaired && cell.endsWith('"') && (endsSentence || cellCount > this.#widthWithBlanks);
  }
}

/**
 * Checks the header for stray quotes. A damaged header may be too wide or too narrow, so the number of columns is taken
 * from the rows below it.
 */
export function checkHeader({ beginning, delimiter }: Table, row: number): QuoteFinding | undefined {
  const [header, ...below] = beginning.slice(row - 1);
  if (header === undefined || delimiter === undefined) return undefined;
  const widths = below.map(({ length }) => length).filter((length) => length >= header.length / 2);
  const width = widths.length === 0 ? header.length : Math.max(...widths);
  const columns = Array.from({ length: width }, (_, at) => header[at] ?? '');
  return new QuoteCheck(columns, delimiter).check(header);
}

/**
 * Returns the rows that the record `texts` would be without the quotes around its cell at index `at`.
 *
 * @param lines the lines of that cell, each split into cells
 */
const toRowsWithoutMarks = (lines: readonly string[][], texts: readonly string[], at: number): string[][] =>
  lines.map((line, index) => [
    ...(index === 0 ? texts.slice(0, at) : []),
    ...line,
    ...(index === lines.length - 1 ? texts.slice(at + 1) : []),
  ]);

/**
 * Whether texts are equally long codes, such as those of counties or procedures. The cells of a row hardly ever are.
 */
function areCodes(texts: readonly string[]): boolean {
  const codes = texts.map((text) => text.trim().replace(/\.$/, ''));
  // A list that continues on the next line may end with a delimiter.
  if (codes.at(-1) === '') codes.pop();
  return (
    codes.length > 1 && codes.every((code) => /^[\dA-Z.-]+$/.test(code) && code.length === codes[0]?.length)
  );
}

/** Whether a line has its numbers where a row has them. A list of words or codes in a note does not. */
function isLike(line: readonly string[], row: readonly string[]): boolean {
  if (!line.some((text) => text === '' || hasDigit(text))) return false;
  // A row without digits may be the header, which gives no pattern to compare with.
  if (!row.some(hasDigit)) return true;
  const agreements = line.flatMap((text, at) => {
    if (text === '') return true;
    return row[at] ? hasDigit(text) === hasDigit(row[at]) : [];
  });
  return agreements.filter(Boolean).length >= agreements.length * minAgreement;
}

/**
 * Completes "plans.csv …" if each line is one cell with delimiters in it. A spreadsheet saves that after it has opened
 * a file with the wrong delimiter.
 */
export function explainQuotedLines({ beginning, delimiter = ',' }: Table): string | undefined {
  const rows = beginning.map((cells) => cells.map(textOf).filter(Boolean)).filter(({ length }) => length > 0);
  const joined = rows.filter(([only = '', other]) => other === undefined && only.includes(delimiter));
  if (joined.length <= rows.length / 2) return undefined;
  return 'has each line in one cell, as happens when whole lines are in quotation marks. Remove the quotes around the lines, or split them in Excel with Data > Text to Columns.';
}
