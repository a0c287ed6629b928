/**
 * What the web app can name besides the console: further views, parameters of addresses, and texts with translations.
 * Nearly every file of the web app depends on this one, so it cannot import components. Those come from `app.tsx`.
 */
import { type Address, hasPlace, isSearch } from '../../web/address/subject.ts';

/** The texts that `t` takes, each with its values. Without translations, any text will do. */
export type Texts = Record<string, unknown>;

/** Further rows of the table in `web/address/parameters.ts`. */
export const addedParameters = {};

/** Takes the public parameters of a link, and returns them without values that reveal private ones. */
export const maskLink = (query: Address): Iterable<[string, string]> => query;

/** Further rows of the table in `web/views.ts`. Without quotes, nobody may see these two, so they need no components. */
export const addedViews = {
  /** Leads to Plans. */
  start: { audience: 'shoppers', isImplied: true },
  /** Says that quotes are not installed. */
  missing: { audience: 'professionals', isImplied: true },
} as const;

/** The view of an address without parameters. */
export const startView = 'start';

/** Returns the view of an address that does not ask for one of the table by its name. */
export function findImpliedView(query: Address) {
  if ((query.get('view') || 'search') !== 'search' || query.has('plan')) return 'missing';
  if (isSearch(query)) return 'search';
  return hasPlace(query) ? 'missing' : startView;
}
