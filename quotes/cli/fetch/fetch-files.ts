/** Downloads and checks the files of a plan year. Needs no running Planbase. */
import { unlessAborted } from '../../../src/lib/terminal/interrupt.ts';
import { type ByHand, type Downloads, downloadAll, toCommandLine } from './download-all.ts';
import { listPlans } from './list-plans.ts';
import type { FileSet } from './sources.ts';

export interface FetchOptions {
  readonly year: number;
  readonly folder: string;
  /** The path of the user's table of rating areas, for state-based exchanges. */
  readonly ratingAreas: string | undefined;
  readonly byHand: ByHand;
  readonly signal: AbortSignal;
}

/** The files of one import. */
export interface Fetched extends Downloads {
  /** The command line that reads the same files without downloading them. */
  readonly command: string;
  /** Undefined for all. */
  readonly states: ReadonlySet<string> | undefined;
  /** The one of `paths` that is the user's table of rating areas. */
  readonly ratingAreas: string | undefined;
  /** HIOS IDs, by state. */
  readonly plans: ReadonlyMap<string, readonly string[]>;
}

/** Throws an ExplainedError if a required file cannot be downloaded, or has no plans for the year or a state. */
export async function fetchFiles(sets: readonly FileSet[], options: FetchOptions): Promise<Fetched[]> {
  const { year, folder, ratingAreas, byHand, signal } = options;
  console.error(`Downloading to ${folder}`);
  const fetched: Fetched[] = [];
  for (const set of sets) {
    const { states, isFederal } = set;
    // Public tables disagree with the landscape file in places.
    const tables = isFederal || ratingAreas === undefined ? [] : [ratingAreas];
    const rest = [...tables, ...byHand.options, ...(states ? ['--state', [...states].join()] : [])];
    const { paths, missed, ratingAreasRemedy } = await downloadAll(
      set,
      folder,
      { ...byHand, options: rest },
      signal,
    );
    const [plansPath = ''] = paths;
    const plans = await unlessAborted(signal, listPlans(plansPath, year, set));
    const command = toCommandLine([...byHand.command, ...paths, ...rest]);
    fetched.push({
      paths: [...paths, ...tables],
      ratingAreas: tables[0],
      missed,
      ratingAreasRemedy,
      command,
      states,
      plans,
    });
  }
  return fetched;
}
