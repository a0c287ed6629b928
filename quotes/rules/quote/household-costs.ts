/** What one household's care costs in each plan. Sorting, picking and showing a plan share one result. In cents. */

import type { Market } from '../../../src/plan/rating/market.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import type { Use } from '../care/care-cost.ts';
import { listCare, listUses } from '../care/care-years.ts';
import type { InsulinCap } from '../care/insulin-cap.ts';
import { countMonths } from '../care/months.ts';
import { estimateYear, toDrugUse } from '../drugs/estimate.ts';
import { type DrugData, HouseholdDrugs } from '../drugs/household-drugs.ts';
import { findInsulinCap } from '../drugs/insulin-law.ts';
import { type PricedYear, priceYear } from '../drugs/price-year.ts';
import { type Estimate, ExpectedCosts } from '../expected/expected-cost.ts';

const wantsExpectedCost = ({ sort, include = [] }: QuoteRequest): boolean =>
  sort === 'expectedYearlyCost' || include.includes('expectedCost');

export class HouseholdCosts {
  /** How many people enroll. */
  readonly size: number;
  readonly months: number;
  readonly hasCare: boolean;
  readonly drugs: HouseholdDrugs;
  readonly usesInsulin: boolean;
  readonly insulinCap: InsulinCap | undefined;
  /** Undefined unless the request asks for it. */
  readonly expected: ExpectedCosts | undefined;
  readonly #care: readonly (readonly Use[])[];
  readonly #years = new Map<PlanCard, PricedYear>();
  readonly #estimatedYears = new Map<PlanCard, PricedYear>();
  readonly #estimates = new Map<PlanCard, Estimate | undefined>();

  constructor(
    request: QuoteRequest,
    enrollees: readonly QuotePerson[],
    market: Market,
    state: string,
    drugData: DrugData,
  ) {
    const { planYear } = market;
    const cap = findInsulinCap(state, planYear);
    const months = countMonths(request);
    this.months = months;
    this.size = enrollees.length;
    this.insulinCap = cap;
    this.#care = enrollees.map((person) => listUses(person, planYear, cap, months));
    this.drugs = new HouseholdDrugs(request.people, enrollees, drugData, market, months);
    this.hasCare = !this.drugs.isEmpty || this.#care.some((uses) => uses.length > 0);
    this.usesInsulin =
      this.drugs.hasInsulin ||
      enrollees.some((person) => listCare(person, planYear).some(({ service }) => service === 'insulin'));
    this.expected = wantsExpectedCost(request)
      ? new ExpectedCosts(enrollees, this.drugs, planYear, months, cap)
      : undefined;
  }

  /** Prices exactly the care that the request names. */
  priceYear(plan: PlanCard): PricedYear {
    const year =
      this.#years.get(plan) ?? priceYear(plan, this.#care, this.drugs.findIn(plan), this.insulinCap);
    this.#years.set(plan, year);
    return year;
  }

  /** Returns the exact year or, if only drugs leave it unknown, an estimate. Returns undefined if there is neither. */
  completeYear(plan: PlanCard): PricedYear | undefined {
    const exact = this.priceYear(plan);
    if (exact.isComplete) return exact;
    if (exact.unknownService !== undefined) return undefined;
    const year =
      this.#estimatedYears.get(plan) ?? estimateYear(plan, this.#care, this.drugs, this.insulinCap);
    this.#estimatedYears.set(plan, year);
    return year.isComplete ? year : undefined;
  }

  /** Returns the full price of the named care and drugs that a plan does not cover. A drug without a price has its typical one. */
  findUncovered(plan: PlanCard): number {
    if (!this.hasCare) return 0;
    const { cost, drugCosts } = this.priceYear(plan);
    return this.drugs.findIn(plan).reduce((sum, drug, at) => {
      if (typeof drugCosts[at] === 'number') return sum;
      const { isCovered, count, price } = toDrugUse(drug, plan, this.drugs, this.insulinCap);
      return isCovered ? sum : sum + Math.round(count * price);
    }, cost.notCovered);
  }

  estimate(plan: PlanCard): Estimate | undefined {
    const estimate = this.#estimates.get(plan) ?? this.expected?.estimate(plan);
    this.#estimates.set(plan, estimate);
    return estimate;
  }
}
