import { ExplainedError } from '../../lib/explained-error.ts';
import { parseCsv } from '../sheets/csv.ts';
import { type NamedFile, nameOf } from '../sheets/decode.ts';
import { Row, type UnreadableCell } from '../sheets/row.ts';
import { CmsColumns } from './columns.ts';

/** A file of CMS. */
export interface CmsFile {
  readonly file: NamedFile;
  readonly delimiter: string;
}

/**
 * Yields each row of a file of CMS, with the cells that were found unreadable so far.
 *
 * @param key a column by which the header is found: a title may stand above it
 * @throws {ExplainedError} if the file lacks a needed column
 */
export async function* readCmsRows({ file, delimiter }: CmsFile, key: string, needed: readonly string[]) {
  const name = nameOf(file);
  let columns: CmsColumns | undefined;
  let number = 0;
  for await (const cells of parseCsv(file, delimiter)) {
    number++;
    if (cells.every((cell) => cell === '')) continue;
    if (columns !== undefined) {
      const unreadable: UnreadableCell[] = [];
      const place = { file: name, row: number };
      const row = new Row([{ cells, columns, place }], (cell) => unreadable.push(cell));
      yield { row, number, columns, cells: unreadable };
      continue;
    }
    const found = new CmsColumns(cells);
    if (found.get(key) < 0) continue;
    columns = found;
    const missing = found.findMissing(needed);
    if (missing !== undefined) throw new ExplainedError(`${name} lacks the column ${missing}.`);
  }
}
