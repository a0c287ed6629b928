import type { Search } from '../../../src/es/client.ts';
import { anyOf, ofOrg } from '../../../src/es/lists/clauses.ts';
import { type Page, type PageBounds, readHits } from '../../../src/es/pages.ts';
import { soldInState } from '../../../src/es/places.ts';

interface StateFilter {
  readonly org: string | undefined;
  readonly state: string;
  /** The state's two-digit FIPS code, with which the codes of its counties begin. */
  readonly fips: string;
  readonly planYear: number;
  /**
   * Plans that state one of these variants are left out. A variant is one version of a marketplace plan, such as `04`,
   * which has reduced cost sharing.
   */
  readonly unwantedVariants: readonly string[];
}

/** Finds the ids of the plans that name a state or are sold in it. Throws like `readHits`. */
export async function findStatePlans(
  search: Search,
  { org, state, fips, planYear, unwantedVariants }: StateFilter,
  bounds: PageBounds,
): Promise<Page<string>> {
  const filter = [...ofOrg(org), { term: { planYear } }, anyOf([{ term: { state } }, soldInState(fips)])];
  const unwanted = { terms: { attributes: unwantedVariants.map((variant) => `variant:${variant}`) } };
  const { items, more } = await readHits(search, bounds, {
    index: search.names.plans,
    query: { bool: { filter, must_not: [unwanted] } },
    stored_fields: '_none_',
    docvalue_fields: ['objectId'],
  });
  return { items: items.map(({ fields = {} }) => fields['objectId'][0]), more };
}
