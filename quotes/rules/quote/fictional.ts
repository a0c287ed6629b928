/** Made-up example plans have the attribute `fictional`. They are never quoted together with real ones. */

import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import type { Assumption } from '../rating/note-codes.ts';

/** Leaves out the fictional plans if the market has a real one. A declaration that names one of them is void. */
export const withoutMixing = oncePerMarket((market): Market => {
  const fictional = market.cards.filter(({ plan }) => plan.isFictional);
  if (fictional.length === 0) return market;
  if (fictional.length === market.cards.length) return { ...market, source: undefined };
  const isVoid = fictional.some(({ plan }) => market.declared?.objectIds.has(plan.objectId));
  const cards = market.cards.filter(({ plan }) => !plan.isFictional);
  return { ...market, cards, declared: isVoid ? undefined : market.declared };
});

export const noteFictional = oncePerMarket(({ cards }): readonly Assumption[] => {
  if (!cards.some(({ plan }) => plan.isFictional)) return [];
  return [
    {
      code: 'fictional',
      text: 'These plans and their prices are fictional examples. They are not for sale.',
    },
  ];
});
