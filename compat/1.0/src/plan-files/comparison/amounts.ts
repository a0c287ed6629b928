/** Measures how far a plan's premiums and expected costs move for a few standard households. */
import { noDrugData } from '../../../../../insurance/rules/drugs/household-drugs.ts';
import { HouseholdCosts } from '../../../../../insurance/rules/quote/household-costs.ts';
import { toHousehold } from '../../../../../insurance/rules/rating/household.ts';
import { priceHousehold, type Rates } from '../../../../../insurance/rules/rating/premium.ts';
import type { PlanCard } from '../../../../../insurance/rules/rating/rate-card.ts';
import type { QuotePerson } from '../../../../../src/plan/types.ts';

export const family: readonly QuotePerson[] = [{ age: 40 }, { age: 38 }, { age: 8 }];

const smoker: readonly QuotePerson[] = [{ age: 60, usesTobacco: true }];

const households: readonly (readonly QuotePerson[])[] = [[{ age: 21 }], [{ age: 40 }], smoker, family];

/** An amount that changes by more than this share has moved far. */
export const farShare = 0.2;

/** An amount that differs, in cents. */
export interface Move {
  readonly from: number;
  readonly to: number;
  /** Where shoppers see it. */
  readonly counties: readonly string[];
}

export const toShare = ({ from, to }: Move): number => Math.abs(to - from) / Math.max(from, 1);

export const listCounties = (all: readonly Rates[]): string[] => [
  ...new Set(all.flatMap(({ counties, zipCodes = {} }) => [...counties, ...Object.keys(zipCodes)])),
];

const rated = households.map((people) => toHousehold(people));

/** Returns the former and the new rates of the rating areas and periods that both plans have. */
function pairRates(before: PlanCard, after: PlanCard): (readonly [Rates, Rates])[] {
  return after.rates.flatMap((rates) => {
    const { ratingArea, validFrom } = rates;
    const inArea = before.rates.filter((each) => each.ratingArea === ratingArea);
    const former = inArea.find((each) => each.validFrom === validFrom) ?? inArea[0];
    return former === undefined ? [] : [[former, rates] as const];
  });
}

export function listPremiumMoves(before: PlanCard, after: PlanCard): Move[] {
  return pairRates(before, after).flatMap(([former, rates]) => {
    const counties = listCounties([rates]);
    return rated.flatMap((household) => {
      const [from, to] = [priceHousehold(former, household), priceHousehold(rates, household)];
      return typeof from === 'number' && typeof to === 'number' && from !== to ? { from, to, counties } : [];
    });
  });
}

const [withTobacco, withoutTobacco] = [toHousehold(smoker), toHousehold([{ age: 60 }])];

/** Whether a tobacco user's premium moves far from that of others of the same age. */
export function movesSurcharge(before: PlanCard, after: PlanCard): boolean {
  const toFactor = (rates: Rates) =>
    Number(priceHousehold(rates, withTobacco)) / Number(priceHousehold(rates, withoutTobacco));
  return pairRates(before, after).some(
    ([former, rates]) => Math.abs(toFactor(rates) / toFactor(former) - 1) > farShare,
  );
}

/** Returns a function that compares the expected yearly cost of care, without premiums. */
export function measureCare(state: string, planYear: number): (before: PlanCard, after: PlanCard) => Move[] {
  const market = { county: '', planYear, cards: [], declared: undefined };
  const models = households.map((members) => {
    const people = [...members];
    return new HouseholdCosts({ people, include: ['expectedCost'] }, people, market, state, noDrugData)
      .expected;
  });
  return (before, after) => {
    const counties = listCounties(after.rates);
    return models.flatMap((model) => {
      const [from, to] = [before, after].map((plan) => model?.estimate(plan)?.average);
      return from !== undefined && to !== undefined && from !== to ? { from, to, counties } : [];
    });
  };
}
