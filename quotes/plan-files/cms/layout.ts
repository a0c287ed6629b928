import { type CmsFile, recognize } from '../../../files/plans/cms/kinds.ts';
import type { Item, ReadOptions } from '../../../files/plans/layout.ts';
import { nameTable } from '../../../files/sheets/row.ts';
import type { Table } from '../../../files/sheets/table.ts';
import { Landscape } from '../landscape/landscape.ts';
import { chooseCmsFiles } from './choose-files.ts';
import { readCrosswalk } from './crosswalk.ts';
import { ImportDates } from './import-dates.ts';
import { CmsOrigin } from './origin.ts';
import { readPlans } from './plans.ts';
import { visitRows } from './rows.ts';
import { readStoredPremiums } from './stored-premiums.ts';
import { readZipCounties } from './zip-counties.ts';

export async function* readFiles(tables: readonly Table[], options: ReadOptions): AsyncGenerator<Item> {
  const dates = new ImportDates();
  const landscapes: Landscape[] = [];
  const watch = (file: CmsFile): CmsFile => {
    if (file.kind.name !== 'landscape') return dates.watch(file);
    const landscape = new Landscape(file);
    landscapes.push(landscape);
    return { ...file, onRow: (row, source) => landscape.add(row, source) };
  };
  const all = tables.flatMap((table) => recognize(table) ?? []).map(watch);
  const files = chooseCmsFiles(all, options.hasStore);
  yield new CmsOrigin({ dates, landscapes, refusal: files.refusal });
  for (const { table, kind } of files.skipped)
    yield {
      kind: 'note',
      text: `${nameTable(table)} was skipped. Planbase does not need the ${kind.name} file.`,
    };
  if (files.crosswalk !== undefined) yield* readCrosswalk(files.crosswalk, options.states);
  if (files.zipCodes !== undefined) yield* readZipCounties(files.zipCodes, options.states);
  if (files.plans !== undefined) yield* readPlans(files.plans, files, options);
  else if (files.premiums !== undefined) yield* readStoredPremiums(files.premiums, options);
  else if (files.refusal !== undefined)
    for (const file of all)
      if (file.kind.name === 'landscape') yield* visitRows(file, options.states, () => {});
}
