/** Merges the rates of a file with a plan's stored ones. */
import type { Premium } from '../types.ts';
import { matchRates, type RatedPlan } from './match-rates.ts';
import { byPeriod, nameRates } from './rate-periods.ts';
import { hasPlaces } from './rate-places.ts';
import { applyRates, type MergeRules, type RateFault, type StatedRates } from './stated-rates.ts';

export interface MergedRates<Stated> {
  readonly premiums: Premium[];
  /** Names of stored rates and counties that stay although the file lacks them. */
  readonly missing: readonly string[];
  readonly faults: readonly (RateFault & { readonly rates: Stated })[];
}

export function mergeRates<Stated extends StatedRates>(
  plan: RatedPlan,
  stated: readonly Stated[],
  rules: MergeRules,
): MergedRates<Stated> {
  const missing: string[] = [];
  const faults: (RateFault & { rates: Stated })[] = [];
  const { entries, hasNew } = matchRates(plan, stated, {
    preview(base, rates) {
      const { premium, lacking } = applyRates(base, rates, rules);
      return { premium, isPartial: lacking.length > 0 };
    },
    apply(base, rates, isNew) {
      const { premium, lacking, faults: doubts } = applyRates(base, rates, rules);
      for (const fault of doubts) faults.push({ ...fault, rates });
      if (isNew && !hasPlaces(premium))
        faults.push({
          rates,
          column: 'counties',
          value: '',
          problem: 'is missing, so these rates apply nowhere',
        });
      if (lacking.length > 0) missing.push(`${nameRates(premium)} (${lacking.join(', ')})`);
      return premium;
    },
    refuse(rates, problem) {
      faults.push({ rates, column: 'ratingArea', value: String(rates.ratingArea), problem });
    },
  });
  if (hasNew) entries.sort((a, b) => byPeriod(a.premium, b.premium));
  const kept = entries.filter(({ rates }) => rates !== undefined || !rules.removesMissing);
  for (const { premium, rates } of kept) if (rates === undefined) missing.push(nameRates(premium));
  return { premiums: kept.map(({ premium }) => premium), missing, faults };
}
