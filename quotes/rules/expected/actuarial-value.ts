/** The model's proof: insurers file each plan's actuarial value, and nothing in the model was fitted to those. */
import { type ByKind, findAverage, listStandardChances } from './chances.ts';
import { type SpreadUse, spreadCare } from './kinds-of-year.ts';
import { type Design, findStatedPhases, priceKinds } from './price-kinds.ts';
import { findCostTable, kindCount } from './table.ts';

/** The care of CMS's standard population, and its average price. */
interface StandardCare {
  readonly planYear: number;
  readonly uses: readonly SpreadUse[];
  readonly chances: ByKind;
  readonly byService: readonly { readonly service: string; readonly spending: number }[];
  readonly spending: number;
}

/** An import asks for thousands of plans of one year. */
let latest: StandardCare | undefined;

function findStandardCare(planYear: number): StandardCare {
  if (latest?.planYear === planYear) return latest;
  const uses = spreadCare([], planYear);
  const chances = listStandardChances(findCostTable(planYear));
  const byService = uses.map(({ terms, counts, prices }) => {
    const byKind = Array.from({ length: kindCount }, (_, kind) => (counts[kind] ?? 0) * (prices[kind] ?? 0));
    return { service: terms.service, spending: findAverage(byKind, chances) };
  });
  latest = { planYear, uses, chances, byService, spending: addSpending(byService) };
  return latest;
}

const addSpending = (services: StandardCare['byService']): number =>
  services.reduce((sum, { spending }) => sum + spending, 0);

/** Returns the share of care that a plan pays for CMS's standard population; undefined if it gets no estimate. */
export function findActuarialValue(plan: Design, planYear: number): number | undefined {
  const { uses, chances, spending } = findStandardCare(planYear);
  const costs = priceKinds(plan, uses, 1);
  return costs && 1 - findAverage(costs, chances) / spending;
}

/** Returns the share of that population's spending for which a plan states a price. The model assumes the rest. */
export function findPricedShare(plan: Design, planYear: number): number {
  const { byService, spending } = findStandardCare(planYear);
  return addSpending(byService.filter(({ service }) => findStatedPhases(plan, service))) / spending;
}
