/** Handles the repeated header rows in a file that was concatenated from several exports. */
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Cell, nameTable, type Place, textOf } from './row.ts';
import { squash } from './squash.ts';

/**
 * Tests whether a row is the header of a known kind of table. It is called only for rows without a number or a date.
 */
export type IsHeader = (texts: readonly string[], firstHeader: readonly string[]) => boolean;

/** A number, a date, or an ID that begins with five digits, as that of a federal plan does. */
const value = /^(?:\d{5}|\$?\d[\d.,/-]*$)/;

/**
 * Whether a row has no number, date, or ID. This check is cheap, since nearly every data row has one near its start.
 */
export const mayBeHeader = (cells: readonly Cell[]): boolean =>
  !cells.some((cell) => value.test(textOf(cell)));

export function hasMostNames(texts: readonly string[], header: readonly string[]): boolean {
  const found = new Set(texts.map(squash));
  const names = [...new Set(header.map(squash))].filter(Boolean);
  return names.filter((name) => found.has(name)).length > names.length / 2;
}

/** Hidden sheets are not read. */
export const skipExamples = 'If a sheet has only instructions or an example, hide or delete that sheet.';

export function toSecondTableError(place: Place): ExplainedError {
  const split = 'Put each table in a file or sheet of its own.';
  const remedy = place.sheet === undefined ? split : `${skipExamples} Otherwise, ${split.toLowerCase()}`;
  return new ExplainedError(
    `${nameTable(place)} row ${place.row} has the header of a second table, which does not line up with the first. ${remedy}`,
  );
}

export class JoinedTables {
  readonly #header: readonly string[];
  readonly #names: readonly string[];
  readonly #isHeader: IsHeader | undefined;
  /** Where the current table has each column of the first one. Undefined while they are in the same order. */
  #positions: readonly number[] | undefined;

  constructor(header: readonly Cell[], isHeader: IsHeader | undefined) {
    this.#header = header.map(textOf);
    this.#names = toNames(header);
    this.#isHeader = isHeader;
  }

  /**
   * Returns a row's cells in the order of the first header; undefined for a further header with the same columns.
   *
   * @throws {ExplainedError} at a header with other columns
   */
  align(cells: readonly Cell[], place: Place): readonly Cell[] | undefined {
    if (mayBeHeader(cells)) {
      const positions = this.#findPositions(toNames(cells));
      if (positions !== undefined) {
        this.#positions = positions.some((position, at) => position !== at) ? positions : undefined;
        return undefined;
      }
      if (this.#isHeader?.(cells.map(textOf), this.#header)) throw toSecondTableError(place);
    }
    // If the first file lacks its last line break, the second header continues that row.
    if (cells.length > this.#header.length + 1 && hasMostNames(cells.map(textOf), this.#header))
      throw toSecondTableError(place);
    if (this.#positions === undefined) return cells;
    return [...this.#positions.map((at) => cells[at] ?? ''), ...cells.slice(this.#positions.length)];
  }

  /** Returns the position to which `align` moves a cell of the current table. */
  locate(at: number): number {
    return this.#positions?.includes(at) ? this.#positions.indexOf(at) : at;
  }

  /**
   * Returns the index in `names` of each column of the first header. Returns undefined if the sets of names differ, or
   * if a name repeats, since only a group heading could then tell its columns apart.
   */
  #findPositions(names: readonly string[]): number[] | undefined {
    if (names.length !== this.#names.length) return undefined;
    const positions = this.#names.map((name, at) => names.indexOf(name, name === '' ? at : 0));
    return positions.includes(-1) || new Set(positions).size < positions.length ? undefined : positions;
  }
}

const toNames = (cells: readonly Cell[]): string[] =>
  cells.slice(0, cells.findLastIndex(textOf) + 1).map((cell) => squash(textOf(cell)) || textOf(cell));
