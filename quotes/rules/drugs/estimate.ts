/** What a drug probably costs in a plan, even if its price, its tier or its coverage is unknown. Amounts are in cents. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { fromCents } from '../../../src/plan/money.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { isNotCovered, type Use } from '../care/care-cost.ts';
import { applyCap, type InsulinCap } from '../care/insulin-cap.ts';
import { findAssumedPrice, findStatedPhases, shareCosts } from '../expected/price-kinds.ts';
import { findFirstMonthCost } from './first-month.ts';
import { type CoveredDrug, type EstimatedDrug, findService, type HouseholdDrugs } from './household-drugs.ts';
import { type PricedYear, priceYear } from './price-year.ts';
import { findSecondGeneric, firstGeneric } from './second-generic.ts';
import type { DrugKind } from './tier-kinds.ts';

/** A year's fills, with all that is unknown assumed. */
export interface DrugUse extends Use {
  readonly isCovered: boolean;
  /** Whether the plan has a benefit of the tier's own name. */
  readonly isServiceKnown: boolean;
}

/** A preventive tier is as free as preventive care, but does not replace it. */
const free = 'free-drugs';

const toService = (kind: DrugKind): string => `${kind}-drugs`;

/** Returns the benefit that a tier probably means, and another that it may mean. */
function guessService(
  drug: CoveredDrug,
  plan: PlanCard,
  drugs: HouseholdDrugs,
): readonly [string, string | undefined] {
  const { kind = drugs.findTypical(drug).kind, other, isSecondGeneric } = drugs.findKind(drug, plan) ?? {};
  const mayBeSecond = kind === 'generic' && (isSecondGeneric || drug.listing?.genericLevel === 'either');
  const second = mayBeSecond ? findSecondGeneric(plan) : undefined;
  return second === undefined ? [toService(kind), other && toService(other)] : [second, firstGeneric];
}

/** A stated price, and a benefit that is filed under the tier's own name, always win. */
export function toDrugUse(
  drug: CoveredDrug,
  plan: PlanCard,
  drugs: HouseholdDrugs,
  cap: InsulinCap | undefined,
): DrugUse {
  const { coverage, listing, fills, isInsulin } = drug;
  const named = listing?.price === 'free' ? free : findService(drug, plan);
  const service = named ?? guessService(drug, plan, drugs)[0];
  return {
    service,
    count: fills,
    price: drug.price ?? drugs.findTypical(drug).price,
    cap: isInsulin ? applyCap(cap, service) : undefined,
    isCovered:
      coverage !== 'not-listed' && !listing?.isRefused && !(named !== undefined && isNotCovered(plan, named)),
    isServiceKnown: named !== undefined,
  };
}

export const isPaidByPlan = ({ isCovered, service }: DrugUse): boolean => isCovered && service !== free;

/** Prices the named care, and the drugs with all that is unknown about them assumed. */
export function estimateYear(
  plan: PlanCard,
  care: readonly (readonly Use[])[],
  drugs: HouseholdDrugs,
  cap: InsulinCap | undefined,
): PricedYear {
  const all = drugs.findIn(plan);
  const guesses = new Map<CoveredDrug, Use>();
  let { benefits } = plan;
  for (const drug of all) {
    const use = toDrugUse(drug, plan, drugs, cap);
    const isPaid = isPaidByPlan(use);
    guesses.set(
      drug,
      isPaid ? use : { ...use, service: 'over-the-counter', count: use.isCovered ? 0 : use.count },
    );
    const assumed = isPaid && !findStatedPhases(plan, use.service) && findAssumedPrice(plan)?.terms;
    if (assumed) benefits = Object.assign(Object.create(null), benefits, { [use.service]: assumed });
  }
  return priceYear(benefits === plan.benefits ? plan : { ...plan, benefits }, care, all, cap, guesses);
}

/**
 * Returns each drug's share of what its person's drugs cost by themselves, so that none looks free because other care has
 * met the deductible.
 */
export function estimateDrugs(
  plan: PlanCard,
  drugs: HouseholdDrugs,
  householdSize: number,
  cap: InsulinCap | undefined,
  months: number,
): (EstimatedDrug | undefined)[] {
  const all = drugs.findIn(plan).map((drug) => ({ drug, use: toDrugUse(drug, plan, drugs, cap) }));
  const price = (uses: readonly DrugUse[]) => {
    const paid = uses.filter(isPaidByPlan);
    const shares = shareCosts(plan, paid, householdSize);
    return uses.map((use) => {
      const cents = isPaidByPlan(use) ? shares[paid.indexOf(use)] : use.isCovered ? 0 : use.count * use.price;
      return cents === undefined ? undefined : Math.round(fromCents(cents));
    });
  };
  // The drugs are in the order of their people.
  return [...groupBy(all, ({ drug }) => drug.enrollee).values()].flatMap((own) => {
    const uses = own.map(({ use }) => use);
    const costs = price(uses);
    const paid = uses.filter(isPaidByPlan);
    return own.map(({ drug, use }, at) => {
      const estimatedCost = costs[at];
      if (estimatedCost === undefined) return undefined;
      const other = use.isServiceKnown ? undefined : guessService(drug, plan, drugs)[1];
      const otherCap = other !== undefined && drug.isInsulin ? applyCap(cap, other) : undefined;
      const estimate: EstimatedDrug['estimate'] = {
        price: fromCents(use.price),
        priceSource:
          drug.price !== undefined
            ? 'request'
            : drugs.findTypical(drug).isSpecial
              ? 'typical-specialty'
              : 'typical',
        service: isPaidByPlan(use) ? use.service : undefined,
        isServiceAssumed: use.isCovered && !use.isServiceKnown,
        otherService: other === free ? undefined : other,
        otherCost:
          other === undefined
            ? undefined
            : price(uses.with(at, { ...use, service: other, cap: otherCap }))[at],
        insulinCap: use.isCovered && use.cap !== undefined ? fromCents(use.cap.cents) : undefined,
      };
      const firstMonthCost = isPaidByPlan(use)
        ? findFirstMonthCost(plan, use, paid, estimatedCost, householdSize, months)
        : undefined;
      return { estimatedCost, firstMonthCost, estimate };
    });
  });
}
