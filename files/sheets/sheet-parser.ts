/** Finds the cells in the XML of a sheet, as they are stored. */
import { decodeCodes, RichText, type Run } from './workbook-parts.ts';
import { type Attributes, isTrue, type XmlListener } from './xml.ts';

/** Rows and columns count from 0 here. */
export interface StoredCell {
  readonly row: number;
  readonly column: number;
  readonly type: string;
  readonly style: number;
  readonly isRowHidden: boolean;
  value: string | undefined;
  formula: string | undefined;
  /** The cells that an array formula fills. */
  range: string | undefined;
  /** The runs of the cell's inline text, if it has several, or a struck-out one. */
  runs?: readonly Run[] | undefined;
}

export interface Range {
  readonly top: number;
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
}

/** Excel's own limit. */
const maxRows = 1_048_576;
const maxRowLength = 2 ** 20;

/** Returns 27 for `AB12`. */
function toColumn(reference: string): number {
  let number = 0;
  for (let at = 0; at < reference.length && reference.charCodeAt(at) >= 65; at++)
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
  readonly #others: XmlListener | undefined;
  readonly #inline = new RichText();
  #row = -1;
  #column = -1;
  #rowLength = 0;
  #isRowHidden = false;
  #isSkipped = false;
  #cell: StoredCell | undefined;
  #element = '';

  /** @param others gets the elements that are not about cells */
  constructor(onCell: (cell: StoredCell) => void, onMerge?: (range: Range) => void, others?: XmlListener) {
    this.#onCell = onCell;
    this.#onMerge = onMerge;
    this.#others = others;
  }

  /** Skips the remaining cells of the current row, without reporting or checking them. */
  skipRow(): void {
    this.#isSkipped = true;
  }

  open(name: string, attributes: () => Attributes): void {
    const cell = this.#cell;
    this.#element = name;
    if (cell === undefined) {
      if (name === 'c') {
        const { r: reference, s: style, t: type } = attributes();
        this.#cell = this.#openCell(reference, style, type);
      } else if (name === 'row') this.#openRow(attributes());
      else if (name === 'mergeCell') this.#onMerge?.(toRange(attributes()['ref'] ?? ''));
      else this.#others?.open(name, attributes);
    } else if (name === 'v') cell.value = '';
    else if (name === 'f') {
      const { t: type, ref } = attributes();
      cell.formula = '';
      if (type === 'array') cell.range = ref;
    } else this.#inline.open(name, attributes);
  }

  text(text: string): void {
    const cell = this.#cell;
    if (cell === undefined) return;
    this.#count(text);
    if (this.#element === 'v') cell.value += text;
    else if (this.#element === 'f') cell.formula += text;
    else this.#inline.text(text);
  }

  close(name: string): void {
    const cell = this.#cell;
    this.#element = '';
    if (cell === undefined) {
      this.#others?.close?.(name);
      return;
    }
    this.#inline.close(name);
    if (name === 'is') {
      cell.runs = this.#inline.runs;
      cell.value = this.#inline.take();
    }
    if (name !== 'c') return;
    this.#cell = undefined;
    this.#closeCell(cell);
  }

  #count(text: string): void {
    this.#rowLength += text.length;
    if (this.#rowLength > maxRowLength) throw new Error(`row ${this.#row + 1} has more than 1 MiB of text`);
  }

  #closeCell(cell: StoredCell): void {
    if (this.#isSkipped) return;
    if (cell.type === 'str' && cell.value !== undefined) cell.value = decodeCodes(cell.value);
    if (cell.value || cell.formula !== undefined) this.#onCell(cell);
  }

  #openRow({ r: number, hidden, ht: height }: Attributes): void {
    const row = number === undefined ? this.#row + 1 : Number(number) - 1;
    if (!(Number.isInteger(row) && row > this.#row && row < maxRows))
      throw new Error('its rows are out of order');
    this.#row = row;
    this.#column = -1;
    this.#rowLength = 0;
    this.#isRowHidden = isTrue(hidden) || Number(height) === 0;
    this.#isSkipped = false;
  }

  #openCell(reference: string | undefined, style = '0', type = 'n'): StoredCell {
    const row = this.#row;
    const column = reference === undefined ? this.#column + 1 : toColumn(reference);
    if (row < 0 || column <= this.#column) throw new Error(`the cells of row ${row + 1} are out of order`);
    this.#column = column;
    return {
      row,
      column,
      type,
      style: Number(style),
      isRowHidden: this.#isRowHidden,
      value: undefined,
      formula: undefined,
      range: undefined,
    };
  }
}
