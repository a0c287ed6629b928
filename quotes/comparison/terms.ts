/**
 * Measures changes in a plan's terms, such as deductibles and copays, and their effect on the expected cost of care.
 */

import { highCopays } from '../../files/checks/check-amounts.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { BenefitTerms, PlanCard } from '../../src/plan/rating/rate-card.ts';
import type { QuotePerson } from '../../src/plan/types.ts';
import { findLimits } from '../rules/care/care-cost.ts';
import { noDrugData } from '../rules/drugs/household-drugs.ts';
import { HouseholdCosts } from '../rules/quote/household-costs.ts';
import type { Evidence } from './evidence.ts';
import type { Move } from './moves.ts';

export const family: readonly QuotePerson[] = [{ age: 40 }, { age: 38 }, { age: 8 }];

const households = [[{ age: 21 }], [{ age: 40 }], [{ age: 60, usesTobacco: true }], family];

/** A change of one term, in the units that the plan stores, such as dollars rather than cents. */
export interface TermMove extends Move {
  /** Such as `benefits.copay`. */
  readonly field: string;
}

const limits = [
  ['deductible', 'familyDeductible'],
  ['drugDeductible', 'familyDrugDeductible'],
  ['outOfPocketLimit', 'familyOutOfPocketLimit'],
] as const;

/**
 * Whether a price begins with a percentage of three or more digits. Such a coinsurance is found by its text, because a
 * value above 100% is not stored as a number.
 */
const isOutOfRange = ({ text = '' }: BenefitTerms): boolean => /^\d{3,}(?:\.\d+)?%/.test(text);

/** Returns the changes of existing amounts, however small, that `evidence` does not confirm. */
export function listTermMoves(before: PlanCard, after: PlanCard, evidence: Evidence): TermMove[] {
  const counties = listSoldCounties({ premiums: after.rates });
  const moves: TermMove[] = [];
  function compare(
    field: string,
    from: number | undefined,
    to: number | undefined,
    isConfirmed: () => boolean,
  ): void {
    if (from !== undefined && from !== to && !isConfirmed()) moves.push({ field, from, to, counties });
  }

  compare('ehbShare', before.ehbShare, after.ehbShare, () => evidence.hasShare(after, counties));
  for (const [name, ofFamily] of limits) {
    const fields = { individual: name, family: ofFamily, familyperperson: `${ofFamily}PerPerson` } as const;
    for (const whom of ['individual', 'family', 'familyperperson'] as const) {
      const field = fields[whom];
      if (before.limits[field] === after.limits[field]) continue;
      // The amount per person is stored only if it differs from the individual one.
      const [from, to] = [before, after].map((plan) =>
        whom === 'familyperperson' ? findLimits(plan.limits, 2, name).perPerson : plan.limits[field],
      );
      compare(`planCostShares.${field}`, from, to, () => evidence.hasLimit(after, counties, { name, whom }));
    }
  }
  for (const [service, terms] of Object.entries(after.benefits))
    for (const [name, from, to] of pairTerms(before.benefits[service], terms))
      if (typeof from === 'number' && from !== to)
        moves.push({
          field: `benefits.${name}`,
          from,
          to,
          counties,
          isOrdinary: isOrdinary(service, name, to),
        });
  return moves;
}

function* pairTerms(before: BenefitTerms | undefined, after: BenefitTerms) {
  const [former, { limit }] = [before?.limit, after];
  if (former?.unit === limit?.unit && former?.period === limit?.period)
    yield ['limit.quantity', former?.quantity, limit?.quantity] as const;
  const now = new Map(Object.entries(after));
  for (const [name, from] of Object.entries(before ?? {})) {
    const to = now.get(name);
    if (typeof to === 'number') yield [name, from, to] as const;
    // A removed amount counts only if the new price is out of range. Otherwise, coinsurance may have replaced a copay,
    // or the price is unknown, which quotes point out.
    else if (isOutOfRange(after)) yield [name, from, undefined] as const;
  }
}

/** The highest ordinary copay for services without an entry in `highCopays`. */
const highCopay = 500;
const highCoinsurance = 0.5;
const manyVisitsOrDays = 180;

/**
 * Whether an amount is common for a service. Fractions of a dollar or of a percent suggest a misplaced decimal point.
 */
function isOrdinary(service: string, name: string, amount: number | undefined): boolean {
  if (amount === undefined) return false;
  if (name === 'coinsurance') return amount <= highCoinsurance && amount === Number(amount.toFixed(2));
  const isMoney = name === 'copay' || name === 'maxCoinsurance';
  return (
    Number.isInteger(amount) &&
    amount <= (isMoney ? (highCopays.get(service) ?? highCopay) : manyVisitsOrDays)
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
    const counties = listSoldCounties({ premiums: after.rates });
    return models.flatMap((model) => {
      const [from, to] = [before, after].map((plan) => model?.estimate(plan)?.average);
      return from !== undefined && to !== undefined && from !== to ? { from, to, counties } : [];
    });
  };
}
