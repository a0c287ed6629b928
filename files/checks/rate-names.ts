/** Names each single rate of a rating area. */

import { familyTiers } from '../../src/plan/rating/household.ts';
import { ageBands, listBandRates, type Rate } from '../../src/plan/rating/premium.ts';
import type { Premium } from '../../src/plan/types.ts';

export interface NamedRate {
  /** Such as `prices/40` or `familyPrices/couple`. */
  readonly key: string;
  /** Such as `tobacco rate at age 40`. */
  readonly name: string;
  readonly rate: Rate;
}

export const nameTier = (tier: string): string =>
  tier.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** Returns the same keys in the same order for every rating area. */
export function listNamedRates(premium: Omit<Premium, 'ratingArea'>): NamedRate[] {
  const byAge = (list: string, name: string, rates: readonly Rate[]) =>
    ageBands.map(
      (age, band): NamedRate => ({
        key: `${list}/${age}`,
        name: `${name} at age ${age}`,
        rate: age > (premium.lastAge ?? age) ? 'none' : (rates[band] ?? 'none'),
      }),
    );
  return [
    ...byAge('prices', 'rate', listBandRates(premium.prices, premium.unknownAges)),
    ...byAge(
      'tobaccoPrices',
      'tobacco rate',
      listBandRates(premium.tobaccoPrices, premium.unknownTobaccoAges),
    ),
    ...familyTiers.map(
      (tier): NamedRate => ({
        key: `familyPrices/${tier}`,
        name: `rate for the tier "${nameTier(tier)}"`,
        rate: premium.familyPrices?.[tier] ?? 'none',
      }),
    ),
  ];
}
