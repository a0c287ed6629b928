/**
 * Improves CPU cache locality. A rate card holds what is needed to price one plan in one county. The cards are
 * allocated amid the garbage from parsing plans, so they lie scattered over a large heap. With many counties cached, a
 * quote would spend half of its time waiting for memory. Nothing here changes an answer.
 */
import { inGroups } from '../../src/lib/groups.ts';
import { ageBands } from '../../src/plan/rating/premium.ts';
import type { RateCard } from '../../src/plan/rating/rate-card.ts';

/** A buffer stays in memory until the last of its tables has gone, so it is kept small. */
const tablesPerBuffer = 32;
const { length } = ageBands;

/** Copies the tables of rates by age into contiguous buffers, except those already moved for another county. */
export function gatherRates(cards: readonly RateCard[]): void {
  const scattered = new Set(cards.flatMap(({ rates }) => rates.filter(({ byAge }) => isAlone(byAge))));
  for (const group of inGroups([...scattered], tablesPerBuffer)) {
    const tables = new Int32Array(group.length * length);
    for (const [at, rates] of group.entries()) {
      tables.set(rates.byAge ?? [], at * length);
      // The values are the same, so requests that hold these rates notice nothing.
      Object.assign(rates, { byAge: tables.subarray(at * length, (at + 1) * length) });
    }
  }
}

const isAlone = (table: Int32Array | undefined) =>
  table !== undefined && table.buffer.byteLength === table.byteLength;

/** `prefetch` stores its sum here, so that the compiler cannot optimize its reads away. */
const seen = new Int32Array(1);

/** Loads cards into the CPU cache. In this tight loop, the cache misses overlap; in pricing, they would add up. */
export function prefetch(cards: readonly RateCard[]): void {
  let sum = 0;
  for (const { plan, rates } of cards) {
    const byAge = rates[0]?.byAge;
    // One value from each cache line.
    if (byAge !== undefined) sum ^= (byAge[0] ?? 0) ^ (byAge[16] ?? 0) ^ (byAge[32] ?? 0) ^ (byAge[48] ?? 0);
    if (plan.kind.isDental === (plan.ehbShare === undefined)) sum += 1;
  }
  seen[0] = sum;
}
