/** Imports downloaded files, and tells whether they have given Planbase plans to quote. */

import { get } from '../../../cli/import/api.ts';
import type { ImportOptions } from '../../../cli/import/options.ts';
import { toPlanPath } from '../../../files/writes/send.ts';
import { sayDetail } from '../../../src/commands/details.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toObjectId } from '../../../src/plan/id.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { MissingRatingAreas } from '../../plan-files/cms/single-areas.ts';
import type { Fetched } from './fetch-files.ts';

const maxSamples = 20;

/** Imports or publishes the files with `read`, and returns its exit code. */
export async function readFetched(
  { plans, ratingAreasRemedy }: Pick<Fetched, 'plans' | 'ratingAreasRemedy'>,
  year: number,
  read: () => Promise<number>,
): Promise<number> {
  const total = [...plans.values()].flat().length.toLocaleString('en-US');
  sayDetail(
    `Reading the ${year} plans for ${[...plans.keys()].sort().join(', ')} (${total} including variants) …`,
  );
  try {
    return await read();
  } catch (cause) {
    if (!(cause instanceof MissingRatingAreas)) throw cause;
    if (ratingAreasRemedy !== undefined)
      throw new ExplainedError(`${cause.message}\n${ratingAreasRemedy}`, { cause });
    throw new ExplainedError(
      `${[...plans.keys()].join(', ')} has several rating areas, and the CMS files do not say which counties are in them. ` +
        'Run the command again with --rating-areas FILE, a table with the columns state, countyfip, and ratingarea. ' +
        'CMS lists the areas of each state on its page "Market Rating Reforms: State Specific Geographic Rating Areas".',
      { cause },
    );
  }
}

/**
 * Returns whether some of the plans are stored with their rates. The exit code cannot tell: one unreadable cell among
 * millions makes it 1, and so do rates of the wrong year.
 */
export async function isQuotable(
  fetched: readonly Fetched[],
  year: number,
  org: string,
  { api, signal }: ImportOptions,
): Promise<boolean> {
  const ids = fetched.flatMap(({ plans }) => [...plans.values()].flat());
  const step = Math.ceil(ids.length / maxSamples);
  for (const id of ids.filter((_, at) => at % step === 0)) {
    const response = await get({ ...api, org }, toPlanPath(toObjectId(org, id, year)), signal, [404]);
    // The API returns a plan.
    if (response.ok && ((await response.json()) as Plan).premiums?.length) return true;
  }
  return false;
}
