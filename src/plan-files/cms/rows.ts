import { ExplainedError } from '../../lib/explained-error.ts';
import { Row, textOf, type UnreadableCell } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { CmsColumns } from './columns.ts';

/** A file of CMS. */
export type CmsFile = Table;

/**
 * Yields each row of a file of CMS, with the cells that were found unreadable so far.
 *
 * @param key a column by which the header is found: a title may stand above it
 * @throws {ExplainedError} if the file lacks a needed column
 */
export async function* readCmsRows(table: CmsFile, key: string, needed: readonly string[]) {
  const name = table.file;
  let columns: CmsColumns | undefined;
  let number = 0;
  for await (const cells of table.rows()) {
    number++;
    if (cells.every((cell) => cell === '')) continue;
    if (columns !== undefined) {
      const unreadable: UnreadableCell[] = [];
      const place = { file: name, row: number };
      const row = new Row([{ cells, columns, place }], (cell) => unreadable.push(cell));
      yield { row, number, columns, cells: unreadable };
      continue;
    }
    const found = new CmsColumns(cells.map(textOf));
    if (found.get(key) < 0) continue;
    columns = found;
    const missing = found.findMissing(needed);
    if (missing !== undefined) throw new ExplainedError(`${name} lacks the column ${missing}.`);
  }
}
