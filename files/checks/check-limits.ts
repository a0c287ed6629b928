/** Whether one variant keeps to the figures of its year. */

import { toMoney, toPrice } from '../../src/plan/care/cost-sharing.ts';
import { variantLabels } from '../../src/plan/id.ts';
import { isYes } from '../../src/plan/kind.ts';
import { isExemptFromHsaRules } from '../../src/plan/rating/hsa-eligibility.ts';
import { type DesignLaw, findDesignLaw } from './design-law.ts';
import { type Fault, limitLabels } from './finding.ts';
import { listEssentials, type Subject } from './subject.ts';

export function checkLimits(subject: Subject): Fault[] {
  const { plan, kind } = subject;
  const law = findDesignLaw(plan.planYear);
  if (law === undefined) return [];
  const isExempt = isExemptFromHsaRules(kind, plan.planYear);
  return [
    ...checkMaximums(subject, law),
    ...(kind.metal === 'catastrophic' ? checkCatastrophic(subject, law) : []),
    ...(isYes(plan.attributes?.['hsaEligible']) && !isExempt ? checkHsa(subject, law) : []),
  ];
}

/** Returns the highest maximum for one person, and whose it is unless it is every plan's. */
function findHighest({ kind }: Subject, { maximums }: DesignLaw): readonly [number, string?] {
  const { variant, metal, market } = kind;
  if (variant === '04') return [maximums.silver73, variantLabels[variant]];
  if (variant === '05' || variant === '06') return [maximums.silver87And94, variantLabels[variant]];
  if (metal === 'bronze' && market === 'individual' && maximums.bronze)
    return [maximums.bronze, 'bronze plans'];
  return [maximums.standard];
}

function* checkMaximums(subject: Subject, law: DesignLaw): Generator<Fault> {
  const { planCostShares, planYear } = subject.plan;
  const [highest, whose] = findHighest(subject, law);
  const { standard } = law.maximums;
  const ceilings = [
    ['outOfPocketLimit', highest, whose],
    ['familyOutOfPocketLimit', 2 * highest, whose],
    // One person in a family is held to the general limit only (80 FR 10750, 10824).
    ['familyOutOfPocketLimitPerPerson', Math.max(highest, standard), highest > standard ? whose : undefined],
  ] as const;
  for (const [limit, ceiling, owner] of ceilings) {
    const amount = planCostShares[limit];
    if (amount === undefined || amount <= ceiling) continue;
    const text = `The ${limitLabels[limit]} of ${toMoney(amount)} is above the ${planYear} limit of ${toMoney(ceiling)}${owner ? ` for ${owner}` : ''}.`;
    yield { code: 'maximum-above-limit', severity: 'illegal', limit, text };
  }
}

/** 42 USC 18022(e)(1)(B) */
function* checkCatastrophic({ plan }: Subject, { maximums }: DesignLaw): Generator<Fault> {
  for (const limit of ['deductible', 'outOfPocketLimit'] as const) {
    const amount = plan.planCostShares[limit];
    if (amount === undefined || amount === maximums.standard) continue;
    // `checkMaximums` reports it.
    if (limit === 'outOfPocketLimit' && amount > maximums.standard) continue;
    const text = `A catastrophic plan's ${limitLabels[limit]} must be ${toMoney(maximums.standard)} in ${plan.planYear}, not ${toMoney(amount)}.`;
    yield { code: 'catastrophic-amount', severity: 'illegal', limit, text };
  }
}

/** 26 USC 223(c)(2). Preventive care, insulin and telehealth, which may come before the deductible, are not `listEssentials`. */
function* checkHsa(subject: Subject, { hsa }: DesignLaw): Generator<Fault> {
  const { planCostShares: shares, planYear } = subject.plan;
  const bounds = [
    ['hsa-deductible', 'deductible', hsa.deductible],
    ['hsa-deductible', 'familyDeductible', 2 * hsa.deductible],
    ['hsa-maximum', 'outOfPocketLimit', hsa.maximum],
    ['hsa-maximum', 'familyOutOfPocketLimit', 2 * hsa.maximum],
  ] as const;
  for (const [code, limit, bound] of bounds) {
    const [amount, isFloor] = [shares[limit], code === 'hsa-deductible'];
    if (amount === undefined || (isFloor ? amount >= bound : amount <= bound)) continue;
    const text = `An HSA-eligible plan's ${limitLabels[limit]} must be at ${isFloor ? 'least' : 'most'} ${toMoney(bound)} in ${planYear}, not ${toMoney(amount)}.`;
    yield { code, severity: 'illegal', limit, text };
  }
  // Without a high deductible, each service would only repeat that finding.
  if (shares.deductible < hsa.deductible) return;
  for (const [service, benefit] of listEssentials(subject)) {
    if (benefit.deductibleApplies !== 'no' || benefit.coinsurance === 1) continue;
    const text = `${benefit.name}: ${toPrice(benefit)}, without the deductible. An HSA-eligible plan may pay only for preventive care, insulin, and telehealth before it.`;
    yield { code: 'hsa-service', severity: 'illegal', service, text };
  }
}
