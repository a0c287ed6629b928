import type { Reading } from '../../../cli/import/options.ts';
import { findNow } from '../../../src/lib/days.ts';
import { program } from '../../../src/lib/terminal/program.ts';
import type { DrugTarget } from '../drugs/import-drugs.ts';
import { toDrugTarget } from '../publish/drug-target.ts';
import { Edition } from '../publish/edition.ts';
import { withdrawExamples } from '../publish/from-examples.ts';
import { addFiles } from '../publish/from-files.ts';
import type { PublishOptions } from '../publish/options.ts';
import { runPublish } from '../publish/run-publish.ts';
import type { Site } from '../publish/site.ts';
import { copyAreas } from './copy-areas.ts';
import type { Fetched } from './fetch-files.ts';
import { readFetched } from './import-fetched.ts';
import { writePublishedTables } from './published-tables.ts';
import { addRequest, describeDerived, type Remembered, recordRequest, type StateRequest } from './request.ts';

export interface FetchedOptions extends Reading {
  readonly year: number;
  /** Has the downloads. */
  readonly folder: string;
  readonly org: string;
  readonly remembered: Remembered;
  readonly drugs: boolean;
  /** The names of those that were given. */
  readonly addressOptions: readonly string[];
  readonly publishing: PublishOptions;
  addDrugs(target: DrugTarget): Promise<number>;
}

/** Publishes all downloads as one edition, and records the request. Returns the exit code. */
export async function publishFetched(
  site: Site,
  fetched: readonly Fetched[],
  options: FetchedOptions,
): Promise<number> {
  const {
    year,
    folder,
    remembered,
    drugs,
    addressOptions,
    signal,
    confirmValues = false,
    listOutliers = false,
  } = options;
  const edition = new Edition(options.org);
  const states: Record<string, StateRequest> = {};
  let code = 0;
  for (const files of fetched) {
    const reading = { signal, confirmValues, listOutliers, states: files.states, markets: [] };
    const wanted = { missed: files.missed, year, states: [...files.plans.keys()], folder };
    const paths = [...files.paths, ...(await writePublishedTables(site.previous, wanted))];
    code = Math.max(code, await readFetched(files, year, () => addFiles(edition, paths, reading)));
    for (const state of files.plans.keys()) {
      const ratingAreas = files.ratingAreas === undefined ? [] : await copyAreas(files.ratingAreas, state);
      states[state] = { latestYear: year, drugs, ratingAreas };
    }
  }
  if (site.previous !== undefined && edition.listMarkets().some(({ hasRates }) => hasRates))
    await withdrawExamples(edition, site.previous);
  code = Math.max(code, await options.addDrugs(toDrugTarget(edition, site.previous)));

  if (remembered.isDerived && remembered.markets.length > 0) console.error(describeDerived(remembered));
  const today = findNow();
  // The day stands for the whole site.
  const isCheck = remembered.markets.every(
    ({ state, planYear }) => planYear < today.getUTCFullYear() || (planYear === year && state in states),
  );
  const published = await runPublish(site, edition, {
    ...options.publishing,
    checked: isCheck ? today.toISOString().slice(0, 10) : undefined,
    toRequest: recordRequest(addRequest(remembered, { states, addressOptions }), site.folder),
  });
  if (published.code === 0 && !options.publishing.dryRun) {
    const addresses = addressOptions.map((name) => ` --${name} URL`).join('');
    console.error(
      `To keep it current, run ${program} update with that folder${addresses && ` and${addresses}, with {year} for the plan year`}.`,
    );
  }
  return Math.max(code, published.code);
}
