import writeExcelFile from 'write-excel-file/universal';
import type { Sheet, SheetCell, SheetColumn } from './sheet.ts';

const numberFormats = { money: '"$"#,##0.00', percent: '0.0%' } as const;

/** Column widths are in characters. A number that does not fit into its column shows as `####`. */
const minWidth = 12;
const maxWidth = 60;

/** Returns an xlsx file. The header of each sheet stays in view. */
export async function writeWorkbook(sheets: readonly Sheet[]): Promise<Blob> {
  const written = sheets.map(({ name, columns, rows }) => ({
    sheet: name,
    stickyRowsCount: 1,
    columns: columns.map((column, at) => ({ width: findWidth(column, rows, at) })),
    data: [
      columns.map(({ title }) => ({ value: toXlsxText(title), type: String, fontWeight: 'bold' as const })),
      ...rows.map((row) => row.map((cell, at) => toXlsxCell(cell, columns[at]?.format))),
    ],
  }));
  return await writeExcelFile(written).toBlob();
}

function findWidth({ title }: SheetColumn, rows: Sheet['rows'], at: number): number {
  let longest = title.length;
  for (const row of rows) {
    const cell = row[at];
    if (typeof cell === 'string') longest = Math.max(longest, cell.length);
  }
  return Math.min(maxWidth, Math.max(minWidth, longest) + 2);
}

function toXlsxCell(cell: SheetCell, format: SheetColumn['format']) {
  if (typeof cell === 'string') return { value: toXlsxText(cell), type: String };
  if (cell === undefined || format === undefined) return cell;
  return { value: cell, type: Number, format: numberFormats[format] };
}

/**
 * Escapes characters that XML does not allow, as in `_x000D_`. A text such as `constructor` needs a disguise, because
 * write-excel-file uses texts as the keys of a plain object. It gets a null character, which that library drops when it
 * writes the XML. Escaped letters would not do, because LibreOffice shows their codes.
 */
function toXlsxText(value: string): string {
  const text = value.replace(/(?![\n\t])[\p{Cc}\p{Cn}\uFFFD]|_(?=x[\da-f]{4}_)/giu, toCodes);
  return text in {} ? `${text}\0` : text;
}

function toCodes(text: string): string {
  return text.replace(/[\s\S]/g, (unit) => {
    return `_x${unit.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`;
  });
}
