/** `fetch --drugs`: RxTerms, and the drug lists of the insurers whose plans were fetched. */

import { join } from 'node:path';
import { sayDetail } from '../../../src/commands/details.ts';
import { withLock } from '../../../src/lib/terminal/lock.ts';
import { sortFiles } from '../drugs/drug-files.ts';
import { type DrugOptions, type DrugTarget, importDrugs } from '../drugs/import-drugs.ts';
import { downloadAll } from './download-all.ts';
import { followIndexes, readIndexUrls } from './drug-indexes.ts';
import type { DrugSources } from './sources.ts';

export interface FetchedDrugs {
  /** The exit code of importing what could be downloaded. */
  readonly code: number;
  /** What was not imported, because its file could not be had. */
  readonly lacking: readonly ('lists' | 'names')[];
}

export async function fetchDrugs(
  { indexes, rxTerms, allowedOrigin, maxKeptBytes }: DrugSources,
  folder: string,
  target: DrugTarget,
  options: DrugOptions,
): Promise<FetchedDrugs> {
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
  const files = { lists: indexUrls, names: drugs?.names };
  return { code, lacking: (['lists', 'names'] as const).filter((name) => files[name] === undefined) };
}
