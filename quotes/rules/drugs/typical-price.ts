/** What one fill of a drug typically costs. A drug has one price in all plans, so that they can be compared. */
import { type Dated, findInForceOrFirst } from '../../../src/plan/dated.ts';
import type { Catalog } from './catalog.ts';
import { findCoverage } from './coverage.ts';
import type { DrugList } from './lists.ts';
import type { DrugKind } from './tier-kinds.ts';

export interface TypicalDrug {
  /** In cents. */
  readonly price: number;
  /** Whether most lists have it as a specialty drug. Such prices vary the most. */
  readonly isSpecial: boolean;
  /** The benefit that pays for it where a list does not say. */
  readonly kind: DrugKind;
}

/**
 * In cents. The two higher prices are the averages in that year's Actuarial Value Calculator from CMS. Its average for
 * generics ($33 in 2026) is the mean of very skewed prices, and picks worse plans than $15.
 */
export const typicalPrices: Dated<Readonly<Record<'generic' | 'brand' | 'specialty', number>>> = {
  2026: { generic: 15_00, brand: 763_00, specialty: 6_474_00 },
};

/** @param lists each of the market's lists once */
export function findTypical(
  rxcui: string,
  lists: readonly DrugList[],
  catalog: Catalog,
  planYear: number,
): TypicalDrug {
  const prices = findInForceOrFirst(typicalPrices, planYear);
  const drug = catalog.drugs.get(rxcui);
  const found = lists.flatMap((list) => {
    const { coverage, listing, listedAs } = findCoverage(rxcui, list, catalog);
    if (coverage !== 'listed' || listing === undefined) return [];
    return { kind: list.findKind(listing, catalog)?.kind, isAsBrand: listedAs?.brand !== undefined };
  });
  const twice = (test: (each: (typeof found)[number]) => boolean) => 2 * found.filter(test).length;
  const isSpecial =
    found.length === 0
      ? drug?.isTargeted === true
      : twice(({ kind }) => kind === 'specialty') >= found.length;
  // Without a name, only the tiers can tell.
  const isBrand =
    drug === undefined
      ? twice(({ kind }) => kind !== undefined && kind !== 'free' && kind !== 'generic') > found.length
      : drug.brand !== undefined || twice(({ isAsBrand }) => isAsBrand) > found.length;
  if (isSpecial) return { price: isBrand ? prices.specialty : prices.brand, isSpecial, kind: 'specialty' };
  return {
    price: isBrand ? prices.brand : prices.generic,
    isSpecial,
    kind: isBrand ? 'preferred-brand' : 'generic',
  };
}
