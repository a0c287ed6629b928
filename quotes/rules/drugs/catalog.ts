/** What RxTerms says about each code. */
import { groupBy } from '../../../src/lib/group-by.ts';
import type { DrugNames } from '../../../src/plan/types.ts';

export type DrugName = DrugNames['items'][number];
export type Product = DrugName['products'][number];

export interface CatalogDrug {
  readonly rxcui: string;
  readonly name: string;
  /** Without the strength and form, such as `ELIQUIS`. Undefined for a generic. */
  readonly brand: string | undefined;
  readonly genericRxcui: string | undefined;
  /** A key that all brands and packages of one ingredient, strength, and form share. */
  readonly medicine: string;
  readonly isRetired: boolean;
  /** Its name, if it is one of `commonBrands`. */
  readonly commonBrand: string | undefined;
  /** Whether it is a monoclonal antibody or a kinase inhibitor, nearly all of which are specialty drugs. */
  readonly isTargeted: boolean;
  readonly isInsulin: boolean;
}

export interface Catalog {
  readonly drugs: ReadonlyMap<string, CatalogDrug>;
  readonly byMedicine: ReadonlyMap<string, readonly CatalogDrug[]>;
}

/**
 * Lists put most of these in their tier of preferred brands. They are the 20 brands with the most Medicare Part D fills in
 * 2023 at $200 to $1,500, without vaccines, insulins and drugs that are given in offices.
 */
const commonBrands = new Set(
  `anoro breo breztri eliquis farxiga gemtesa incruse janumet januvia jardiance linzess mounjaro ozempic repatha spiriva
  tradjenta trelegy trulicity xarelto zenpep`.split(/\s+/),
);

export const defaultFills = 12;
/** In one household. */
export const maxDrugs = 30;

/** The National Library of Medicine asks every product that uses RxTerms for this statement. */
export const rxTermsCredit =
  'This product uses publicly available data courtesy of the U.S. National Library of Medicine (NLM), National Institutes of Health, Department of Health and Human Services; NLM is not responsible for the product and does not endorse or recommend this or any other product.';

export const nameProduct = ({ name }: DrugName, { strength }: Product): string =>
  strength === undefined ? name : `${name} ${strength}`;

export const toMedicine = ({ medicine, genericRxcui, rxcui }: Omit<Product, 'strength'>): string =>
  medicine ?? genericRxcui ?? rxcui;

/** Without the route, as in `ELIQUIS (Oral Pill)`. */
export const toShortName = ({ name }: DrugName): string => name.split(' (', 1)[0] ?? name;

export const toBrand = (item: DrugName, { genericRxcui }: Product): string | undefined =>
  (item.genericName ?? genericRxcui) === undefined ? undefined : toShortName(item);

export function toCatalog({ items }: DrugNames = { items: [] }): Catalog {
  const drugs = items.flatMap((item) => {
    const [firstWord = ''] = item.name.toLowerCase().split(' ', 1);
    const commonBrand = commonBrands.has(firstWord) ? firstWord : undefined;
    const ingredients = item.genericName ?? item.name;
    const [isTargeted, isInsulin] = [/(?:mab|nib)\b/i.test(ingredients), /\binsulin\b/i.test(ingredients)];
    return item.products.map((product): CatalogDrug => {
      const { rxcui, genericRxcui, isRetired = false } = product;
      const [brand, medicine] = [toBrand(item, product), toMedicine(product)];
      const name = nameProduct(item, product);
      return { rxcui, name, brand, genericRxcui, medicine, isRetired, commonBrand, isTargeted, isInsulin };
    });
  });
  return {
    drugs: new Map(drugs.map((drug) => [drug.rxcui, drug])),
    byMedicine: groupBy(drugs, ({ medicine }) => medicine),
  };
}
