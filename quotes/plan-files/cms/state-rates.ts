import { type ChangeRates, toFaultCell } from '../../../files/plans/stated-plan.ts';
import type { Place } from '../../../files/sheets/row.ts';
import { mergeRates } from '../../../src/plan/rates/merge-rates.ts';
import { nameRates } from '../../../src/plan/rates/rate-periods.ts';
import { areSameRates, toStatedRates } from '../../../src/plan/rates/stated-rates.ts';
import type { Premium } from '../../../src/plan/types.ts';

/** Returns the function that applies a plan's CMS rates, each of which is complete for its rating area and period. */
export function stateRates(premiums: Premium[], id: string, place: Place): ChangeRates {
  const change: ChangeRates = ({ premiums: stored, ...plan }, rules) => {
    if (premiums.length === 0)
      return { premiums: rules.isWhole ? [] : (stored ?? []), missing: [], cells: [] };
    if (stored !== undefined && rules.isWhole) {
      // Files with a whole market are authoritative. So their rates are applied as if none were stored, which skips the
      // check for implausibly large changes.
      const alone = change(plan, rules);
      return areSameRates(alone.premiums, stored) ? { ...alone, premiums: stored } : alone;
    }
    // Most plans of a large import are new and have one period, which leaves nothing to merge.
    const hasPeriods = new Set(premiums.map(({ ratingArea }) => ratingArea)).size < premiums.length;
    if (stored === undefined && !hasPeriods) return { premiums, missing: [], cells: [] };
    const { faults, ...merged } = mergeRates(
      { ...plan, premiums: stored ?? [] },
      premiums.map(toStatedRates),
      rules,
    );
    // An implausible jump affects every age, so only the first is reported for each rating area.
    const firsts = faults.filter(({ rates }, at) => rates !== faults[at - 1]?.rates);
    const cells = firsts.map(({ rates, ...fault }) =>
      toFaultCell(place, id, { ...fault, column: `${nameRates(rates)}, ${fault.column}` }),
    );
    return { ...merged, cells };
  };
  return change;
}
