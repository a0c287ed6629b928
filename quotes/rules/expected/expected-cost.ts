/** What a household will probably pay for care in a plan, and what it pays in a bad year. Amounts are in cents. */

import { toCents } from '../../../src/plan/money.ts';
import { oncePerPlan, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { QuotePerson } from '../../../src/plan/types.ts';
import { findHouseholdLimit, isNotCovered, type Use } from '../care/care-cost.ts';
import { listUses } from '../care/care-years.ts';
import type { InsulinCap } from '../care/insulin-cap.ts';
import { isPaidByPlan, toDrugUse } from '../drugs/estimate.ts';
import type { HouseholdDrugs } from '../drugs/household-drugs.ts';
import { type ByKind, findAverage, findPercentile, isHighUseAssumed, listChancesReached } from './chances.ts';
import { findFamilyAverage, type MemberYears } from './family-average.ts';
import { type SpreadUse, spreadCare } from './kinds-of-year.ts';
import { findStatedPhases, priceKinds } from './price-kinds.ts';
import { tableServices } from './services.ts';
import { findCostTable } from './table.ts';

/** One year in ten is worse. */
const badYearShare = 0.9;

export interface Estimate {
  readonly average: number;
  /** For each person who enrolls: the cost of covered care in each kind of year, at the level of use that counts. */
  readonly years: readonly MemberYears[];
  /** The full price of the named care that the plan does not cover. */
  readonly uncovered: number;
}

interface Member {
  readonly care: readonly Use[];
  readonly hasKnownCare: boolean;
  readonly isHighUseAssumed: boolean;
  /** For each level of use that may apply. */
  readonly chances: readonly ByKind[];
  /** By the services that pay for the known care, which are the same in most plans. */
  readonly spread: { readonly known: readonly Use[]; readonly uses: readonly SpreadUse[] }[];
}

/** What someone without known care pays, for each number of months, alone and in a family. Most quotes need nothing else. */
const usualYears: WeakMap<PlanCard, ByKind>[] = [];

const listUnpriced = oncePerPlan((plan) =>
  tableServices.filter((service) => findStatedPhases(plan, service) === undefined),
);

export class ExpectedCosts {
  readonly #members: readonly Member[];
  readonly #drugs: HouseholdDrugs;
  readonly #planYear: number;
  readonly #months: number;
  readonly #usualYears: WeakMap<PlanCard, ByKind>;
  readonly #insulinCap: InsulinCap | undefined;

  constructor(
    enrollees: readonly QuotePerson[],
    drugs: HouseholdDrugs,
    planYear: number,
    months: number,
    insulinCap?: InsulinCap,
  ) {
    this.#insulinCap = insulinCap;
    this.#drugs = drugs;
    this.#planYear = planYear;
    this.#months = months;
    const at = 2 * months + (enrollees.length === 1 ? 0 : 1);
    usualYears[at] ??= new WeakMap();
    this.#usualYears = usualYears[at];
    const table = findCostTable(planYear);
    this.#members = enrollees.map((person, enrollee) => {
      const yearly = listKnownCare(person, planYear, insulinCap, 12);
      const count = yearly.reduce((sum, use) => sum + use.count, drugs.countYearlyFills(enrollee));
      return {
        care: months === 12 ? yearly : listKnownCare(person, planYear, insulinCap, months),
        hasKnownCare: count > 0,
        isHighUseAssumed: isHighUseAssumed(person, count),
        chances: listChancesReached(table, person, count),
        spread: [],
      };
    });
  }

  /** Whether someone counts as a heavy user only because of their known care. */
  get assumesHighUse(): boolean {
    return this.#members.some((member) => member.isHighUseAssumed);
  }

  /** Each member has the limits per person, and in each year all together have the family's maximum. */
  estimate(plan: PlanCard): Estimate | undefined {
    const years: MemberYears[] = [];
    let uncovered = 0;
    for (const [enrollee, member] of this.#members.entries()) {
      let year: ByKind | undefined;
      if (member.hasKnownCare) {
        const known = this.#listKnown(plan, enrollee, member);
        uncovered += known.uncovered;
        year = priceKinds(plan, this.#spread(member, known.covered), this.#members.length);
      } else year = this.#priceUsualYear(plan, member);
      if (year === undefined) return undefined;
      years.push({ costs: year, chances: findCostliestChances(year, member.chances) });
    }
    const average = findFamilyAverage(years, this.#findMaximum(plan)) + uncovered;
    return average <= Number.MAX_SAFE_INTEGER ? { average, years, uncovered } : undefined;
  }

  /** In a family's bad year, one member has a bad year, and the others an average one. */
  findBadYear(plan: PlanCard, { years, uncovered }: Estimate): number {
    const share = badYearShare ** (1 / years.length);
    let [sum, mostExtra] = [0, 0];
    for (const [at, { costs, chances }] of years.entries()) {
      const average = findAverage(costs, chances);
      sum += average;
      for (const each of this.#members[at]?.chances ?? [])
        mostExtra = Math.max(mostExtra, findPercentile(costs, each, share) - average);
    }
    return Math.min(sum + mostExtra, this.#findMaximum(plan)) + uncovered;
  }

  /** Returns the services whose price in this plan had to be assumed. */
  listAssumed(plan: PlanCard): readonly string[] {
    let services: readonly string[] = listUnpriced(plan);
    for (const [enrollee, member] of this.#members.entries()) {
      for (const { service, count } of member.hasKnownCare
        ? this.#listKnown(plan, enrollee, member).covered
        : [])
        if (count > 0 && findStatedPhases(plan, service) === undefined && !services.includes(service))
          services = [...services, service];
    }
    return services;
  }

  /** Returns the known care that the plan pays a part of, and the full price of what it does not cover. */
  #listKnown(plan: PlanCard, enrollee: number, { care }: Member): { covered: Use[]; uncovered: number } {
    const covered: Use[] = [];
    let uncovered = 0;
    for (const use of care) {
      if (isNotCovered(plan, use.service)) uncovered += use.count * use.price;
      else covered.push(use);
    }
    for (const drug of this.#drugs.findIn(plan)) {
      if (drug.enrollee !== enrollee) continue;
      const use = toDrugUse(drug, plan, this.#drugs, this.#insulinCap);
      if (isPaidByPlan(use)) covered.push(use);
      else if (!use.isCovered) uncovered += use.count * use.price;
    }
    return { covered, uncovered };
  }

  #spread({ spread }: Member, known: readonly Use[]): readonly SpreadUse[] {
    let found = spread.find((each) => isSameCare(each.known, known));
    if (found === undefined) {
      found = { known, uses: spreadCare(known, this.#planYear, this.#months) };
      spread.push(found);
    }
    return found.uses;
  }

  #priceUsualYear(plan: PlanCard, member: Member): ByKind | undefined {
    const { length } = this.#members;
    const known = this.#usualYears;
    let year = known.get(plan);
    if (year === undefined) {
      year = priceKinds(plan, this.#spread(member, []), length);
      if (year !== undefined) known.set(plan, year);
    }
    return year;
  }

  #findMaximum(plan: PlanCard): number {
    return toCents(findHouseholdLimit(plan, this.#members.length, 'outOfPocketLimit') ?? Infinity);
  }
}

/** Drugs come last, and differ most between plans. */
function isSameCare(one: readonly Use[], other: readonly Use[]): boolean {
  if (one.length !== other.length) return false;
  for (let at = one.length - 1; at >= 0; at--) {
    const [a, b] = [one[at], other[at]];
    if (
      a?.service !== b?.service ||
      a?.price !== b?.price ||
      a?.count !== b?.count ||
      a?.days !== b?.days ||
      a?.cap !== b?.cap
    )
      return false;
  }
  return true;
}

const findCostliestChances = (year: ByKind, levels: readonly ByKind[]): ByKind =>
  levels.reduce((most, each) => (findAverage(year, each) > findAverage(year, most) ? each : most));

/** Someone who is pregnant has a birth, unless her own care already has one. */
function listKnownCare(
  person: QuotePerson,
  planYear: number,
  insulinCap: InsulinCap | undefined,
  months: number,
): Use[] {
  const named = listUses(person, planYear, insulinCap, months);
  const lacksBirth = person.isPregnant && !named.some(({ service }) => service === 'childbirth');
  return lacksBirth ? [...named, ...listUses({ age: person.age, careYear: 'birth' }, planYear)] : named;
}
