/** What RxTerms says about each code. */
import { groupBy } from '../../lib/group-by.ts';
import type { DrugNames } from '../types.ts';

export type DrugName = DrugNames['items'][number];
export type Product = DrugName['products'][number];

export interface CatalogDrug {
  readonly rxcui: string;
  readonly name: string;
  readonly genericRxcui: string | undefined;
  readonly isRetired: boolean;
}

export interface Catalog {
  readonly drugs: ReadonlyMap<string, CatalogDrug>;
  /** By the code of their generic. */
  readonly brands: ReadonlyMap<string | undefined, readonly CatalogDrug[]>;
}

export const defaultFills = 12;
/** In one household. */
export const maxDrugs = 30;

/** The National Library of Medicine asks every product that uses RxTerms for this statement. */
export const rxTermsCredit =
  'This product uses publicly available data courtesy of the U.S. National Library of Medicine (NLM), National Institutes of Health, Department of Health and Human Services; NLM is not responsible for the product and does not endorse or recommend this or any other product.';

export const nameProduct = ({ name }: DrugName, { strength }: Product): string =>
  strength === undefined ? name : `${name} ${strength}`;

export function toCatalog({ items }: DrugNames = { items: [] }): Catalog {
  const drugs = items.flatMap((item) =>
    item.products.map((product) => {
      const { rxcui, genericRxcui, isRetired = false } = product;
      return { rxcui, name: nameProduct(item, product), genericRxcui, isRetired };
    }),
  );
  return {
    drugs: new Map(drugs.map((drug) => [drug.rxcui, drug])),
    brands: groupBy(drugs, ({ genericRxcui }) => genericRxcui),
  };
}
