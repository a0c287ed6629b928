/** A benefit's terms in a form that is quick to price. Amounts are in cents. */
import { toCents } from '../../../src/plan/money.ts';
import { type BenefitTerms, noCharge } from '../../../src/plan/rating/rate-card.ts';

/** The terms of a person's visits from the end of the phase before. */
export interface Phase {
  /** The number of visits at which the phase ends. */
  readonly until: number;
  readonly isCovered: boolean;
  readonly hasDeductible: boolean;
  /** Whether the copay comes before the deductible. */
  readonly isCopayFirst: boolean;
  readonly copay: number;
  /** For how many days of a stay the copay is charged. */
  readonly maxCopayDays: number;
  readonly coinsurance: number;
  readonly maxCoinsurance: number;
}

export interface Tariff {
  /** The last one never ends. */
  readonly phases: readonly Phase[];
  /** The phases as they would be without a limit on visits. */
  readonly unlimitedPhases: readonly Phase[];
  /** The benefit's own, whatever the phase. */
  readonly copay: number;
  readonly countsTowardMaximum: boolean;
}

export const notCovered: BenefitTerms = { covered: false };

const tariffs = new WeakMap<BenefitTerms, Tariff>();

/** Returns undefined if the terms do not say what the service costs. */
export function findTariff(benefit: BenefitTerms): Tariff | undefined {
  let tariff = tariffs.get(benefit);
  if (tariff === undefined && hasPrice(benefit)) {
    const phases = listPhases(benefit);
    tariff = {
      phases,
      unlimitedPhases: benefit.limit === undefined ? phases : listPhases({ ...benefit, limit: undefined }),
      copay: toCents(benefit.copay ?? 0),
      countsTowardMaximum: !benefit.isExcludedFromOutOfPocketLimit,
    };
    tariffs.set(benefit, tariff);
  }
  return tariff;
}

/** Returns the copay for one visit, fill, or stay of this many days. */
export const chargeCopay = ({ copay, maxCopayDays }: Phase, days: number): number =>
  copay * Math.min(days, maxCopayDays);

function hasPrice({ covered, copay, coinsurance, deductibleApplies, copayVisits }: BenefitTerms): boolean {
  if (!covered) return true;
  if (deductibleApplies === undefined) return false;
  return copay !== undefined || (coinsurance !== undefined && copayVisits === undefined);
}

function listPhases(benefit: BenefitTerms): Phase[] {
  const { limit, freeVisits = 0, copayVisits, copay = 0, coinsurance, deductibleApplies } = benefit;
  const isLimited = limit?.unit === 'visit' && (limit.period === 'year' || limit.period === 'benefit period');
  const covered = benefit.covered ? (isLimited ? Math.floor(limit.quantity) : Infinity) : 0;
  const phases = [toPhase(noCharge, Math.min(freeVisits, covered))];
  if (copayVisits === undefined) phases.push(toPhase(benefit, covered));
  else {
    phases.push(toPhase({ ...noCharge, copay }, Math.min(freeVisits + copayVisits, covered)));
    // A copay that is not filed as "after deductible" was for the first visits, and coinsurance now takes its place.
    const keepsCopay = deductibleApplies === 'first' || coinsurance === undefined;
    phases.push(toPhase({ ...benefit, deductibleApplies: 'first', copay: keepsCopay ? copay : 0 }, covered));
  }
  phases.push(toPhase(notCovered, Infinity));
  return phases.filter(({ until }, at) => until > (phases[at - 1]?.until ?? 0));
}

const toPhase = (terms: BenefitTerms, until: number): Phase => ({
  until,
  isCovered: terms.covered,
  hasDeductible: terms.deductibleApplies !== 'no',
  isCopayFirst: terms.deductibleApplies !== 'first',
  copay: toCents(terms.copay ?? 0),
  maxCopayDays: terms.per === 'day' ? (terms.maxCopayDays ?? Infinity) : 1,
  coinsurance: terms.coinsurance ?? 0,
  maxCoinsurance: toCents(terms.maxCoinsurance ?? Infinity),
});
