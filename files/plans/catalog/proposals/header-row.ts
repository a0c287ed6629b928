import { toPlain } from '../../../columns/corrections.ts';
import { textOf } from '../../../sheets/row.ts';
import type { Table } from '../../../sheets/table.ts';
import { isOwnHeader } from '../columns.ts';
import { maxColumns } from '../limits.ts';
import { isKey } from '../meanings.ts';
import type { ColumnChoices } from '../review-types.ts';
import { isKnownHeader } from './match-header.ts';
import { hasPlansAsColumns } from './unfit.ts';
import { isWording } from './values.ts';

/** A narrower table without known headers is more likely a legend or a list of contacts. */
const minUnknownWidth = 5;

/**
 * Finds the header below any titles, counting from 1. Returns undefined if the table does not look like one of plans.
 */
export function findHeaderRow(table: Table): number | undefined {
  // A merged title repeats its text in each cell.
  const rows = table.beginning.map((cells) =>
    [...new Set(cells.slice(0, maxColumns).map(textOf))].filter(Boolean),
  );
  const width = Math.max(0, ...rows.map(({ length }) => length));
  const isWide = (texts: readonly string[]) => texts.length > width / 2;
  if (hasPlansAsColumns(table)) return rows.findIndex(isWide) + 1;
  const counts = rows.map((texts) =>
    isWide(texts) ? texts.filter((text) => isOwnHeader(text) || isKnownHeader(text)).length : 0,
  );
  const known = counts.indexOf(Math.max(2, ...counts));
  if (known >= 0) return known + 1;
  const first = rows.findIndex(isWide);
  const [header = [], ...below] = rows.slice(first);
  const hasNumbers = below.some((texts) => !texts.every(isWording));
  const isLikely = header.length >= minUnknownWidth || (counts[first] === 1 && table.sheet === undefined);
  return isLikely && header.length > 1 && header.every(isWording) && hasNumbers ? first + 1 : undefined;
}

/** Finds the row, counted from 1, with a header that is given or saved as a key. That also works in a narrow table. */
export function findKeyRow(table: Table, { given = [], saved = [] }: ColumnChoices = {}): number | undefined {
  const keys = [...given, ...saved.flatMap(({ corrections }) => corrections)]
    .filter(isKey)
    .map(({ header }) => toPlain(header));
  const at = table.beginning
    .map((cells) => new Set(cells.map((cell) => toPlain(textOf(cell))).filter(Boolean)))
    .findIndex((texts) => texts.size > 1 && keys.some((key) => texts.has(key)));
  return at === -1 ? undefined : at + 1;
}
