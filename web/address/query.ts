/** The state of the page is one list of parameters, such as `list=all&planYear=2027&sort=planName`. */
import './search-params.ts';
import { maskLink } from '#add-on/web/vocabulary.ts';
import type { Parameter } from './parameter.ts';
import { type Name, parameters } from './parameters.ts';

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

export const hasHousehold = (query: Query): boolean =>
  `${keep(query, ({ isHousehold }) => isHousehold)}` !== '';

export const keepPublic = (entries: Entries): Query => keep(entries, ({ isPublic }) => isPublic);

/** Returns what is kept when the page starts over. */
export const keepLasting = (query: Query): Query => keep(query, ({ isLasting }) => isLasting);

/** Returns the parameters that decide what somebody reads from the top, such as a view or a page of a list. */
export const keepContent = (query: Query): Query => keep(query, ({ isContent }) => isContent);

/**
 * Separates the parameters that may be in a link from the private ones. A parameter with a revealing value is in both,
 * masked in the first.
 */
export function split(query: Query): { readonly shown: Query; readonly hidden: Query } {
  const shown = keepPublic(maskLink(keepPublic(query)));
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

export function toggle(values: readonly string[], value: string): string[] {
  return values.includes(value) ? values.filter((each) => each !== value) : [...values, value];
}
