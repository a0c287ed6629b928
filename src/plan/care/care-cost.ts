/** What a household pays for a year of care in a plan's first network tier. Amounts are in cents. */
import { takeShare, toCents } from '../money.ts';
import type { BenefitTerms, Limits, PlanCard } from '../rating/rate-card.ts';

/** One person's use of one service, `count` times in a row. */
export interface Use {
  readonly service: string;
  readonly count: number;
  /** Of one stay. */
  readonly days: number;
  /** The allowed amount of one visit, stay or prescription. */
  readonly price: number;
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

const notCovered: BenefitTerms = { covered: false };
const noCharge: BenefitTerms = { covered: true, copay: 0, deductibleApplies: 'no' };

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
export function findLimits(
  limits: Limits,
  householdSize: number,
  name: 'deductible' | 'drugDeductible' | 'outOfPocketLimit',
) {
  if (householdSize === 1) return { perPerson: limits[name], family: undefined };
  const [family, perPerson] = familyNames[name];
  return { perPerson: limits[perPerson] ?? limits[name], family: limits[family] };
}

/** Returns the amount for the household as a whole, in dollars; undefined if the plan states none. */
export function findHouseholdLimit({ limits }: PlanCard, size: number, name: keyof typeof familyNames) {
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
  readonly #benefits: PlanCard['benefits'];
  readonly #medical: Balance;
  readonly #drugs: Balance;
  readonly #outOfPocket: Balance;
  #visits = new Map<string, number>();

  constructor({ limits, benefits }: Pick<PlanCard, 'limits' | 'benefits'>, householdSize: number) {
    const open = (name: keyof typeof familyNames) => {
      const { perPerson, family } = findLimits(limits, householdSize, name);
      return new Balance(perPerson, family);
    };
    this.#benefits = benefits;
    this.#medical = open('deductible');
    this.#drugs = limits.drugDeductible === undefined ? this.#medical : open('drugDeductible');
    this.#outOfPocket = open('outOfPocketLimit');
  }

  nextPerson(): void {
    for (const balance of [this.#medical, this.#drugs, this.#outOfPocket]) balance.nextPerson();
    this.#visits = new Map();
  }

  /** Whether the plan says what a service costs. */
  hasTerms(service: string): boolean {
    return this.#findBenefit(service) !== undefined;
  }

  /** Returns false, and adds nothing, if the plan does not say what the service costs. */
  add(use: Use): boolean {
    const { service } = use;
    const benefit = this.#findBenefit(service);
    if (benefit === undefined) return false;
    const [deductible, maximum] = [this.#findDeductible(service), this.#findMaximum(benefit)];
    let done = this.#visits.get(service) ?? 0;
    const end = done + use.count;
    while (done < end) {
      const { terms, until } = findPhase(benefit, done);
      done += pay(this.cost, terms, use, Math.min(until, end) - done, deductible, maximum);
    }
    this.#visits.set(service, end);
    return true;
  }

  /** Returns the copay if the next `count` uses cost no more than that, whatever their price. */
  findPlainCopay(service: string, count: number): number | undefined {
    const benefit = this.#findBenefit(service);
    if (benefit === undefined) return undefined;
    // The last use has the worst terms.
    const { terms } = findPhase(benefit, (this.#visits.get(service) ?? 0) + count - 1);
    const hasDeductible = terms.deductibleApplies !== 'no' && this.#findDeductible(service).left > 0;
    const isPlain = this.#findMaximum(benefit)?.left === 0 || !(hasDeductible || terms.coinsurance);
    return terms.covered && isPlain ? toCents(benefit.copay ?? 0) : undefined;
  }

  #findBenefit(service: string): BenefitTerms | undefined {
    const benefit = service === 'over-the-counter' ? notCovered : this.#benefits[service];
    return benefit !== undefined && hasPrice(benefit) ? benefit : undefined;
  }

  #findDeductible(service: string): Balance {
    return this.#drugs !== this.#medical && isDrug(service) ? this.#drugs : this.#medical;
  }

  #findMaximum(benefit: BenefitTerms): Balance | undefined {
    return benefit.isExcludedFromOutOfPocketLimit ? undefined : this.#outOfPocket;
  }
}

/**
 * If the plan does not say what a service costs, returns that service instead.
 *
 * @param care one list for each person who enrolls, even if it is empty
 */
export function priceCare(
  plan: Pick<PlanCard, 'limits' | 'benefits'>,
  care: readonly (readonly Use[])[],
): CareCost | { readonly unknownService: string } {
  const ledger = new CareLedger(plan, care.length);
  for (const uses of care) {
    ledger.nextPerson();
    for (const use of uses) if (!ledger.add(use)) return { unknownService: use.service };
  }
  return ledger.cost;
}

function hasPrice({ covered, copay, coinsurance, deductibleApplies, copayVisits }: BenefitTerms): boolean {
  if (!covered) return true;
  if (deductibleApplies === undefined) return false;
  return copay !== undefined || (coinsurance !== undefined && copayVisits === undefined);
}

/** Returns the terms for a person who has had `done` visits, and up to which visit they hold. */
function findPhase(benefit: BenefitTerms, done: number): { terms: BenefitTerms; until: number } {
  const { limit, freeVisits = 0, copayVisits, copay = 0, coinsurance, deductibleApplies } = benefit;
  const isLimited = limit?.unit === 'visit' && (limit.period === 'year' || limit.period === 'benefit period');
  const covered = isLimited ? Math.floor(limit.quantity) : Infinity;
  if (!benefit.covered || done >= covered) return { terms: notCovered, until: Infinity };
  if (done < freeVisits) return { terms: noCharge, until: Math.min(freeVisits, covered) };
  if (copayVisits === undefined) return { terms: benefit, until: covered };
  if (done < freeVisits + copayVisits) {
    return { terms: { ...noCharge, copay }, until: Math.min(freeVisits + copayVisits, covered) };
  }
  // A copay that is not filed as "after deductible" was for the first visits, and coinsurance now takes its place.
  const keepsCopay = deductibleApplies === 'first' || coinsurance === undefined;
  return { terms: { ...benefit, deductibleApplies: 'first', copay: keepsCopay ? copay : 0 }, until: covered };
}

/**
 * Pays for the next visit, and for up to `most` visits in all while they cost the same, so that the work does not grow
 * with `count`. Returns how many it has paid for.
 */
function pay(
  cost: CareCost,
  terms: BenefitTerms,
  use: Use,
  most: number,
  deductible: Balance,
  maximum: Balance | undefined,
): number {
  const { price } = use;
  if (!terms.covered) {
    cost.notCovered += most * price;
    return most;
  }
  const { deductibleApplies, coinsurance = 0, maxCopayDays = Infinity, maxCoinsurance = Infinity } = terms;
  const copay = toCents(terms.copay ?? 0) * (terms.per === 'day' ? Math.min(use.days, maxCopayDays) : 1);
  const untilMaximum = maximum?.left ?? Infinity;
  const cap = Math.min(price, untilMaximum);
  const copayFirst = deductibleApplies === 'first' ? 0 : Math.min(copay, cap);
  const toDeductible = deductibleApplies === 'no' ? 0 : Math.min(deductible.left, cap - copayFirst);
  const toCopay = Math.min(copay, cap - toDeductible);
  const fixed = toDeductible + toCopay;
  const toCoinsurance = Math.min(takeShare(price - fixed, coinsurance), toCents(maxCoinsurance), cap - fixed);
  const total = fixed + toCoinsurance;

  const times = Math.min(most, countTimes(toDeductible, deductible.left), countTimes(total, untilMaximum));
  deductible.pay(times * toDeductible);
  maximum?.pay(times * total);
  cost.deductible += times * toDeductible;
  cost.copay += times * toCopay;
  cost.coinsurance += times * toCoinsurance;
  return times;
}

const countTimes = (amount: number, left: number): number =>
  amount === 0 ? Infinity : Math.floor(left / amount);
