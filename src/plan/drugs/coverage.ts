/** Whether a plan's list covers a drug. A wrong "not covered" is worse than "unknown". */
import type { QuotedDrug } from '../types.ts';
import type { Catalog } from './catalog.ts';
import type { DrugList, Listing } from './lists.ts';

export interface Coverage {
  readonly coverage: QuotedDrug['coverage'];
  /** Of the drug or, with `generic-listed`, of its generic. */
  readonly listing?: Listing | undefined;
  /** The code that the list has instead. */
  readonly alternative?: string | undefined;
}

/** No real generic has as many brands. */
const maxBrands = 100;

export function findCoverage(rxcui: string, list: DrugList | undefined, catalog: Catalog): Coverage {
  if (list === undefined) return { coverage: 'unknown' };
  const listing = list.find(rxcui);
  if (listing !== undefined) return { coverage: listing.isExcluded ? 'unknown' : 'listed', listing };
  const drug = catalog.drugs.get(rxcui);
  if (drug === undefined || list.isPartial) return { coverage: 'unknown' };
  const generic = drug.genericRxcui === undefined ? undefined : list.find(drug.genericRxcui);
  if (generic?.isExcluded === false)
    return { coverage: 'generic-listed', listing: generic, alternative: drug.genericRxcui };
  if (drug.isRetired) return { coverage: 'unknown' };
  const brands = catalog.brands.get(rxcui)?.slice(0, maxBrands);
  const brand = brands?.find((each) => list.find(each.rxcui)?.isExcluded === false);
  return { coverage: 'not-listed', alternative: brand?.rxcui };
}

export const isCovered = ({ coverage }: Pick<Coverage, 'coverage'>): boolean =>
  coverage === 'listed' || coverage === 'generic-listed';
