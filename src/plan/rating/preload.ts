import type { RateCard } from './rate-card.ts';

/** Written so that the compiler cannot drop the reads. */
const seen = new Int32Array(1);

/**
 * Brings what pricing reads of each card into the processor's cache, and returns the cards. They lie scattered over a large
 * heap: pricing would wait for one after the other, while this short loop waits for several at once.
 */
export function preload<Card extends RateCard>(cards: readonly Card[]): readonly Card[] {
  let sum = 0;
  for (const { plan, rates } of cards) {
    const byAge = rates[0]?.byAge;
    if (byAge !== undefined) sum ^= (byAge[0] ?? 0) ^ (byAge[25] ?? 0) ^ (byAge[50] ?? 0);
    if (plan.kind.isDental === (plan.ehbShare === undefined)) sum += 1;
  }
  seen[0] = sum;
  return cards;
}
