/** Finds the cells in the XML of a sheet, as they are stored. */
import { decodeCodes, RichText } from './workbook-parts.ts';
import type { Attributes, XmlListener } from './xml.ts';

/** Rows and columns count from 0 here. */
export interface StoredCell {
  readonly row: number;
  readonly column: number;
  readonly type: string;
  readonly style: number;
  value: string | undefined;
  formula: string | undefined;
  /** The cells that an array formula fills. */
  range: string | undefined;
}

export interface Range {
  readonly top: number;
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
}

/** As in Excel. */
const maxRows = 1_048_576;
const maxRowLength = 2 ** 20;

/** Returns 27 for `AB12`. */
function toColumn(reference: string): number {
  let number = 0;
  for (let at = 0; reference.charCodeAt(at) >= 65; at++)
    number = number * 26 + (reference.charCodeAt(at) & 31);
  return number - 1;
}

/** Reads `B2:C3` or `B2`. */
export function toRange(text: string): Range {
  const [, left, top, right = left, bottom = top] = /^([A-Z]+)(\d+)(?::([A-Z]+)(\d+))?$/.exec(text) ?? [];
  if (left === undefined || right === undefined) throw new Error('a range of cells is unreadable');
  return { top: Number(top) - 1, left: toColumn(left), bottom: Number(bottom) - 1, right: toColumn(right) };
}

/** Reports each cell with a value or formula, in the order of rows and columns, and each merged range. */
export class SheetParser implements XmlListener {
  readonly #onCell: (cell: StoredCell) => void;
  readonly #onMerge: ((range: Range) => void) | undefined;
  readonly #inline = new RichText();
  #row = -1;
  #column = -1;
  #rowLength = 0;
  #cell: StoredCell | undefined;
  #element = '';

  constructor(onCell: (cell: StoredCell) => void, onMerge?: (range: Range) => void) {
    this.#onCell = onCell;
    this.#onMerge = onMerge;
  }

  open(name: string, attributes: () => Attributes): void {
    const cell = this.#cell;
    this.#element = name;
    if (cell === undefined) {
      if (name === 'c') this.#openCell(attributes());
      else if (name === 'row') this.#openRow(attributes());
      else if (name === 'mergeCell') this.#onMerge?.(toRange(attributes()['ref'] ?? ''));
    } else if (name === 'v') cell.value = '';
    else if (name === 'f') {
      const { t: type, ref } = attributes();
      cell.formula = '';
      if (type === 'array') cell.range = ref;
    } else this.#inline.open(name);
  }

  text(text: string): void {
    const cell = this.#cell;
    if (cell === undefined) return;
    this.#rowLength += text.length;
    if (this.#rowLength > maxRowLength) throw new Error(`row ${this.#row + 1} has more than 1 MiB of text`);
    if (this.#element === 'v') cell.value += text;
    else if (this.#element === 'f') cell.formula += text;
    else this.#inline.text(text);
  }

  close(name: string): void {
    const cell = this.#cell;
    this.#element = '';
    if (cell === undefined) return;
    this.#inline.close(name);
    if (name === 'is') cell.value = this.#inline.take();
    if (name !== 'c') return;
    this.#cell = undefined;
    if (cell.type === 'str' && cell.value !== undefined) cell.value = decodeCodes(cell.value);
    if (cell.value || cell.formula !== undefined) this.#onCell(cell);
  }

  #openRow({ r: number }: Attributes): void {
    const row = number === undefined ? this.#row + 1 : Number(number) - 1;
    if (!(Number.isInteger(row) && row > this.#row && row < maxRows))
      throw new Error('its rows are out of order');
    this.#row = row;
    this.#column = -1;
    this.#rowLength = 0;
  }

  #openCell({ r: reference, t: type = 'n', s: style = '0' }: Attributes): void {
    const row = this.#row;
    const column = reference === undefined ? this.#column + 1 : toColumn(reference);
    if (row < 0 || column <= this.#column) throw new Error(`the cells of row ${row + 1} are out of order`);
    this.#column = column;
    this.#cell = {
      row,
      column,
      type,
      style: Number(style),
      value: undefined,
      formula: undefined,
      range: undefined,
    };
  }
}
