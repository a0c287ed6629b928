/** Finds which of a plan's new values are confirmed by CMS's landscape file, its list of plans and prices by county. */

import type { MarketName } from '../../files/plans/declarations.ts';
import { getOrAdd } from '../../src/lib/get-or-add.ts';
import { splitVariant, toShownId } from '../../src/plan/id.ts';
import type { DeclaredPlans } from '../../src/plan/rating/declaration.ts';
import { type Household, toHousehold } from '../../src/plan/rating/household.ts';
import { priceHousehold, type Rates } from '../../src/plan/rating/premium.ts';
import type { PlanCard } from '../../src/plan/rating/rate-card.ts';
import type { LimitColumn, ValueColumn } from '../plan-files/landscape/columns.ts';
import { compareLimits, compareShares } from '../plan-files/landscape/compare-values.ts';
import type { Landscape, LandscapePlan } from '../plan-files/landscape/landscape.ts';

type Counties = readonly string[];

export interface Evidence {
  /** Returns the households whose premiums in the landscape file match those calculated from `rates`. */
  listHouseholds(plan: PlanCard, counties: Counties, rates: Rates): readonly Household[];
  hasLimit(plan: PlanCard, counties: Counties, limit: Pick<LimitColumn, 'name' | 'whom'>): boolean;
  hasShare(plan: PlanCard, counties: Counties): boolean;
  /** Whether the file shows that the plan is not sold in a county. */
  omits(plan: PlanCard, county: string): boolean;
}

interface ListedRow {
  readonly columns: readonly ValueColumn[];
  readonly offer: LandscapePlan;
}

const canBeListed = ({ kind }: PlanCard): boolean => kind.market === 'individual' && !kind.isDental;

/** A value is confirmed if the plan's own row has it. A blank cell or a missing column confirms nothing. */
export function fromLandscapes(
  landscapes: readonly Landscape[],
  { state, planYear }: Omit<MarketName, 'org'>,
): Evidence {
  const byCounty = new Map<string, ListedRow[]>();
  for (const { states, columns, hasOnlyAreas } of landscapes) {
    if (hasOnlyAreas) continue;
    for (const [county, { offers }] of states.get(state) ?? [])
      for (const offer of offers)
        if (!offer.isDental && (offer.planYear ?? planYear) === planYear)
          getOrAdd(byCounty, county, () => []).push({ columns, offer });
  }
  function findRow(plan: PlanCard, counties: Counties, fits: (row: ListedRow) => boolean) {
    const id = splitVariant(toShownId(plan.objectId)).standardId;
    for (const county of canBeListed(plan) ? counties : []) {
      const row = byCounty.get(county)?.find((each) => each.offer.id === id && fits(each));
      if (row !== undefined) return row;
    }
    return undefined;
  }
  return {
    listHouseholds(plan, counties, rates) {
      const row = findRow(plan, counties, (each) => listAgreeing(each, rates).length > 0);
      return row === undefined ? [] : listAgreeing(row, rates);
    },
    hasLimit(plan, counties, { name, whom }) {
      // The file has no columns for a plan's off-exchange version (00) or its limited cost-sharing version (03). Both
      // have the amounts of the standard version (01).
      const { variant: own = '01' } = plan.kind;
      const variant = own === '00' || own === '03' ? '01' : own;
      const isWanted = (column: LimitColumn) => column.name === name && column.whom === whom;
      const agrees = ({ columns, offer }: ListedRow) =>
        compareLimits(columns, offer, new Map([[variant, plan]]), true, isWanted).agreeing > 0;
      return findRow(plan, counties, agrees) !== undefined;
    },
    hasShare(plan, counties) {
      const agrees = ({ columns, offer }: ListedRow) => compareShares(columns, offer, [plan]).agreeing > 0;
      return findRow(plan, counties, agrees) !== undefined;
    },
    omits: (plan, county) =>
      canBeListed(plan) && byCounty.has(county) && findRow(plan, [county], () => true) === undefined,
  };
}

/** Returns the households whose premiums in the row match `rates`; none if any differs by more than rounding. */
function listAgreeing({ columns, offer }: ListedRow, rates: Rates): Household[] {
  const households: Household[] = [];
  for (const [at, column] of columns.entries()) {
    const theirs = offer.values[at] ?? 0;
    if (column.kind !== 'premium' || theirs <= 0) continue;
    const ours = priceHousehold(rates, column.household);
    if (typeof ours !== 'number') continue;
    if (Math.abs(ours - theirs) > column.household.size) return [];
    households.push(column.household);
  }
  return households;
}

/** Returns what the landscape file said about a county. */
export const findCheck = ({ sources = [] }: DeclaredPlans, county: string) =>
  sources.find(({ counties }) => counties?.includes(county) ?? true)?.source.landscape;

const usualHouseholds = [14, 18, 21, 27, 30, 40, 50, 60].map((age) => toHousehold([{ age }]));

/**
 * Derives evidence from a stored market, which records only whether each county agreed with the landscape file.
 * Agreement is taken to confirm deductibles, maximums, and the premiums at the ages that the file lists. It does not
 * confirm the share of the premium for essential health benefits (EHB), because editing that share leaves the recorded
 * result in place.
 */
export function fromDeclaration(declared: DeclaredPlans): Evidence {
  const agrees = (plan: PlanCard, counties: Counties) =>
    canBeListed(plan) && counties.every((county) => findCheck(declared, county) === 'agrees');
  return {
    listHouseholds: (plan, counties) => (agrees(plan, counties) ? usualHouseholds : []),
    hasLimit: agrees,
    hasShare: () => false,
    omits: (plan, county) => agrees(plan, [county]),
  };
}
