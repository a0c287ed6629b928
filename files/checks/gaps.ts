/** What a variant lacks to be quoted, with its tax credit and its yearly cost. */

import { findKind } from '../../src/plan/kind.ts';
import { listCounties } from '../../src/plan/rates/stated-rates.ts';
import type { Plan, Premium } from '../../src/plan/types.ts';
import { nameArea, toArea } from './check-rate-table.ts';
import type { Doubt, EditFinding } from './finding.ts';
import { listSides, type PlanChange } from './plan-change.ts';
import { listNamedRates } from './rate-names.ts';

export function* findGaps(plan: Plan): Generator<Doubt> {
  const { planYear, metalLevel, premiums = [] } = plan;
  // Such a plan is only stored and searched.
  if (planYear === undefined && metalLevel === undefined && premiums.length === 0) return;
  const { isDental, market, metal, variant } = findKind(plan);
  if (planYear === undefined)
    yield { property: 'planYear', text: 'The plan has no year, so no quote shows it. Copy it to a year.' };
  if (premiums.length === 0)
    yield { property: 'premiums', text: 'The plan has no rates, so no quote shows it.' };
  for (const premium of premiums) yield* findRateGaps(premium, !isDental && plan.offeredTo !== 'adults');
  if (plan.planName === undefined) yield { property: 'planName', text: 'The plan has no name.' };
  if (isDental) return;
  if (plan.planCostShares.outOfPocketLimit === undefined)
    yield {
      limit: 'outOfPocketLimit',
      text: 'The plan has no out-of-pocket maximum, so its worst case is unknown.',
    };
  if (!plan.benefits?.length && plan.linkedPlanServices.length === 0)
    yield { property: 'benefits', text: 'The plan has no services, so shoppers cannot see what care costs.' };
  if (market === 'other') return;
  if (plan.state === undefined) yield { property: 'state', text: 'The plan has no state.' };
  if (metalLevel === undefined) yield { property: 'metalLevel', text: 'The plan has no metal level.' };
  if (plan.ehbShare === undefined && market === 'individual' && variant !== '00' && metal !== 'catastrophic')
    yield { property: 'ehbShare', text: 'The plan has no EHB share, which tax credits depend on.' };
}

/**
 * Many companies only store and search their plans. So if a plan has no rates, before or after a change, nothing that it
 * lacks for quotes is a thing to check. `isUnquoted` then takes the place of the finding that it has no rates.
 *
 * @param changes the variants of one plan
 */
export function omitGapsWithoutRates(
  findings: EditFinding[],
  changes: readonly PlanChange[],
): { readonly findings: EditFinding[]; readonly isUnquoted?: boolean } {
  if (changes.flatMap(listSides).some(({ premiums }) => premiums?.length)) return { findings };
  return {
    findings: findings.filter(({ code }) => code !== 'incomplete'),
    isUnquoted: findings.some(({ property }) => property === 'premiums'),
  };
}

function* findRateGaps(premium: Premium, isForAllAges: boolean): Generator<Doubt> {
  const { prices, familyPrices, unknownAges, unknownTobaccoAges } = premium;
  if (listCounties(premium).length === 0)
    yield { ...toArea(premium), text: `${nameArea(premium)} has no counties, so no quote uses its rates.` };
  if (isForAllAges && familyPrices === undefined && prices?.[0] === undefined && !unknownAges?.includes(0))
    yield { ...toArea(premium), rate: 'prices/0', text: `${nameArea(premium)} has no rate for children.` };
  if (unknownAges === undefined && unknownTobaccoAges === undefined) return;
  const [first, ...others] = listNamedRates(premium).filter(({ rate }) => rate === 'unknown');
  if (first === undefined) return;
  const more = others.length === 0 ? '' : ` In all, ${others.length + 1} rates are missing.`;
  yield {
    ...toArea(premium),
    rate: first.key,
    text: `${nameArea(premium)}: the ${first.name} is missing.${more}`,
  };
}
