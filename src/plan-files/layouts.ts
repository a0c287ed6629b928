import { ExplainedError } from '../lib/explained-error.ts';
import { cmsFiles } from './cms/layout.ts';
import type { Item, Layout, ReadOptions } from './layout.ts';
import { type NamedFile, nameOf } from './sheets/decode.ts';
import { openTables, type Table } from './sheets/table.ts';
import { requiredColumns } from './table/columns.ts';
import { simpleTables } from './table/layout.ts';

/** A table has the first layout that matches. Simple tables come first, because their other columns may have any name. */
const layouts: readonly Layout[] = [simpleTables, cmsFiles];

export interface PlanFiles {
  /** Reads the files, each time from the beginning. */
  read(options: ReadOptions): AsyncIterable<Item>;
}

/**
 * Opens files with tables, and finds their layouts. Returns undefined for no file, and for a single one that is no
 * table, such as JSON.
 *
 * @throws {ExplainedError} if a file has no known layout, or the files do not belong together
 */
export async function openFiles(files: readonly NamedFile[]): Promise<PlanFiles | undefined> {
  const found = new Map<Layout, Table[]>();
  for (const file of files) {
    const tables = await openTables(file);
    if (tables === undefined && files.length === 1) return undefined;
    if (tables === undefined)
      throw new ExplainedError(`${nameOf(file)} is not a table. Import it by itself.`);
    const byLayout = Map.groupBy(tables, (table) => layouts.find((layout) => layout.matches(table)));
    // A workbook may have other sheets, such as instructions.
    byLayout.delete(undefined);
    if (byLayout.size === 0)
      throw new ExplainedError(
        `${nameOf(file)} has no header with the columns ${requiredColumns.join(', ')}.`,
      );
    for (const layout of layouts) {
      const matched = byLayout.get(layout);
      if (matched !== undefined) found.set(layout, [...(found.get(layout) ?? []), ...matched]);
    }
  }
  if (found.size === 0) return undefined;
  const withPlans = [...found].filter(([layout]) => layout.hasPlans);
  if (withPlans.length > 1) {
    const kinds = withPlans.map(([layout, [table]]) => `${table?.file} is ${layout.name}`);
    throw new ExplainedError(`${kinds.join(', and ')}. Import them separately.`);
  }
  return {
    async *read(options) {
      for (const [layout, tables] of found) yield* layout.read(tables, options);
    },
  };
}
