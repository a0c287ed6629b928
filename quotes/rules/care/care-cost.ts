/** What a household pays for a year of care in a plan's first network tier. Amounts are in cents. */

import { takeShare, toCents } from '../../../src/plan/money.ts';
import type { Limit, Limits, PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { InsulinCap } from './insulin-cap.ts';
import { chargeCopay, findTariff, notCovered, type Phase, type Tariff } from './tariff.ts';

/** One person's use of one service, `count` times in a row. In a short year, the last may be a part of one. */
export interface Use {
  readonly service: string;
  readonly count: number;
  /** Of one stay, if it is known. */
  readonly days?: number | undefined;
  /** The allowed amount of one visit, stay or prescription. */
  readonly price: number;
  /** Limits what the member pays for each, even before the deductible. */
  readonly cap?: InsulinCap | undefined;
}

export interface CareCost {
  deductible: number;
  copay: number;
  coinsurance: number;
  /** For care that the plan excludes, or beyond its visit limit. */
  notCovered: number;
}

export const sumCareCost = ({ deductible, copay, coinsurance, notCovered }: CareCost): number =>
  deductible + copay + coinsurance + notCovered;

/** A separate drug deductible applies to these. A `medical-service-drug` is given by a doctor, and paid like the visit. */
export const isDrug = (code: string): boolean => /(^|-)drugs(-|$)/.test(code);

const findTerms = ({ benefits }: Pick<PlanCard, 'benefits'>, service: string) =>
  service === 'over-the-counter' ? notCovered : benefits[service];

export const isNotCovered = (plan: Pick<PlanCard, 'benefits'>, service: string): boolean =>
  findTerms(plan, service)?.covered === false;

/** What is left of a deductible or an out-of-pocket maximum, for the family and for the person whose turn it is. */
class Balance {
  readonly #perPerson: number;
  #family: number;
  #person = 0;

  constructor(perPerson = Infinity, family = Infinity) {
    this.#perPerson = toCents(perPerson);
    this.#family = toCents(family);
  }

  get left(): number {
    return Math.min(this.#person, this.#family);
  }

  nextPerson(): void {
    this.#person = this.#perPerson;
  }

  pay(amount: number): void {
    this.#person -= amount;
    this.#family -= amount;
  }
}

/** Returns the amounts that apply to each person and, for more than one, to all together. In dollars, as stored. */
export function findLimits(limits: Limits, householdSize: number, name: Limit) {
  if (householdSize === 1) return { perPerson: limits[name], family: undefined };
  const [family, perPerson] = familyNames[name];
  return { perPerson: limits[perPerson] ?? limits[name], family: limits[family] };
}

/** Returns the amount for the household as a whole, in dollars; undefined if the plan states none. */
export function findHouseholdLimit({ limits }: PlanCard, size: number, name: Limit) {
  const { perPerson, family } = findLimits(limits, size, name);
  return size === 1 ? perPerson : family;
}

const familyNames = {
  deductible: ['familyDeductible', 'familyDeductiblePerPerson'],
  drugDeductible: ['familyDrugDeductible', 'familyDrugDeductiblePerPerson'],
  outOfPocketLimit: ['familyOutOfPocketLimit', 'familyOutOfPocketLimitPerPerson'],
} as const;

/** Pays for a household's care in the order given, one person after the other. */
export class CareLedger {
  readonly cost: CareCost = { deductible: 0, copay: 0, coinsurance: 0, notCovered: 0 };
  readonly #plan: Pick<PlanCard, 'benefits'>;
  readonly #medical: Balance;
  readonly #drugs: Balance;
  readonly #outOfPocket: Balance;
  /** The person's visits so far, for the few services whose terms depend on that. */
  #visits: Map<string, number> | undefined;
  /** What the person has paid under a cap for all insulins together, and for how many months. */
  #capped = { paid: 0, months: 0 };

  constructor(plan: Pick<PlanCard, 'limits' | 'benefits'>, householdSize: number) {
    const { limits } = plan;
    const open = (name: Limit) => {
      const { perPerson, family } = findLimits(limits, householdSize, name);
      return new Balance(perPerson, family);
    };
    this.#plan = plan;
    this.#medical = open('deductible');
    this.#drugs = limits.drugDeductible === undefined ? this.#medical : open('drugDeductible');
    this.#outOfPocket = open('outOfPocketLimit');
  }

  nextPerson(): void {
    this.#medical.nextPerson();
    this.#drugs.nextPerson();
    this.#outOfPocket.nextPerson();
    this.#visits = undefined;
    this.#capped = { paid: 0, months: 0 };
  }

  /** Whether the plan says what a service costs. */
  hasTerms(service: string): boolean {
    return this.#findTariff(service) !== undefined;
  }

  /** Returns false, and adds nothing, if the plan does not say what the service costs. */
  add(use: Use): boolean {
    const { service } = use;
    const tariff = this.#findTariff(service);
    if (tariff === undefined) return false;
    const deductible = this.#findDeductible(service);
    const maximum = this.#findMaximum(tariff);
    const isCounted = tariff.phases.length > 1;
    let done = isCounted ? (this.#visits?.get(service) ?? 0) : 0;
    const end = done + use.count;
    const maxCost = this.#findMaxCost(use);
    const before = use.cap?.isPerPerson ? sumCareCost(this.cost) : undefined;
    for (const phase of tariff.phases) {
      const until = Math.min(phase.until, end);
      while (done < until) done += pay(this.cost, phase, use, maxCost, until - done, deductible, maximum);
    }
    if (before !== undefined) {
      const { paid, months } = this.#capped;
      this.#capped = { paid: paid + sumCareCost(this.cost) - before, months: Math.max(months, use.count) };
    }
    if (isCounted) this.#visits = (this.#visits ?? new Map()).set(service, end);
    return true;
  }

  /** Returns the copay if the next `count` uses cost no more than that, whatever their price. */
  findPlainCopay(service: string, count: number): number | undefined {
    const tariff = this.#findTariff(service);
    // The last use has the worst terms.
    const end = (this.#visits?.get(service) ?? 0) + count;
    const phase = tariff?.phases.find(({ until }) => end <= until);
    if (tariff === undefined || !phase?.isCovered) return undefined;
    const hasDeductible = phase.hasDeductible && this.#findDeductible(service).left > 0;
    const isPlain = this.#findMaximum(tariff)?.left === 0 || !(hasDeductible || phase.coinsurance);
    return isPlain ? tariff.copay : undefined;
  }

  #findMaxCost({ cap, count }: Use): number {
    if (!cap?.isPerPerson) return cap?.cents ?? Infinity;
    const left = cap.cents * Math.max(this.#capped.months, count) - this.#capped.paid;
    return Math.max(0, Math.min(cap.cents, Math.floor(left / count)));
  }

  #findTariff(service: string): Tariff | undefined {
    const benefit = findTerms(this.#plan, service);
    return benefit && findTariff(benefit);
  }

  #findDeductible(service: string): Balance {
    return this.#drugs !== this.#medical && isDrug(service) ? this.#drugs : this.#medical;
  }

  #findMaximum(tariff: Tariff): Balance | undefined {
    return tariff.countsTowardMaximum ? this.#outOfPocket : undefined;
  }
}

/**
 * Pays for the next visit, and for up to `most` visits in all while they cost the same, so that the work does not grow
 * with `count`. Returns how many it has paid for.
 */
function pay(
  cost: CareCost,
  phase: Phase,
  use: Use,
  maxCost: number,
  most: number,
  deductible: Balance,
  maximum: Balance | undefined,
): number {
  const { price } = use;
  if (!phase.isCovered) {
    cost.notCovered += Math.round(most * price);
    return most;
  }
  const copay = chargeCopay(phase, use.days ?? 1);
  const untilMaximum = maximum?.left ?? Infinity;
  const cap = Math.min(price, maxCost, untilMaximum);
  const copayFirst = phase.isCopayFirst ? Math.min(copay, cap) : 0;
  const toDeductible = phase.hasDeductible ? Math.min(deductible.left, cap - copayFirst) : 0;
  const toCopay = Math.min(copay, cap - toDeductible);
  const fixed = toDeductible + toCopay;
  const toCoinsurance = Math.min(
    takeShare(price - fixed, phase.coinsurance),
    phase.maxCoinsurance,
    cap - fixed,
  );
  const total = fixed + toCoinsurance;

  const times = Math.min(most, countTimes(toDeductible, deductible.left), countTimes(total, untilMaximum));
  const paidToDeductible = Math.round(times * toDeductible);
  const paidFixed = Math.round(times * fixed);
  const paid = Math.round(times * total);
  deductible.pay(paidToDeductible);
  maximum?.pay(paid);
  cost.deductible += paidToDeductible;
  cost.copay += paidFixed - paidToDeductible;
  cost.coinsurance += paid - paidFixed;
  return times;
}

const countTimes = (amount: number, left: number): number =>
  amount === 0 ? Infinity : Math.floor(left / amount);
