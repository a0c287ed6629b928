import { isProtected, parseCsv } from './csv.ts';
import { type NamedFile, nameOf } from './decode.ts';
import { type Cell, readWorkbook } from './workbook.ts';

/** A table, whose rows can be read several times. */
export interface Table {
  readonly file: string;
  /** In a workbook. */
  readonly sheet?: string;
  rows(): AsyncIterable<readonly Cell[]> | Iterable<readonly Cell[]>;
}

/** Opens a file whose cells are separated by commas, semicolons or tabs. */
export function openCsv(file: NamedFile, delimiter: string): Table {
  return {
    file: nameOf(file),
    async *rows() {
      for await (const record of parseCsv(file, delimiter)) yield record.map(toCell);
    },
  };
}

/** Opens the visible sheets of an xlsx file. */
export async function openWorkbook(file: NamedFile): Promise<readonly Table[]> {
  const sheets = await readWorkbook(file);
  return sheets.map((sheet) => ({ file: nameOf(file), sheet: sheet.name, rows: () => sheet.rows }));
}

function toCell(text: string): Cell {
  if (/^#(?:N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!)$/.test(text.trim()))
    return { kind: 'fault', text };
  return isProtected(text) ? text.slice(1) : text;
}
