import { type CellObject, type DenseWorkSheet, type Range, read, utils } from '@e965/xlsx';
import { toReason } from '../../lib/error-reason.ts';
import { ExplainedError } from '../../lib/explained-error.ts';
import { type NamedFile, nameOf } from './decode.ts';
import type { Cell } from './row.ts';
import { showNumber } from './shown-number.ts';
import { unpackXml } from './workbook-xml.ts';

export type { Cell };

export interface Sheet {
  readonly name: string;
  /** From row 1 of the spreadsheet to the last one with a value. */
  readonly rows: Iterable<readonly Cell[]>;
}

interface Settings {
  /** Whether days are counted from 1904. */
  readonly date1904: boolean;
  /** Whether formulas have results. Some programs write 0 for all, and leave it to Excel to calculate them. */
  readonly isCalculated: boolean;
}

const remedy = 'Open it in Excel and save it as "Excel Workbook (.xlsx)".';

/**
 * Reads the visible sheets of a workbook.
 *
 * @throws {ExplainedError} if it is no xlsx file
 */
export async function readWorkbook(file: NamedFile): Promise<Sheet[]> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const name = nameOf(file);
  try {
    return readSheets(unpackXml(bytes));
  } catch (cause) {
    if (new TextDecoder('utf-16le').decode(bytes).includes('EncryptedPackage'))
      throw new ExplainedError(`${name} has a password. Open it in Excel, remove the password, and save it.`);
    throw new ExplainedError(`${name} is no xlsx file, or damaged (${toReason(cause)}). ${remedy}`, {
      cause,
    });
  }
}

function readSheets(bytes: Uint8Array): Sheet[] {
  // Stubs are cells without a value: also formulas without a result.
  const options = { dense: true, cellNF: true, cellText: false, cellHTML: false, sheetStubs: true } as const;
  const { Sheets, SheetNames, Workbook } = read(bytes, options);
  const { CalcPr } = Workbook as { CalcPr?: { fullCalcOnLoad?: string } };
  const settings = {
    date1904: Workbook?.WBProps?.date1904 ?? false,
    isCalculated: !['1', 'true'].includes(CalcPr?.fullCalcOnLoad ?? ''),
  };
  return SheetNames.flatMap((name, index) => {
    if (Workbook?.Sheets?.[index]?.Hidden) return [];
    const sheet = Sheets[name] as DenseWorkSheet | undefined;
    if (sheet === undefined) throw new Error(`the sheet "${name}" cannot be read`);
    // A sheet that is a chart has no cells.
    if (sheet['!data'] === undefined) return [];
    return {
      name,
      get rows() {
        return toRows(sheet, settings);
      },
    };
  });
}

function* toRows(sheet: DenseWorkSheet, settings: Settings): Generator<Cell[]> {
  const data = sheet['!data'];
  const hasValue = (cell: CellObject | undefined) =>
    cell !== undefined && (cell.t !== 'z' || isFormula(cell));
  const widths = data.map((row) => row.findLastIndex(hasValue) + 1);
  const height = widths.findLastIndex((width) => width > 0) + 1;
  const width = widths.reduce((most, one) => Math.max(most, one), 0);
  const merges = Map.groupBy<number, Range>(sheet['!merges'] ?? [], ({ s }) => s.r);
  let open: Range[] = [];
  for (let at = 0; at < height; at++) {
    const cells = Array.from({ length: widths[at] ?? 0 }, (_, column) =>
      toCell(data[at]?.[column], settings),
    );
    open = open.concat(merges.get(at) ?? []).filter(({ e }) => e.r >= at);
    for (const { s, e } of open) {
      const first = toCell(data[s.r]?.[s.c], settings);
      // Whole rows may be merged.
      const end = Math.min(e.c + 1, width);
      while (first !== '' && cells.length < end) cells.push('');
      cells.fill(first, s.c, end);
    }
    yield cells;
  }
}

const isFormula = ({ f, F }: CellObject) => f !== undefined || F !== undefined;

function toCell(cell: CellObject | undefined, { date1904, isCalculated }: Settings): Cell {
  if (cell === undefined) return '';
  if (isFormula(cell) && (cell.t === 'z' || !isCalculated))
    return { kind: 'fault', text: `=${cell.f ?? cell.F}` };
  if (cell.t === 'e') return { kind: 'fault', text: utils.format_cell(cell) };
  if (cell.t === 'b') return cell.v ? 'TRUE' : 'FALSE';
  if (typeof cell.v !== 'number') return String(cell.v ?? '');
  return showNumber(cell.v, String(cell.z ?? 'General'), date1904);
}
