/** Whether a plan's list covers a drug. A wrong "not covered" is worse than "unknown". */
import type { QuotedDrug } from '../../../src/plan/types.ts';
import type { Catalog, CatalogDrug } from './catalog.ts';
import type { DrugList, Listing } from './lists.ts';

export interface Coverage {
  readonly coverage: QuotedDrug['coverage'];
  /** Of the drug, or of the code that the list has instead. */
  readonly listing?: Listing | undefined;
  /** With `generic-listed`, the generic's code. */
  readonly alternative?: string | undefined;
  /** With `listed`, the other package or the brand that the list has. */
  readonly listedAs?: CatalogDrug | undefined;
}

/** No real medicine has as many codes. */
const maxCodes = 100;

/** Takes the first that is listed: the code, another package, and then a brand's generic or an ingredient's brand. */
export function findCoverage(rxcui: string, list: DrugList | undefined, catalog: Catalog): Coverage {
  if (list === undefined) return { coverage: 'unknown' };
  const listing = list.find(rxcui);
  if (listing !== undefined) return { coverage: listing.isExcluded ? 'unknown' : 'listed', listing };
  const drug = catalog.drugs.get(rxcui);
  if (drug === undefined) return { coverage: 'unknown' };
  const isListed = (code: string | undefined) => code !== undefined && list.find(code)?.isExcluded === false;
  const same = (catalog.byMedicine.get(drug.medicine) ?? [])
    .slice(0, maxCodes)
    .filter((each) => isListed(each.rxcui));
  const listedAs =
    same.find(({ brand }) => brand === drug.brand) ?? (drug.brand === undefined ? same[0] : undefined);
  if (listedAs !== undefined) return { coverage: 'listed', listing: list.find(listedAs.rxcui), listedAs };
  if (list.isPartial) return { coverage: 'unknown' };
  const generic = isListed(drug.genericRxcui)
    ? drug.genericRxcui
    : same.find(({ brand }) => brand === undefined)?.rxcui;
  if (generic !== undefined)
    return { coverage: 'generic-listed', listing: list.find(generic), alternative: generic };
  return { coverage: drug.isRetired ? 'unknown' : 'not-listed' };
}

export const isCovered = ({ coverage }: Pick<Coverage, 'coverage'>): boolean =>
  coverage === 'listed' || coverage === 'generic-listed';
