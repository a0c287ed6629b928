/** Whether the amounts of one variant fit each other. These checks need no year. */

import { toMoney, toPrice } from '../../src/plan/care/cost-sharing.ts';
import type { CostShares } from '../../src/plan/types.ts';
import { type Fault, type LimitName, limitLabels, limitNames } from './finding.ts';
import { listEssentials, type Subject } from './subject.ts';

export const checkAmounts = (subject: Subject): Fault[] => [
  ...checkOrder(subject.plan.planCostShares),
  ...checkFamilyAmounts(subject.plan.planCostShares),
  ...checkCopays(subject),
  ...checkLinkedServices(subject),
  ...(subject.kind.variant === '02' ? checkIsFree(subject) : []),
];

const ceilings: readonly (readonly [Fault['code'], low: LimitName, high: LimitName])[] = [
  ['deductible-above-maximum', 'deductible', 'outOfPocketLimit'],
  ['deductible-above-maximum', 'drugDeductible', 'outOfPocketLimit'],
  ['deductible-above-maximum', 'familyDeductible', 'familyOutOfPocketLimit'],
  ['deductible-above-maximum', 'familyDrugDeductible', 'familyOutOfPocketLimit'],
  ['individual-above-family', 'deductible', 'familyDeductible'],
  ['individual-above-family', 'drugDeductible', 'familyDrugDeductible'],
  ['individual-above-family', 'outOfPocketLimit', 'familyOutOfPocketLimit'],
  ['individual-above-family', 'familyDeductiblePerPerson', 'familyDeductible'],
  ['individual-above-family', 'familyDrugDeductiblePerPerson', 'familyDrugDeductible'],
  ['individual-above-family', 'familyOutOfPocketLimitPerPerson', 'familyOutOfPocketLimit'],
];

function* checkOrder(shares: CostShares): Generator<Fault> {
  for (const [code, limit, ceiling] of ceilings) {
    const [low, high] = [shares[limit], shares[ceiling]];
    if (low === undefined || high === undefined || low <= high) continue;
    const text = `The ${limitLabels[limit]} of ${toMoney(low)} is above the ${limitLabels[ceiling]} of ${toMoney(high)}.`;
    yield { code, severity: 'illegal', limit, text };
  }
}

const familyLimits = [
  ['deductible', 'familyDeductible'],
  ['drugDeductible', 'familyDrugDeductible'],
  ['outOfPocketLimit', 'familyOutOfPocketLimit'],
] as const;

function* checkFamilyAmounts(shares: CostShares): Generator<Fault> {
  for (const [individual, limit] of familyLimits) {
    const [one, family] = [shares[individual], shares[limit]];
    if (one === undefined || family === undefined || family < one) continue;
    if (family === 2 * one || family === 3 * one) continue;
    // Some plans have one drug deductible for any number of people.
    if (family === one && individual === 'drugDeductible') continue;
    const text = `The ${limitLabels[limit]} of ${toMoney(family)} is not two or three times the individual ${toMoney(one)}.`;
    yield { code: 'odd-family-amount', severity: 'unusual', limit, text };
  }
}

/** Above these, a copay probably has a digit too many. */
export const highCopays: ReadonlyMap<string, number> = new Map(
  Object.entries({
    'primary-care': 150,
    specialist: 250,
    'urgent-care': 250,
    'emergency-room': 3500,
    'mental-health-outpatient': 250,
    'speech-therapy': 250,
    'physical-therapy': 250,
    laboratory: 250,
    'generic-drugs': 75,
    'preferred-brand-drugs': 350,
    'non-preferred-brand-drugs': 750,
    'specialty-drugs': 1250,
    'x-ray': 500,
    imaging: 1500,
    'outpatient-facility': 3000,
    'hospital-stay': 5000,
  }),
);

function* checkCopays({ benefits }: Subject): Generator<Fault> {
  for (const [service, high] of highCopays) {
    const benefit = benefits.get(service);
    if (!benefit?.covered || (benefit.copay ?? 0) <= high) continue;
    const text = `${benefit.name}: a copay of ${toMoney(benefit.copay)} is very high. Few plans charge more than ${toMoney(high)}.`;
    yield { code: 'high-copay', severity: 'unusual', service, text };
  }
}

function* checkLinkedServices({ plan }: Subject): Generator<Fault> {
  const maximum = plan.planCostShares.outOfPocketLimit;
  if (maximum === undefined) return;
  for (const { objectId: service, linkedService, planserviceCostShares: own } of plan.linkedPlanServices) {
    const describe = (name: 'deductible' | 'copay') =>
      `${linkedService.name}: the ${name} of ${toMoney(own[name])} is above the out-of-pocket maximum of ${toMoney(maximum)}.`;
    if (own.deductible > maximum)
      yield { code: 'deductible-above-maximum', severity: 'illegal', service, text: describe('deductible') };
    if (own.copay !== undefined && own.copay > maximum)
      yield { code: 'high-copay', severity: 'unusual', service, text: describe('copay') };
  }
}

/** 45 CFR 156.420(b)(1) */
function* checkIsFree(subject: Subject): Generator<Fault> {
  const fault = { code: 'zero-variant-charges', severity: 'illegal' } as const;
  const rule = 'Variant 02 must have no cost sharing';
  for (const limit of limitNames) {
    const amount = subject.plan.planCostShares[limit];
    if (amount)
      yield { ...fault, limit, text: `${rule}, but its ${limitLabels[limit]} is ${toMoney(amount)}.` };
  }
  for (const [service, benefit] of listEssentials(subject))
    if (benefit.copay || benefit.coinsurance)
      yield { ...fault, service, text: `${benefit.name}: ${toPrice(benefit)}. ${rule}.` };
}
