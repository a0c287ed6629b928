import { expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';
import { makeDrugData, statin } from './drugs.fixture.ts';

const id = '11111TX0010001';

/** Quotes a drug in the first of these tiers. Generics have a copay of $3. */
function quoteDrug(tiers, copays) {
  const benefits = Object.entries({ 'generic-drugs': 3, ...copays }).map(([code, copay]) => ({
    code,
    covered: copay !== undefined,
    deductibleApplies: 'no',
    copay,
  }));
  const drugs = makeDrugData({
    [id]: tiers.split(' ').map((tier, at) => [at === 0 ? statin : 900 + at, tier]),
  });
  const people = [{ age: 40, drugs: [{ rxcui: statin, price: 40 }] }];
  return ask([makePlan(id, 400, { benefits })], { people }, { drugs }).items[0].drugs[0];
}

const tier1b = { 'tier-1b-generic-drugs': 30 };
const three = { 'preferred-generic-drugs': 1, 'non-preferred-generic-drugs': 30 };

test.each([
  ['GENERIC PREFERRED-GENERIC', tier1b, 360],
  ['PREFERRED-GENERIC GENERIC', tier1b, 36],
  ['GENERIC PREFERRED-GENERIC', { 'non-preferred-generic-drugs': 30 }, 360],
  ['GENERIC NON-PREFERRED-GENERIC', tier1b, 36],
  ['NON-PREFERRED-GENERIC GENERIC', { 'tier-2-generic-drugs': 30 }, 360],
  ['TIER-2-GENERIC TIER-1-GENERIC', { 'tier-2-generic-drugs': 30 }, 360],
  ['TIER-1-GENERIC TIER-2-GENERIC', { 'tier-2-generic-drugs': 30 }, 36],
  ['TIER-1B-GENERIC', tier1b, 360],
  ['PREFERRED-GENERIC', tier1b, 36],
  ['GENERIC PREFERRED-GENERIC', three, 36],
  ['PREFERRED-GENERIC GENERIC', three, 12],
  ['GENERIC', { 'tier-1b-generic-drugs': 3 }, 36],
  ['GENERIC PREFERRED-GENERIC', { 'tier-1b-generic-drugs': undefined }, 36],
])('the first of the tiers %s, in a plan with %j, costs $%d', (tiers, copays, cost) => {
  expect(quoteDrug(tiers, copays)).toMatchObject({ cost, estimatedCost: cost });
});

test.each(['GENERIC', 'TIER-TWO TIER-ONE TIER-THREE TIER-FOUR TIER-FIVE'])(
  'the first of the tiers %s has no exact cost, and is estimated at the higher price',
  (tiers) => {
    expect(quoteDrug(tiers, tier1b)).toMatchObject({
      cost: undefined,
      costUnknownReason: 'unknown-tier',
      estimatedCost: 360,
      estimate: { isServiceAssumed: true, otherService: 'generic-drugs', otherCost: 36 },
    });
  },
);
