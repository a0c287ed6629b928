import { expect, test } from 'bun:test';
import { toPlanCard } from '../../src/plan/rating/rate-card.ts';
import { makePlan } from '../rules/market.fixture.ts';
import { SharedCards } from './shared-cards.ts';

const withTobacco = (price) => ({ rates: { tobaccoPrices: { 0: price } } });
const withCopay = (copay) => ({ benefits: [{ code: 'primary-care', covered: true, copay }] });

test.each([
  ['tobacco rates', withTobacco(440), withTobacco(480), (card) => card.rates],
  ['terms of a benefit', withCopay(30), withCopay(45), (card) => card.benefits['primary-care']],
])('cards share the %s only if they are equal', (_, one, another, toPart) => {
  const cards = new SharedCards();
  const plans = [one, one, another].map((more, at) => makePlan(`plan-${at}`, 400, more));
  const parts = plans.map((plan) => toPart(cards.use({ plan, revision: 1 })));
  expect(parts).toEqual(plans.map((plan) => toPart(toPlanCard(plan))));
  expect(parts[1]).toBe(parts[0]);
});
