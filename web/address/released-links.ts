import { keepPublic, parseQuery, type Query } from './query.ts';

/** Parameters that only the search of all plans supports. */
const searchOnly = ['serviceName', 'serviceCopayMax', 'serviceDeductibleMax', 'variant', 'cursor'];
/** Parameters that the finder also supports, once it has a place. */
const filters = ['service', 'state', 'issuer', 'metalLevel', 'attribute', 'premiumMax'];

/**
 * Converts a bookmarked address from versions with a single list: to the finder's parameters if it supports them, or else
 * to those of the search. Current addresses stay as they are.
 */
export function upgradeLink(search: string): URLSearchParams {
  const query = new URLSearchParams(search);
  if (query.has('view', 'position')) return query;
  const hasAny = (names: readonly string[]) => names.some((name) => query.has(name));
  const hasPlace = hasAny(['county', 'zipCode']);
  const isByName = query.has('q') && !query.has('service');
  if (isByName || hasAny(searchOnly) || (!hasPlace && hasAny(filters))) query.set('list', 'all');
  if (query.has('list')) return query;
  const rename = (name: string, value: string, newName: string, newValue: string) => {
    if (!query.has(name, value)) return;
    query.delete(name, value);
    query.append(newName, newValue);
  };
  rename('attribute', 'hsaEligible:Yes', 'feature', 'isHsaEligible');
  rename('metalLevel', 'Expanded Bronze', 'metalLevel', 'Bronze');
  rename('sort', 'year', 'sort', 'yearlyCost');
  for (const name of ['q', 'typed', 'care']) query.delete(name);
  return query;
}

/** Returns the state that an address asks for. Released versions had it after `?`, which servers see. */
export function readOpenedLink(search: string, hash: string): Query {
  const [old, fragment] = [upgradeLink(search), new URLSearchParams(hash.slice(1))];
  // Ignores a stray response from an identity provider.
  if (old.has('id_token') || fragment.has('id_token')) return parseQuery();
  // Ignores private parameters after `?`, which servers see, so that nobody builds such links.
  return parseQuery(`${keepPublic(old)}&${fragment}`);
}
