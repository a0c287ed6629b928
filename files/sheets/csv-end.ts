import type { Chunks } from '../text/decode.ts';
import { parseCsv } from './csv.ts';
import { type Cell, textOf } from './row.ts';

const lineEnds = [0x0a, 0x0d];

/** Notices while a CSV file is read whether it ends within a row, as after an interrupted download. */
export class CsvEnd {
  /** The last row, if it has no line end. */
  #open: { readonly row: number; readonly cells: readonly Cell[] } | undefined;

  get isOpen(): boolean {
    return this.#open !== undefined;
  }

  async *parse(read: () => Chunks, delimiter: string): AsyncGenerator<Cell[][], void, undefined> {
    let lastByte = 0;
    async function* watch(): Chunks {
      for await (const chunk of read()) {
        lastByte = chunk.at(-1) ?? lastByte;
        yield chunk;
      }
    }
    let row = 0;
    let cells: readonly Cell[] = [];
    for await (const records of parseCsv(watch, delimiter)) {
      row += records.length;
      cells = records.at(-1) ?? cells;
      yield records;
    }
    if (!lineEnds.includes(lastByte)) this.#open = { row, cells };
  }

  /**
   * Returns a message if the last row lacks both cells and its line end. People who type a table may leave out either
   * one.
   *
   * @param beginning the first rows, which include the header
   */
  describeCut(file: string, beginning: readonly (readonly Cell[])[]): string | undefined {
    const { row, cells = [] } = this.#open ?? {};
    const width = Math.max(...beginning.map((each) => each.findLastIndex(textOf) + 1));
    if (cells.length >= width || !cells.some(textOf)) return undefined;
    return `${file} may be cut off: it ends in row ${row}, after ${cells.length} of ${width} cells. Get the file again, or add a line break if the row is complete.`;
  }
}
