/** What an address is about. The table of parameters depends on these questions, so they cannot use its types. */

export interface Address extends Iterable<[string, string]> {
  get(name: 'view'): string | null;
  has(name: 'list' | 'plan' | 'county' | 'zipCode'): boolean;
}

/** Whether the list is the search of all plans, rather than the finder. */
export const isSearch = (query: Address): boolean => query.has('list');

export const hasPlace = (query: Address): boolean => query.has('county') || query.has('zipCode');
