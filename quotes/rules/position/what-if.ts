/** A state's market as it would be if one insurer filed other rates. */

import { scaleRates } from '../../../src/plan/rating/premium.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Note } from '../../../src/plan/types.ts';
import type { StateMarket } from './state-market.ts';

export interface WhatIf {
  readonly issuer: string;
  /** -5 lowers each rate by 5%. */
  readonly percent: number;
}

/** An insurer's dental plans are filed apart, so they keep their rates. */
export const isChanged = (plan: PlanCard, { issuer }: WhatIf): boolean =>
  !plan.kind.isDental && plan.issuer?.toLowerCase() === issuer.toLowerCase();

/** Yields after each plan. The stored market stays as it is. */
export function* changeRates(market: StateMarket, whatIf: WhatIf): Generator<void, StateMarket> {
  const factor = (100 + whatIf.percent) / 100;
  const plans: PlanCard[] = [];
  for (const plan of market.plans) {
    plans.push(
      isChanged(plan, whatIf) ? { ...plan, rates: plan.rates.map((each) => scaleRates(each, factor)) } : plan,
    );
    yield;
  }
  return { ...market, plans };
}

export function noteWhatIf(whatIf: WhatIf | undefined): Note[] {
  if (whatIf === undefined) return [];
  const change = `${Math.abs(whatIf.percent)}% ${whatIf.percent < 0 ? 'lower' : 'higher'}`;
  return [
    {
      code: 'what-if',
      text: `What if: the rates of ${whatIf.issuer} are ${change} than those stored. Nothing is saved.`,
    },
  ];
}
