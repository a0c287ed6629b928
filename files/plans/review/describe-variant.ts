import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { describeScaling, findBaseRate } from '../../../src/plan/rates/area-rates.ts';
import { type ChangeLine, describeChanges, removed } from '../../../src/plan/rates/describe.ts';
import { present } from '../../../src/plan/rates/make.ts';
import type { Premium } from '../../../src/plan/types.ts';
import { nameArea } from '../../checks/check-rate-table.ts';
import type { PlanChange } from '../../checks/plan-change.ts';
import { areSamePlans } from '../same-plans.ts';

/** An area whose rates all change by one percentage gets one line, rather than one for each age. */
export function describeVariant({ before, after }: PlanChange): ChangeLine[] {
  if (before === undefined || after === undefined)
    return [{ name: 'Variant', to: after ? 'added' : removed }];
  const scalings: ChangeLine[] = [];
  const scale = (from: Premium, at: number): Premium => {
    const to = after.premiums?.[at];
    const scaling = to && nameArea(to) === nameArea(from) && describeScaling(from, to);
    if (!scaling) return from;
    const name = `${nameArea(to)}, all rates (${scaling})`;
    scalings.push({ name, from: toMoney(findBaseRate(from)), to: toMoney(findBaseRate(to)) });
    const { prices, tobaccoPrices, familyPrices } = to;
    return { ...from, ...present({ prices, tobaccoPrices, familyPrices }) };
  };
  const scaled = { ...before, ...present({ premiums: before.premiums?.map(scale) }) };
  return scalings.length > 0 && areSamePlans(scaled, after)
    ? scalings
    : [...describeChanges(scaled, after), ...scalings];
}
