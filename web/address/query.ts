/** The state of the page is one list of parameters, such as `zipCode=77004&age=34&income=38000`. */
import './search-params.ts';
import { withoutVariant } from '../../src/plan/id.ts';
import { type Name, type Parameter, parameters } from './parameters.ts';

/** Its string form includes private parameters, so make links only with `toHref`. */
export interface Query extends Iterable<[string, string]> {
  get(name: Name): string | null;
  getAll(name: Name): string[];
  has(name: Name, value?: string): boolean;
}

/** New values of parameters. An empty one removes the parameter. */
export type Changes = { readonly [name in Name]?: string | readonly string[] };

type Entries = Iterable<[string, string]>;

const isName = (name: string): name is Name => Object.hasOwn(parameters, name);

const keep = (entries: Entries, test: (parameter: Parameter, name: Name) => unknown): Query =>
  new URLSearchParams([...entries].filter(([name]) => isName(name) && test(parameters[name], name)));

/** Reads parameters as an address has them after `#` or `?`, without unknown ones. */
export const parseQuery = (text = ''): Query => keep(new URLSearchParams(text), () => true);

/** Returns a copy with other values of these parameters. */
export function toQuery(changes: Changes, query = parseQuery()): Query {
  const changed = new URLSearchParams([...query]);
  for (const [name, value] of Object.entries(changes)) {
    changed.delete(name);
    for (const each of [value].flat()) if (each !== '') changed.append(name, each);
  }
  return changed;
}

/**
 * Returns the parameters of a link. Every link keeps the chosen organization unless it changes it, and has an `owner`
 * only while it names plans.
 *
 * @param current the parameters of the page that has the link
 */
export function toLinkQuery(changes: Changes, query: Query, current: Query): Query {
  const linked = toQuery({ org: current.getAll('org'), ...changes }, query);
  return linked.has('plan') || linked.has('compare') ? linked : toQuery({ owner: '' }, linked);
}

/** Whether the list is the search of all plans, rather than the finder. */
export const isSearch = (query: Query): boolean => query.has('list');

export const hasPlace = (query: Query): boolean => query.has('county') || query.has('zipCode');

/** Whether plans are shown for a shopper, rather than as they are stored. */
export const isQuoted = (query: Query): boolean => hasPlace(query) && !isSearch(query);

export const hasHousehold = (query: Query): boolean =>
  `${keep(query, ({ isHousehold }) => isHousehold)}` !== '';

/** Returns what a new search keeps: who looks for a plan, where, and in which language. */
export const keepHousehold = (query: Query): Query =>
  keep(query, ({ isHousehold }, name) => isHousehold || name === 'lang');

export const keepPublic = (entries: Entries): Query => keep(entries, ({ isPublic }) => isPublic);

/** Returns what a new quote keeps: the language, and the chosen organization. */
export const keepLanguage = (query: Query): Query =>
  keep(query, (_, name) => name === 'lang' || name === 'org');

/** Variants 02 to 06 reveal an income band or tribal membership. */
const revealingVariant = /-0[2-6](?=:\d{4}$)/;

/** Returns the ID under which a shopper's plan may be in a link: that of the on-exchange variant. */
export const hideVariant = (objectId: string): string => objectId.replace(revealingVariant, '-01');

/** A current plan loses every variant on the exchange, so that the lack of one reveals nothing either. */
const exchangeVariant = /-0[1-6]:\d{4}$/;

/** Returns what a link may have in place of a value; undefined if nothing. */
function toPublicValue(query: Query, name: Name, value: string): string | undefined {
  if (name === 'currentPlan') return exchangeVariant.test(value) ? withoutVariant(value) : value;
  if (!isQuoted(query)) return value;
  const { privateValues }: Parameter = parameters[name];
  if (privateValues?.includes(value)) return undefined;
  return name === 'plan' || name === 'compare' ? hideVariant(value) : value;
}

const names = Object.keys(parameters);

function listPublic(query: Query): [string, string][] {
  const entries = [...keepPublic(query)].flatMap(([name, value]): [string, string][] => {
    const shown = isName(name) ? toPublicValue(query, name, value) : undefined;
    return shown === undefined ? [] : [[name, shown]];
  });
  // Otherwise, their order would show which of them have a private part.
  return isQuoted(query) ? entries.sort(([a], [b]) => names.indexOf(a) - names.indexOf(b)) : entries;
}

/**
 * Separates the parameters that may be in a link from the private ones. A parameter with a revealing value is in both,
 * masked in the first.
 */
export function split(query: Query): { readonly shown: Query; readonly hidden: Query } {
  const shown = keepPublic(listPublic(query));
  const hidden = keep(
    query,
    (_, name) => `${shown.getAll(name)}` !== `${query.getAll(name)}` || !shown.has(name),
  );
  return { shown, hidden };
}

/** Reverses `split`. */
export function join(shown: Query, hidden: Query): Query {
  return new URLSearchParams([...keep(shown, (_, name) => !hidden.has(name)), ...hidden]);
}

export const readPage = (query: Query): number => Math.max(Math.floor(Number(query.get('page'))) || 1, 1);

export function toggle(values: readonly string[], value: string): string[] {
  return values.includes(value) ? values.filter((each) => each !== value) : [...values, value];
}
