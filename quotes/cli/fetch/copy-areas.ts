/** Copies a user's table of rating areas, so that a folder can be updated on a machine that lacks the file. */

import { recognize } from '../../../files/plans/cms/kinds.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { visitRows } from '../../plan-files/cms/rows.ts';

/** The folder is public, so the copy has no other columns. */
const placeColumns = ['FIPS County Code', 'ZIP prefix', 'ZipCode', 'Rating Area'];
/** Every visitor downloads the manifest. All ZIP codes of California take half of this. */
const maxLength = 100_000;

/** Whether a value can be what `copyAreas` returns. */
export const isAreaCopy = (tables: unknown): tables is string[] =>
  Array.isArray(tables) &&
  tables.every((table) => typeof table === 'string' && /^StateCode,[\w .,?\n]+$/.test(table)) &&
  tables.join('').length <= maxLength;

/** Returns a state's rows as CSV, one text for each table of the file that has some. Throws an ExplainedError. */
export async function copyAreas(path: string, state: string): Promise<string[]> {
  const copies: string[] = [];
  for (const table of (await openTables(Bun.file(path))) ?? []) {
    const file = recognize(table);
    if (file?.kind.name !== 'Rating Areas' && file?.kind.name !== 'landscape') continue;
    const columns = ['StateCode', ...placeColumns.filter((name) => file.columns.has(name))];
    const lines = new Set<string>();
    const rows = visitRows(file, new Set([state]), (row) => {
      lines.add(columns.map((name) => toCell(row.text(name))).join());
    });
    // Reading the plans names the unreadable cells.
    for await (const _ of rows);
    if (lines.size > 0) copies.push([columns.join(), ...lines].join('\n'));
  }
  if (isAreaCopy(copies)) return copies;
  throw new ExplainedError(
    `${path} has too many rows for ${state}. List counties, or ZIP codes by their first digits.`,
  );
}

/** What is no code or name stays unreadable. */
const toCell = (text: string) => (/^[\w .]{0,24}$/.test(text) ? text : '?');
