/**
 * Infers the rating area in states that have only one, such as New Jersey, so that they need no table of areas. A
 * rating area is a region within which a plan has the same premiums.
 */
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { counties } from '../../../src/plan/places/counties.ts';
import { stateOfPlan } from '../../../src/plan/states.ts';
import type { PremiumFiles } from './choose-files.ts';
import type { PlanRates } from './rates.ts';
import type { RatingAreas } from './rating-areas.ts';
import type { Reader } from './rows.ts';

/** The rates have several rating areas, and no file says which counties are in them. */
export class MissingRatingAreas extends ExplainedError {}

/**
 * Adds the states that no table lists and whose rates have only one rating area.
 *
 * @throws {MissingRatingAreas} if there is no table at all and a state needs one
 */
export async function* addSingleAreas(
  listed: RatingAreas,
  rates: PlanRates,
  files: PremiumFiles,
): Reader<RatingAreas> {
  const unlisted = new Map<string, Set<number>>();
  for (const [key, groups] of rates) {
    const state = stateOfPlan(key);
    if (state === undefined || listed.has(state)) continue;
    for (const { ratingArea } of groups) getOrAdd(unlisted, state, () => new Set()).add(ratingArea);
  }
  const divided = [...unlisted].filter(([, areas]) => areas.size > 1).map(([state]) => state);
  if (divided.length > 0 && files.ratingAreas.length === 0)
    throw new MissingRatingAreas(
      `${files.rates.table.file} has several rating areas in ${divided.join(', ')}, and no file says which counties are in them. ` +
        'Add a table with the columns state, countyfip, and ratingarea or, for a state on HealthCare.gov, the landscape file.',
    );
  const all = new Map(listed);
  for (const [state, [area, other]] of unlisted) {
    if (area === undefined || other !== undefined) continue;
    const ofState = [...counties.values()].filter((county) => county.state === state);
    all.set(state, new Map(ofState.map(({ county }) => [county, new Map([['', area]])])));
    const text = `The rates for ${state} have only rating area ${area}, so they apply in every county that a plan serves. If the files are an extract, add a table of rating areas.`;
    yield { kind: 'note', text };
  }
  return all;
}
