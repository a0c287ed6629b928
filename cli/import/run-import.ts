import { openFiles } from '../../src/plan-files/layouts.ts';
import { importJson } from './import-json.ts';
import { importTables } from './import-tables.ts';
import type { ImportOptions } from './options.ts';

/**
 * Imports files, and prints what happens. Returns the exit code.
 *
 * @param paths absolute; none for standard input. Reports are written next to the first
 */
export async function runImport(paths: readonly string[], options: ImportOptions): Promise<number> {
  const files = await openFiles(paths.map((path) => Bun.file(path)));
  return files === undefined ? await importJson(paths, options) : await importTables(files, paths, options);
}
