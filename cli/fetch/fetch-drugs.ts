/** `fetch --drugs`: RxTerms, and the drug lists of the insurers whose plans were fetched. */

import { join } from 'node:path';
import { sayDetail } from '../../src/commands/details.ts';
import { withLock } from '../../src/terminal/lock.ts';
import { sortFiles } from '../drugs/drug-files.ts';
import { type DrugOptions, type DrugTarget, importDrugs } from '../drugs/import-drugs.ts';
import { downloadAll } from './download-all.ts';
import { followIndexes, readIndexUrls } from './drug-indexes.ts';
import type { DrugSources } from './sources.ts';

/** Returns the exit code. */
export async function fetchDrugs(
  { indexes, rxTerms, allowedOrigin, maxKeptBytes }: DrugSources,
  folder: string,
  target: DrugTarget,
  options: DrugOptions,
): Promise<number> {
  const { signal } = options;
  // Both are optional, so no failure needs a schedule or a command to run by hand.
  const { paths } = await downloadAll(
    { sources: [indexes, rxTerms], schedule: '' },
    folder,
    { command: [], options: [] },
    signal,
  );
  const indexesPath = join(folder, indexes.name);
  const indexUrls = paths.includes(indexesPath) ? await readIndexUrls(indexesPath) : undefined;
  const { drugs, others } = await sortFiles(paths.filter((path) => path !== indexesPath));
  for (const path of others) sayDetail(`Warning: ${path} is not a release of RxTerms. Check its URL.`);
  const following = { folder: join(folder, 'drugs'), allowedOrigin, maxKeptBytes, signal };
  const code = await withLock(
    join(folder, '.lock'),
    () =>
      importDrugs(
        {
          names: drugs?.names,
          listBatches: indexUrls && ((insurers, bar) => followIndexes(indexUrls, insurers, following, bar)),
        },
        target,
        options,
      ),
    signal,
  );
  return indexUrls === undefined || drugs?.names === undefined ? 1 : code;
}
