/** What a year of care and drugs costs. Each person's drugs are paid after their other care. Amounts are in cents. */

import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { type CareCost, CareLedger, isNotCovered, sumCareCost, type Use } from '../care/care-cost.ts';
import { applyCap, type InsulinCap } from '../care/insulin-cap.ts';
import { type CoveredDrug, type DrugCost, findService } from './household-drugs.ts';

export interface PricedYear {
  /** Of all that has a known price. More care never lowers the total, so an incomplete cost is a lower bound. */
  readonly cost: CareCost;
  readonly isComplete: boolean;
  /** The first service of the other care for which the plan states no price. */
  readonly unknownService: string | undefined;
  readonly drugCosts: readonly DrugCost[];
}

/**
 * @param care one list for each person who enrolls, even if it is empty
 * @param guesses for each drug, how it is paid if its exact cost is unknown
 */
export function priceYear(
  plan: PlanCard,
  care: readonly (readonly Use[])[],
  drugs: readonly CoveredDrug[],
  insulinCap: InsulinCap | undefined,
  guesses?: ReadonlyMap<CoveredDrug, Use>,
): PricedYear {
  const ledger = new CareLedger(plan, care.length);
  const drugCosts: DrugCost[] = [];
  let unknownService: string | undefined;
  for (const [enrollee, uses] of care.entries()) {
    ledger.nextPerson();
    for (const use of uses) if (!ledger.add(use)) unknownService ??= use.service;
    for (const drug of drugs) {
      if (drug.enrollee !== enrollee) continue;
      const cost = addDrug(ledger, drug, plan, insulinCap);
      const guess = typeof cost === 'number' ? undefined : guesses?.get(drug);
      drugCosts.push(guess && ledger.hasTerms(guess.service) ? addUse(ledger, guess) : cost);
    }
  }
  const isComplete = unknownService === undefined && drugCosts.every((cost) => typeof cost === 'number');
  return { cost: ledger.cost, isComplete, unknownService, drugCosts };
}

function addDrug(
  ledger: CareLedger,
  drug: CoveredDrug,
  plan: PlanCard,
  insulinCap: InsulinCap | undefined,
): DrugCost {
  const { coverage, listing, fills: count } = drug;
  if (count === 0 || listing?.price === 'free') return 0;
  if (coverage === 'unknown') return 'unknown-coverage';
  // Like a drug without a prescription, it costs the full price, outside the out-of-pocket maximum.
  const service = coverage === 'not-listed' ? 'over-the-counter' : findService(drug, plan);
  if (service === undefined) return 'unknown-tier';
  if (!ledger.hasTerms(service)) return 'unknown-cost-sharing';
  const cap = drug.isInsulin && !isNotCovered(plan, service) ? applyCap(insulinCap, service) : undefined;
  const price = drug.price ?? (cap?.cents === 0 ? 0 : ledger.findPlainCopay(service, count));
  if (price === undefined) return coverage === 'generic-listed' ? 'needs-generic-price' : 'needs-price';
  return addUse(ledger, { service, count, price, cap });
}

/** Returns what the use has added. */
function addUse(ledger: CareLedger, use: Use): number {
  const before = sumCareCost(ledger.cost);
  ledger.add(use);
  return sumCareCost(ledger.cost) - before;
}
