/** The model's proof: insurers file each plan's actuarial value, and nothing in the model was fitted to those. */
import { type ByKind, findAverage, listStandardChances } from './chances.ts';
import { type SpreadUse, spreadCare } from './kinds-of-year.ts';
import { type Design, priceKinds } from './price-kinds.ts';
import { findCostTable, kindCount } from './table.ts';

/** An import asks for thousands of plans of one year. */
let standard: { planYear: number; uses: readonly SpreadUse[]; chances: ByKind; spending: number } | undefined;

/** Returns the share of care that a plan pays for CMS's standard population; undefined if it gets no estimate. */
export function findActuarialValue(plan: Design, planYear: number): number | undefined {
  if (standard?.planYear !== planYear) {
    const uses = spreadCare([], planYear);
    const byKind = Array.from({ length: kindCount }, (_, kind) =>
      uses.reduce((sum, { counts, prices }) => sum + (counts[kind] ?? 0) * (prices[kind] ?? 0), 0),
    );
    const chances = listStandardChances(findCostTable(planYear));
    standard = { planYear, uses, chances, spending: findAverage(byKind, chances) };
  }
  const costs = priceKinds(plan, standard.uses, 1);
  return costs && 1 - findAverage(costs, standard.chances) / standard.spending;
}
