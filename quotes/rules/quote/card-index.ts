import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import { oncePerPlan, type PlanCard, type RateCard } from '../../../src/plan/rating/rate-card.ts';

function toHash(text: string): number {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = (31 * hash + text.charCodeAt(at)) & 0xff_ff;
  return hash;
}

/**
 * Returns a function that finds a market's cards by a key. It keeps two bytes for each card. A `Map` would take over a
 * hundred, in every county that an API process has in memory.
 */
export function indexCardsBy(toKey: (plan: PlanCard) => string): (market: Market, key: string) => RateCard[] {
  const hashPlan = oncePerPlan((plan) => ({ hash: toHash(toKey(plan)) }));
  const listHashes = oncePerMarket(
    ({ cards }) => new Uint16Array(cards.map(({ plan }) => hashPlan(plan).hash)),
  );
  return (market, key) => {
    const [hashes, hash] = [listHashes(market), toHash(key)];
    const found: RateCard[] = [];
    for (let at = hashes.indexOf(hash); at >= 0; at = hashes.indexOf(hash, at + 1)) {
      const card = market.cards[at];
      if (card !== undefined && toKey(card.plan) === key) found.push(card);
    }
    return found;
  };
}
