/** Rates by age, as files state them and as they are stored. In both, a rate holds until the next age that has one. */
import { ageBands, listBandRates, type Rate } from '../rating/premium.ts';

/** By age band or family tier. */
export type RateList = Readonly<Record<string, Rate>>;

export interface StoredAges {
  readonly prices?: Record<string, number> | undefined;
  readonly unknown?: number[] | undefined;
}

/** Returns the rate of every age band. */
export function expandAges({ prices, unknown }: StoredAges): RateList {
  return Object.fromEntries(listBandRates(prices, unknown).map((rate, at) => [ageBands[at], rate]));
}

/**
 * Puts stated rates over stored ones. Stored rates for which the file has no amount stay, and their ages are returned
 * as `lacking`. If no rate changes, the stored ones keep their form.
 *
 * @param removesMissing whether such rates are removed instead
 */
export function mergeAges(
  stored: StoredAges,
  stated: RateList,
  removesMissing: boolean,
): StoredAges & { readonly lacking: readonly number[] } {
  const before = expandAges(stored);
  const prices: Record<string, number> = {};
  const unknown: number[] = [];
  const lacking: number[] = [];
  let running: Rate | undefined;
  let previous: Rate = 'none';
  let lastPrice: number | undefined;
  let isChanged = false;
  for (const age of ageBands) {
    const old: Rate = before[age] ?? 'none';
    const hasPrice = stored.prices?.[age] !== undefined;
    // A stored rate that begins here ends the one that the file states for a younger age.
    const begins = !removesMissing && (hasPrice || old !== previous);
    previous = old;
    running = stated[age] ?? (begins ? undefined : running);
    const stays = !removesMissing && typeof running !== 'number' && (old !== 'none' || running === undefined);
    const rate = stays ? old : (running ?? 'none');
    if (stays && typeof old === 'number' && (begins || age in stated)) lacking.push(age);
    if (rate !== old) isChanged = true;
    if (rate === 'unknown') unknown.push(age);
    if (typeof rate !== 'number') continue;
    if (rate !== lastPrice || (hasPrice && (stays || age in stated))) prices[age] = rate;
    lastPrice = rate;
  }
  if (!isChanged) return { ...stored, lacking };
  return {
    prices: lastPrice === undefined ? undefined : prices,
    unknown: unknown.length === 0 ? undefined : unknown,
    lacking,
  };
}
