/** Which plans are of one insurer, and whether an insurer leaves a county. */
import { findHiosIssuerId } from '../../../src/plan/id.ts';
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import { oncePerPlan, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { toPlanId } from './crosswalk.ts';

const identify = oncePerPlan((plan) => ({
  name: plan.issuer?.toLowerCase(),
  id: findHiosIssuerId(toPlanId(plan)),
}));

/** An insurer may keep its name under a new ID, or its ID under a new name. With neither to compare, it may be the same. */
export function mayBeSameInsurer(one: PlanCard, other: PlanCard): boolean {
  const [a, b] = [identify(one), identify(other)];
  const canCompareNames = a.name !== undefined && b.name !== undefined;
  if (canCompareNames && a.name === b.name) return true;
  return a.id !== undefined && b.id !== undefined ? a.id === b.id : !canCompareNames;
}

const isOnExchange = ({ kind }: PlanCard): boolean =>
  kind.market === 'individual' && !kind.isDental && kind.variant !== '00';

/** Returns one plan on the exchange for each name and ID of an insurer. */
const listInsurers = oncePerMarket(({ cards }) => {
  const sold = cards.map(({ plan }) => plan).filter(isOnExchange);
  return [
    ...new Map(sold.map((plan) => [`${findHiosIssuerId(toPlanId(plan))} ${plan.issuer}`, plan])).values(),
  ];
});

/**
 * Every insurer on the exchange must sell a silver plan (45 CFR 156.200(c)), so a whole market names them all. It says
 * nothing about other kinds of plans.
 */
export function findHasInsurerLeft(current: PlanCard, market: Market): boolean {
  const { declared } = market;
  if (!isOnExchange(current) || declared === undefined || declared.missing.silver.length > 0) return false;
  const sold = listInsurers(market);
  return sold.length > 0 && !sold.some((plan) => mayBeSameInsurer(current, plan));
}
