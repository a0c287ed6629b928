import { hasMisplacedComma, isEither } from '../../src/plan/written-values.ts';
import { readDay } from './cells.ts';
import { explainSeparator, nameTable, type UnreadableCell } from './row.ts';

/** Says where a cell is, what is wrong with it, and what to do. */
export function describe(cell: UnreadableCell): string {
  const { row, column, value, plan, problem, isKept } = cell;
  const place = row === 0 ? `${cell.file}, ${column}` : `${nameTable(cell)} row ${row}, ${column}`;
  const what = value === '' ? '' : `"${value.slice(0, 80)}" `;
  const whose = plan === undefined || column === 'plan' ? '' : ` (plan ${plan})`;
  const kept = isKept ? ' The stored value is kept.' : '';
  return `${place}: ${what}${problem ?? explain(value)}${whose}.${kept}`;
}

function explain(value: string): string {
  if (value === '') return 'is empty';
  if (value.startsWith('#')) return 'is an error: correct its formula in the spreadsheet';
  if (value.startsWith('=')) return 'has no result: open the file in a spreadsheet and save it there';
  if (/^\d[\d.,]*E\+\d+$/i.test(value))
    return 'is a long number that a spreadsheet shortened: format the column as text, and enter it again';
  // If the cell also has words, they may be the cause, which only its reader can tell.
  const [, number = ''] = /^[-$ ]*([\d.,]+)[ $%]*$/.exec(value) ?? [];
  if (isEither(number) || hasMisplacedComma(number)) return explainSeparator(number);
  if (/^\d{1,2}[/-]\d{1,2}[/-]\d{2,4}$/.test(value))
    return `${readDay(value) === undefined ? 'is not a valid date' : 'could be month/day or day/month'}: write dates as 2026-01-31`;
  return 'is not in a recognized format';
}
